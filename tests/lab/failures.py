# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What failed in a scenario, kept for the end of the output: Molecule and other scenarios print much after it."""

from __future__ import annotations

import os
from pathlib import Path

from .settings import BUILD

FOLDER = BUILD / "failures"
_MARK = "FAILED "
_HEADLINE = 600  # characters


def path(scenario: str = "") -> Path:
    """Return the file of a scenario, by default of the one that Molecule runs."""
    return FOLDER / (scenario or Path(os.environ.get("MOLECULE_SCENARIO_DIRECTORY", "without-molecule")).name)


def record(headline: str, *details: str, scenario: str = "") -> None:
    """Add a failure to the file of a scenario, by default of the running one."""
    FOLDER.mkdir(parents=True, exist_ok=True)
    with path(scenario).open("a", encoding="utf-8") as file:
        print(_MARK + " ".join(headline.split())[:_HEADLINE], *details, sep="\n", file=file)


def first(scenario: str) -> str:
    """Return the headline of a scenario's first failure, which may have caused the others; empty if it has none."""
    if not path(scenario).exists():
        return ""
    with path(scenario).open(encoding="utf-8") as file:
        return file.readline().removeprefix(_MARK).strip()
