# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Take internal modules and plugins out of the newest release's lists of what is new. Usage: changelog.py VERSION."""

from __future__ import annotations

import re
import sys
from pathlib import Path
from typing import Any

import yaml

REPO = Path(__file__).resolve().parents[1]
# In the description of the whole, not in that of an option.
_INTERNAL = re.compile(r"^(  )?description:\s+(- )?Internal\b", re.MULTILINE)


def public(folder: str, announced: list[dict[str, Any]]) -> list[dict[str, Any]]:
    """Return those whose page does not call them internal."""

    def is_internal(name: str) -> bool:
        pages = (REPO / "plugins" / folder).glob(f"{name}.*")
        return any(_INTERNAL.search(page.read_text(encoding="utf-8")) for page in pages)

    return [one for one in announced if not is_internal(one["name"])]


if __name__ == "__main__":
    file = REPO / "changelogs/changelog.yaml"
    changes = yaml.safe_load(file.read_text(encoding="utf-8"))
    release = changes["releases"][sys.argv[1]]
    release["modules"] = public("modules", release.get("modules", []))
    plugins = {kind: public(kind, its) for kind, its in release.get("plugins", {}).items()}
    release["plugins"] = {kind: its for kind, its in plugins.items() if its}
    file.write_text(yaml.safe_dump(changes), encoding="utf-8")
