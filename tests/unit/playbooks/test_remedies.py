# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Inventories as people write them, read by Ansible: each is told its cause, and whoever obeys is told no more."""

from __future__ import annotations

import json
import re
import subprocess
import sys
from pathlib import Path

import pytest
import yaml
from ansible.parsing.vault import VaultLib, VaultSecret
from unit.support.manual import INVENTORY_PAGES

REPO = Path(__file__).resolve().parents[3]
MANUAL = (REPO / "docs/inventory.md").read_text()
EXAMPLES = [
    block
    for page in INVENTORY_PAGES
    for block in re.findall(r"(?s)```(?:yaml|ini)\n(.*?)```", page.read_text())
    if "ansible.builtin." not in block
]
STORIES = {
    title: steps
    for name in ("remedies.yml", "sites.yml")
    for title, steps in yaml.safe_load(Path(__file__).with_name(name).read_text()).items()
}
ADDRESSES = {"lvs1": 11, "lvs2": 12, "web1": 21, "web2": 22, "post1": 31}
GROUPS = "[directors]; lvs[1:2]; [web]; web[1:2]; [post]; post1"
SHORT = {"services": "ha_web_virtual_services", "routers": "ha_web_virtual_routers"}


@pytest.fixture(scope="module")
def validate():
    command = [sys.executable, "-m", "unit.support.validator"]
    with subprocess.Popen(
        command, cwd=REPO / "tests", stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True
    ) as asked:

        def told(source):
            asked.stdin.write(f"{source}\n")
            asked.stdin.flush()
            return json.loads(asked.stdout.readline())

        yield told


def written(folder, groups=GROUPS, ini="", **variables):
    (folder / "group_vars").mkdir(parents=True)
    hosts = [f"{name} ansible_host=192.0.2.{number}" for name, number in ADDRESSES.items()]
    lines = [*hosts, *groups.split("; "), "[all:vars]", "ha_web_vip=192.0.2.100", *ini.split("; ")]
    (folder / "hosts").write_text("\n".join(lines))
    values = {SHORT.get(name, name): value for name, value in variables.items() if value is not None}
    (folder / "group_vars/all.yml").write_text(yaml.safe_dump(values))
    return folder / "hosts"


@pytest.mark.parametrize("steps", STORIES.values(), ids=STORIES)
def test_who_obeys_comes_to_an_end(validate, tmp_path, steps):
    declared = {}
    for number, step in enumerate(steps):
        declared |= step
        expected = {kind: declared.pop(kind, []) for kind in ("error", "warning", "summary")}
        told = validate(written(tmp_path / str(number), **declared))
        assert [
            words for kind, all_words in expected.items() for words in all_words if words not in told[kind]
        ] == [], told
        assert len(re.findall(r"(?m)^  \S", told["error"])) == len(expected["error"]), told
        assert len(told["warning"].splitlines()) == len(expected["warning"]), told
    assert not told["error"] + told["warning"]


@pytest.mark.parametrize("block", EXAMPLES, ids=lambda text: text.split()[0])
def test_the_examples_of_the_manual_are_right(validate, tmp_path, block):
    if block.startswith(("all:", "[")):
        source = tmp_path / "hosts"
        source.write_text(block)
    else:
        source = written(tmp_path, **yaml.safe_load(block))
    told = validate(source)
    assert not told["error"] + told["warning"]


def test_the_manual_names_every_variable_of_the_cluster():
    specified = yaml.safe_load((REPO / "roles/validate/meta/argument_specs.yml").read_text())
    assert [name for name in specified["argument_specs"]["inventory"]["options"] if f"`{name}`" not in MANUAL] == []


def test_a_vault_without_its_password_is_told(validate, tmp_path):
    source = written(tmp_path, services=[{"name": "web", "ports": [443]}])
    secret = VaultLib().encrypt("key", VaultSecret(b"password")).decode()
    sites = f"nginx_sites: [{{name: shop, tls: {{certificate: /shop.crt, key: !vault {json.dumps(secret)}}}}}]"
    (tmp_path / "group_vars/web.yml").write_text(sites)
    assert "nginx_sites: cannot be decrypted" in validate(source)["error"]


@pytest.mark.parametrize("name", ["ha_web_cluster", "ha_web_virtual_routers", "ha_web_mail_relay", "php_sessions"])
def test_a_vault_behind_a_template_is_told(validate, tmp_path, name):
    source = written(tmp_path, **{name: "a{{ hidden }}"})
    secret = VaultLib().encrypt("key", VaultSecret(b"password")).decode()
    with (tmp_path / "group_vars/all.yml").open("a") as file:
        file.write(f"hidden: !vault {json.dumps(secret)}")
    told = validate(source)["error"]
    assert told.count(f"{name}: cannot be decrypted: no vault password was given.") == 1, told
    assert "--vault-password-file" in told
