# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""nginx keys cached pages by where a link of the live release leads: a switch, or a new target, forgets them all."""

from __future__ import annotations

import uuid
from pathlib import Path

from .model import PAGES, Application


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
        new.replace(link)
