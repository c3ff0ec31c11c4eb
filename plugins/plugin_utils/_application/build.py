# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The keys build and build_env."""

from __future__ import annotations

from typing import Any

from .._fields import Entry


def read(entry: Entry) -> dict[str, Any]:
    """Return these fields of an application."""
    return {"build": str(entry.get("build", "")), "build_env": entry.mapping("build_env")}
