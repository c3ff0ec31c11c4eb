# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The package on the nodes: ha_web, and what it imports of the collection."""

from __future__ import annotations

import hashlib
import re
from collections.abc import Iterator
from pathlib import Path
from typing import Any

_COLLECTION = Path(__file__).parents[3]
_OWN, _SHARED = _COLLECTION / "roles/node/files", _COLLECTION / "plugins/module_utils"
_SHARED_NAME = "ansible_collections.lvs.ha_web.plugins.module_utils"
# Ten times as fast as Python's parser. A test imports all that this finds, with nothing else at hand.
_IMPORT = re.compile(rf"(?m)^ *from ({re.escape(_SHARED_NAME)}|\.+)([\w.]*) import (\([^)]*\)|.*)")


def package() -> dict[str, Any]:
    """Return its folders and files. The topmost folder is named after their content."""
    own = [file for ending in ("py", "sh") for file in _OWN.glob(f"ha_web/**/*.{ending}")]
    texts: dict[Path, str] = {}
    waiting = list(own)
    while waiting:
        if (file := waiting.pop()) not in texts:
            texts[file] = file.read_text(encoding="utf-8")
            waiting += _imported(file, texts[file])
    shared = {Path(*_SHARED_NAME.split("."), file.relative_to(_SHARED)): file for file in texts.keys() - own}
    sources = sorted({**{file.relative_to(_OWN): file for file in own}, **shared}.items())
    digest = hashlib.sha256("\0".join(f"{place}\0{texts[file]}" for place, file in sources).encode()).hexdigest()
    folder = Path("/usr/lib/ha-web", digest[:12])
    return {
        "folder": str(folder),
        "folders": sorted({str(folder / above) for place, _file in sources for above in place.parents}),
        "files": [
            {"src": str(file), "dest": str(folder / place), "mode": "0755" if file.suffix == ".sh" else "0644"}
            for place, file in sources
        ],
    }


def _imported(file: Path, text: str) -> Iterator[Path]:
    candidates = {file.with_name("__init__.py")}
    for start, module, names in _IMPORT.findall(text):
        path = (_SHARED if start == _SHARED_NAME else file.parents[len(start) - 1]).joinpath(*module.split("."))
        for one in (path, *(path / name for name in re.findall(r"\w+", names) if path.is_dir())):
            candidates.add(one / "__init__.py" if one.is_dir() else one.with_suffix(".py"))
    return filter(Path.exists, candidates)
