# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Finds out what is pending on this host."""

from __future__ import annotations

import os
import time
from contextlib import suppress

from ..files import text
from . import apt, reboot
from .state import State
from .window import Window


def refresh(state: State, older_than_s: float = 0) -> None:
    """Until it has refreshed the lists itself, their folder tells their age."""
    with suppress(OSError):
        state.refreshed = state.refreshed or os.stat("/var/lib/apt/lists").st_mtime
    if state.refresh_error or not 0 <= time.time() - state.refreshed < older_than_s:
        try:
            apt.refresh()
            state.refreshed, state.refresh_error = time.time(), ""
        except apt.AptError as error:
            print(f"<4>The package lists cannot be refreshed: {error}", flush=True)
            state.refresh_error = str(error)


def look(state: State, window: Window) -> None:
    now = time.time()
    try:
        found = apt.pending()
        state.other_release = apt.other_release(found)
        upgrades = [one for one in found if one.old or one.is_security]
        state.pending, state.security = len(upgrades), sorted(one.name for one in upgrades if one.is_security)
    except apt.AptError as error:
        state.refresh_error = str(error)
    state.reboot = ", and ".join(reboot.reasons())
    if state.window != window.text:
        state.window, state.security_due, state.reboot_due = window.text, 0, 0
    state.security_due = (state.security_due or window.due(now)) if state.security else 0
    state.reboot_due = (state.reboot_due or window.due(now)) if state.reboot else 0
    state.checked, state.debian = now, text("/etc/debian_version").partition(".")[0].strip()
    state.save()
