# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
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
