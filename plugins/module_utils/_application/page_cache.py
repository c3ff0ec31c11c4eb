# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""nginx keys cached pages by where a link of the live release leads: a switch, or a new target, forgets them all."""

from __future__ import annotations

import time
import uuid
from contextlib import suppress
from pathlib import Path

from .model import PAGES, Application

_KEPT_S = 60


def is_missing(application: Application, release: str) -> bool:
    return bool(application.cache) and not Path(application.folder(release), PAGES).exists()


def clear(application: Application, release: str) -> None:
    link = Path(application.folder(release), PAGES)
    if application.cache or link.is_symlink():
        target = Path(application.state(release), f"pages-{uuid.uuid4().hex}")
        target.parent.mkdir(exist_ok=True)
        target.touch()
        new = target.with_suffix(".link")
        new.symlink_to(target)
        former = link.resolve()
        new.replace(link)
        # nginx may be following the former link, and another process may be making the next.
        for old in target.parent.glob("pages-*"):
            with suppress(FileNotFoundError):
                if old.name not in (former.name, target.name) and old.lstat().st_mtime < time.time() - _KEPT_S:
                    old.unlink()
