# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What Ansible could not read of an inventory is told, with its cause and before anything is done without it."""

from __future__ import annotations

import json
from pathlib import Path

import pytest
from ansible.inventory.manager import InventoryManager
from ansible.parsing.dataloader import DataLoader
from ansible.vars.hostvars import HostVars
from ansible.vars.manager import VariableManager
from ansible_collections.lvs.ha_web.plugins.plugin_utils._inventory_sources import unread, without_hosts

INI = "[web]\nweb1 ansible_host=192.0.2.21\n"
YAML = "web: {hosts: {web1: {ansible_host: 192.0.2.21}}}\n"


def told(source: str | Path) -> list[str]:
    return [problem.message for problem in without_hosts(str(source))]


@pytest.mark.parametrize(
    ("name", "content", "message"),
    [
        ("hosts.yml", b"", "is empty."),
        ("hosts.yml", b"web:\n\thosts: {web1: {}}\n", "line 2 is not valid YAML: found character '\\t'"),
        ("hosts.yml", "# Zürich\n".encode("cp1252"), "line 1 has a character that is not written in UTF-8."),
        ("hosts.yml", YAML.encode("utf-16"), "is written in UTF-16"),
        ("hosts.yml", b"web: {hosts: {}}\n", "has no host"),
        ("hosts.ini", INI.encode("utf-8-sig"), "begins with a byte order mark"),
        ("hosts.ini", b"[web]\n", "has no host"),
        ("hosts.inventory", YAML.encode(), "is YAML, but its extension is not one of YAML."),
    ],
)
def test_cause(tmp_path: Path, name: str, content: bytes, message: str) -> None:
    file = tmp_path / name
    file.write_bytes(content)
    (found,) = told(file)
    assert found.startswith(message)
    assert told(tmp_path) == [found]


def test_cause_without_a_file(tmp_path: Path) -> None:
    assert told(tmp_path / "hosts") == ["does not exist."]
    assert told(tmp_path) == ["has no file that could be an inventory."]
    assert told(",") == ["names no host."]


def passed_over(*sources: Path | str) -> list[str]:
    """Let Ansible read the sources, and return the items that are told."""
    loader = DataLoader()
    manager = InventoryManager(loader=loader, sources=[str(source) for source in sources])
    variables = VariableManager(loader=loader, inventory=manager)
    return [problem.item for problem in unread(HostVars(inventory=manager, variable_manager=variables, loader=loader))]


def test_one_of_several_sources_is_missing(tmp_path: Path) -> None:
    good = tmp_path / "hosts.json"
    good.write_text(json.dumps({"web": {"hosts": {"web1": {}}}}))
    assert not passed_over(good, "web2,web3")
    assert passed_over(good, tmp_path / "more") == [f"inventory {tmp_path}/more"]


def test_one_file_of_a_directory_is_broken(tmp_path: Path) -> None:
    (tmp_path / "hosts").write_text(INI)
    (tmp_path / "group_vars").mkdir()
    # Ansible warns of it, but nobody means it as an inventory.
    (tmp_path / "requirements.yml").write_text("- src: other\n")
    assert not passed_over(tmp_path)
    (tmp_path / "more.yml").write_text("web:\n\thosts: {web2: {}}\n")
    assert passed_over(tmp_path) == [f"inventory {tmp_path}/more.yml"]
