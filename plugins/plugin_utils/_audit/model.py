# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What an audit finds."""

from __future__ import annotations

from typing import NamedTuple


class Finding(NamedTuple):
    """Something that is wrong. Its aspect is rendered, kernel, services, cluster or node: see docs/audit.md."""

    node: str
    subject: str
    words: str
    remedy: str
    aspect: str = "node"


class Note(NamedTuple):
    """Something unusual but intended."""

    node: str
    subject: str
    words: str


def counted(number: int, what: str) -> str:
    """Return a number with its noun."""
    return f"{number} {what}{'' if number == 1 else 's'}"
