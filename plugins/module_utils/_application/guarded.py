# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""nginx cannot read an .htaccess. A mark tells it that the one at a release's top concerns files it would serve."""

from __future__ import annotations

from pathlib import Path

from .._htaccess.top import concerns_assets
from .model import GUARDED, Application


def differs(application: Application, release: str) -> bool:
    folder = Path(application.folder(release))
    file = folder / application.public / ".htaccess"
    # PHP may have written one that is a link.
    wanted = file.is_file() and (file.is_symlink() or concerns_assets(file.read_text("utf-8", "replace")))
    return wanted != (folder / GUARDED).exists()


def mark(application: Application, release: str) -> None:
    if differs(application, release):
        file = Path(application.folder(release), GUARDED)
        if file.exists():
            file.unlink()
        else:
            file.touch()
