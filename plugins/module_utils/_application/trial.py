# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What the inventory changes in a live release is first tried in a twin of that release, which no visitor reaches."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from functools import partial
from urllib.parse import urlsplit

from . import account, maintenance, php, store
from .commands import Commands
from .model import Application, ReleaseError, is_below
from .overlay import Overlay

PREFIX = "ha-web-trial-"
REMEDY = "Correct settings or files. To have them go live untried, put the application into maintenance first."


def is_due(application: Application, release: str) -> bool:
    """While its user changes, the PHP that runs could not read the twin. 0.4.0 kept no record to make one by."""
    overlay = Overlay(application, release)
    if overlay.public is None:
        return False
    if account.former(application) or overlay.changes_group() or maintenance.read(application)["page"]:
        return False
    return bool(overlay.differences()) or Commands(application).each_is_due(release)


def make(application: Application, release: str, twin: str) -> None:
    """Its writable folders are as they were shipped, for those of the release hold what the former settings gave."""
    store.clone(application, twin, release)
    Overlay(replace(application, writable=[]), twin).settle()


def judge(application: Application, release: str, twin: str) -> None:
    """Raise ReleaseError for a page that fails only in the twin, and does so again: the database may have stumbled."""
    for page in application.warm:
        new, old = (partial(php.page, application, one, page) for one in (twin, release))
        if not _fault(application, new(), old) or _fault(application, old(), old):
            continue
        if words := _fault(application, new(), old):
            raise ReleaseError(f"it answers {page} with {words}.")


def _fault(application: Application, answer: php.Answer, former: Callable[[], php.Answer]) -> str:
    """With a database or a prefix of tables that is not its own, it offers to install itself."""
    status, target = answer
    if status // 100 == 3 and application.installer and is_below(urlsplit(target or "").path, application.installer):
        return "its installer"
    return php.fault(answer, former)
