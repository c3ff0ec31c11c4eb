# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Shows this host's pending updates."""

from __future__ import annotations

from . import apt, reboot


def main(action: str) -> None:
    print(apt.other_release(apt.pending()) if action == "release" else "\n".join(reboot.reasons()))
