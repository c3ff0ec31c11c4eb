# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What a release must pass: all scenarios, the checks that make test shortens, and the soaks of data and promises."""

from __future__ import annotations

import json
import subprocess
import sys
import time
from typing import Any

from ..report import LabError, say
from ..settings import CACHE, REPO
from . import lanes
from .status import table

MOST_MINUTES = 90
# All clones share it, and each part has a file: two run at once.
RECORD = CACHE / "release-check"
# The longest first, so that both lanes end at about the same time.
_SOAKS = {
    "backups": ("backups", "-k", "not whole_site and not removal"),
    "whole_site": ("backups", "-k", "whole_site or removal"),
    **{name: (name,) for name in ("replicated", "growth", "last_release", "stored", "database_changes", "storage")},
    "defaults": ("defaults",),
    "stored_site": ("stored_site",),
    "first_release": ("upgrade",),
}


def parts() -> dict[str, list[str]]:
    scenarios = sorted(lanes.scenarios(), key=lambda name: name not in lanes.UNTIMED[:2])
    return {
        **{name: [sys.executable, "-m", "lab", "soak", *arguments] for name, arguments in _SOAKS.items()},
        **{name: ["make", "--no-print-directory", "molecule", f"SCENARIO={name}"] for name in scenarios},
        **{name: ["make", "--no-print-directory", name] for name in ("database-test", "sanity")},
    }


def _git(*arguments: str) -> str:
    return subprocess.check_output(["git", *arguments], cwd=REPO, text=True).strip()


def _commit() -> str:
    if _git("status", "--porcelain"):
        raise LabError("the record names a commit, and this tree has changes. Commit them first")
    return _git("rev-parse", "--short=12", "HEAD")


def _passed(part: str) -> dict[str, Any]:
    file = RECORD / f"{part}.json"
    return dict(json.loads(file.read_text(encoding="utf-8"))) if file.exists() else {}


def _show() -> None:
    keys = ("commit", "date", "minutes")
    rows = [(name, *(str(_passed(name).get(key, "-")) for key in keys)) for name in parts()]
    say("\n".join(table([("part", "last passed on", *keys[1:]), *rows])))


def _run(part: str) -> int:
    commit, began = _commit(), time.monotonic()
    if _passed(part).get("commit") == commit:
        (RECORD / f"{part}.json").unlink()
    if code := subprocess.call(parts()[part], cwd=REPO):
        return code
    if _commit() != commit:
        raise LabError(f"the tree has changed while {part} ran. Run it again")
    minutes = round((time.monotonic() - began) / 60)
    RECORD.mkdir(parents=True, exist_ok=True)
    result = {"commit": commit, "date": time.strftime("%Y-%m-%d"), "minutes": minutes}
    (RECORD / f"{part}.json").write_text(json.dumps(result), encoding="utf-8")
    if minutes > MOST_MINUTES:
        say(f"{part} has taken {minutes} minutes. Split it, so that each part takes {MOST_MINUTES} at most.")
    return 0


def run(part: str = "") -> int:
    """Run one part, or all that have not passed on this commit; return the exit code."""
    if part in parts():
        return _run(part)
    if part not in ("", "list"):
        raise LabError(f"there is no part {part}. Use: list, {', '.join(parts())}")
    due = [] if part else [name for name in parts() if _passed(name).get("commit") != _commit()]
    good = not due or lanes.run([f"release-check PART={name}" for name in due], [])
    _show()
    return int(not good)
