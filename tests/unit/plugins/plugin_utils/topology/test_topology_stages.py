# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""How _topology is built: imports go one way, and a setting is described in one place."""

from __future__ import annotations

import ast
from dataclasses import Field, fields
from importlib.util import resolve_name
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.lvs.ha_web.plugins.plugin_utils._topology import model
from ansible_collections.lvs.ha_web.plugins.plugin_utils._topology.build import build
from unit.support.topology_inventories import long, report_of, service

FOLDER = Path(model.__file__).parent
MAY_IMPORT = {
    "tiers": set(),
    "model": {"tiers"},
    # Of a tier's package only the record of what it declares.
    "declared": {"declared", "model", "tiers", "storage", "database"},
    "rules": {"rules", "declared", "model", "tiers"},
    "derived": {"derived", "declared", "model", "tiers"},
    "storage": {"storage", "declared", "rules", "derived", "model"},
    "database": {"database", "declared", "rules", "derived", "model"},
    "clusters": {"declared", "model", "tiers"},
    "scheduler": {"declared", "model"},
    "mail": {"declared", "model"},
    "updates": {"declared", "model"},
    "quarantine": {"declared", "derived", "model"},
    "releases": {"declared", "derived", "model"},
    "backup": {"database", "declared", "model"},
    "overlay": {"overlay", "database", "declared", "rules", "derived", "model", "tiers"},
    "build": {
        "overlay",
        "backup",
        "scheduler",
        "mail",
        "updates",
        "quarantine",
        "releases",
        "clusters",
        "declared",
        "rules",
        "derived",
        "model",
        "storage",
        "database",
    },
}


def imported(file: Path) -> set[str]:
    """The files and folders of _topology from which a file imports."""
    package = ".".join(("plugins", "plugin_utils", "_topology", *file.parent.parts))
    names = []
    for node in ast.walk(ast.parse((FOLDER / file).read_text())):
        if isinstance(node, ast.Import):
            names += [one.name for one in node.names]
        elif isinstance(node, ast.ImportFrom):
            source = resolve_name("." * node.level + (node.module or ""), package)
            names += [f"{source}.{one.name}" for one in node.names]
    return {name.partition("._topology.")[2].partition(".")[0] for name in names} - {""}


def test_imports_go_one_way() -> None:
    found: dict[str, set[str]] = {}
    for path in FOLDER.rglob("[!_]*.py"):
        file = path.relative_to(FOLDER)
        found.setdefault(file.with_suffix("").parts[0], set()).update(imported(file))
    assert found == MAY_IMPORT


@pytest.mark.parametrize(
    "key", [one for one in fields(model.ServiceSettings) if one.metadata], ids=lambda one: one.name
)
def test_a_setting_of_the_record_is_known_checked_and_passed_on(key: Field[Any]) -> None:
    assert getattr(build(long(service())).virtual_services[0], key.name) == key.metadata["default"]
    assert f'{key.name} "nonsense"' in report_of(long(service(**{key.name: "nonsense"})))
