# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Output for people."""

from __future__ import annotations

import io
import signal
import sys


def prepare() -> None:
    """End quietly at control-C and behind head, and show any text in any locale."""
    signal.signal(signal.SIGINT, signal.SIG_DFL)
    signal.signal(signal.SIGPIPE, signal.SIG_DFL)
    if isinstance(sys.stdout, io.TextIOWrapper):
        sys.stdout.reconfigure(errors="backslashreplace", line_buffering=True)


def printable(text: str) -> str:
    """Visitors choose some of it, and must not steer a terminal."""
    return (
        text if text.isprintable() else "".join(x if x.isprintable() or x in "\t\n" else ascii(x)[1:-1] for x in text)
    )
