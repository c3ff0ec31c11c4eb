# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The check of a playbook's arguments, as tables. test_playbooks.py has it in real runs."""

from __future__ import annotations

import re
from pathlib import Path
from typing import Any

import pytest
import yaml
from ansible.parsing.dataloader import DataLoader
from ansible.parsing.vault import VaultLib, VaultSecret
from ansible.template import Templar
from ansible_collections.lvs.ha_web.plugins.plugin_utils._arguments import declared, guesses
from ansible_collections.lvs.ha_web.plugins.plugin_utils._arguments.check import Run, errors
from lab.settings import REPO
from unit.support.manual import commands

PLAYBOOKS = declared.playbooks()
SECRETS = [("default", VaultSecret(b"only for this test"))]


def told(playbook: str, given: dict[str, Any], inventory: Any = None, imported: Any = (), **options: Any) -> str:
    own, loader = {**(inventory or {}), **given}, DataLoader()
    loader.set_vault_secrets(SECRETS)
    templar = Templar(loader, {**own, "hostvars": {"web1": own}, "groups": {"all": ["web1"]}})
    return errors(Run(playbook, given, imported, options, templar, loader))


def test_each_playbook_is_declared_and_begins_with_the_check() -> None:
    first = {file.stem: yaml.safe_load(file.read_text())[0] for file in REPO.glob("playbooks/*.yml")}
    assert {name: play["vars"]["__playbook"] for name, play in first.items()} == {name: name for name in PLAYBOOKS}
    assert {play["ansible.builtin.import_playbook"] for play in first.values()} == {"plays/arguments.yml"}


def test_each_argument_is_read_and_with_no_other_default() -> None:
    files = [*REPO.glob("playbooks/**/*.*"), *REPO.glob("roles/backup/[tv]*/*.yml")]
    text = "".join(file.read_text() for file in files)
    every = {name: option for playbook in PLAYBOOKS for name, option in declared.options(playbook).items()}
    assert {*re.findall(r"'lvs.ha_web.argument', '(\w+)'", text)} <= every.keys()
    for name, option in every.items():
        assert re.search(rf"'lvs.ha_web.argument', '{name}'|\b{name} (\| default|is defined)", text), name
        for default in re.findall(rf"(?<![\w.]){name} \| default\(([^)]*)\)", text) if "default" in option else ():
            assert yaml.safe_load(default) == option["default"], name


def test_what_the_manual_types_is_taken() -> None:
    pages = [REPO / "README.md", *REPO.glob("docs/*.md")]
    typed = [text for page in pages for text, _heading, _example in commands(page.read_text())]
    found = {
        (playbook, name)
        for text in typed
        for playbook in re.findall(r"^ansible-playbook .*lvs\.ha_web\.(\w+)", text)
        for name in re.findall(r"""-e ["'{]*(\w+)""", text)
    }
    assert len(found) > 20
    assert [one for one in found if "is no argument" in told(one[0], {one[1]: "1"})] == []


@pytest.mark.parametrize(
    ("playbook", "names", "words"),
    [
        (
            "uninstall",
            "node nodes host hosts server limit target Target-Host director writer uninstall_node",
            "--limit",
        ),
        ("uninstall", "ha_web_node hostname only_host node_name ansible_limit web_servers limmit", "--limit"),
        (
            "uninstall",
            "confirm confirm_uninstall uninstall-confirm UNINSTALL_CONFIRM uninstal_confirm",
            "uninstall_confirm=",
        ),
        ("uninstall", "app application", "remove one application"),
        ("uninstall", "role tier", "removes all roles"),
        (
            "deploy",
            "rollback roll_back rollBack rolback undo revert release version rollback_to",
            "lvs.ha_web.rollback",
        ),
        ("rollback", "to version tag releases", "-e release="),
        ("logs", "follow", "--follow on a host"),
        ("deploy", "Back bacck deploy_back", "-e back="),
        ("deploy", "app apps applications applcaiton application_name app_name", "-e application="),
        ("deploy", "dry_run dry-run dryrun DryRun check check_mode ansible_check_mode", "--check"),
        ("deploy", "state", "argument of lvs.ha_web.maintenance"),
        ("switchover", "node host to target writer", "gives its VIPs up"),
        ("database_switchover", "node director to new_master", "-e writer="),
        ("database_import", "db Database import_database", "-e database="),
        ("database_import", "overwrite", "-e import_overwrite="),
        ("database_recover", "node from exclude withuot", "-e without="),
        ("database_rehearse", "rehearse_node node", "lvs.ha_web.rehearse_failover"),
        ("rehearse_failover", "host server", "-e node="),
        ("rehearse_failover", "kill", "-e rehearse_kill="),
        ("drain", "host nodes Node noed drain_node", "-e node="),
        ("drain", "back undo", "lvs.ha_web.undrain"),
        ("drain", "force", "-e drain_force="),
        ("restore", "database restore_database restore_site restore_from", "lvs.ha_web.backup_restore"),
        ("backups", "database restore_databse restore-database", "-e restore_database="),
        ("backups", "into restore_to", "-e restore_into="),
        ("backups", "from", "-e restore_from="),
        ("run", "host", "-e node="),
        ("rolling_update", "packages update_package", "-e update_packages="),
        ("rolling_update", "host", "-e node="),
        ("site", "uninstall_confirm", "--tags uninstall"),
        ("site", "uninstall", "Run lvs.ha_web.uninstall"),
        ("site", "tags", "--tags"),
    ],
)
def test_guess_is_refused_with_the_right_spelling(playbook: str, names: str, words: str) -> None:
    for name in names.split():
        said = told(playbook, {name: "web2"})
        assert said.startswith("1 error") and f"  {name}: is no argument" in said and words in said, said


@pytest.mark.parametrize("playbook", PLAYBOOKS)
def test_no_suspicious_name_is_ignored(playbook: str) -> None:
    common = "node host hosts server limit target director writer app database rollback undo release dry_run check"
    names = {*common.split(), *(name for one in PLAYBOOKS.values() for name in one["options"])}
    assert [name for name in names - declared.options(playbook).keys() if not guesses.remedy(playbook, name)] == []


@pytest.mark.parametrize("playbook", PLAYBOOKS)
def test_variables_of_users_roles_and_ansible_pass(playbook: str) -> None:
    names = """env stage ticket note owner patch height directory domain site_name app_version app_env db_password
        db_host smtp_host release_notes vault_node my_target check_interval backup_password awx_job_id lab_blog_source
        ansible_host ansible_user keepalived_restart application_copy nfs_copy ha_web_probe_host ha_web_cluster"""
    assert "is no argument" not in told(playbook, {**dict.fromkeys(names.split(), "1"), "server": {"port": 1}})


@pytest.mark.parametrize(
    ("name", "given", "meant"),
    [
        *(("back", one, True) for one in (True, "yes", "True", "ON", 1)),
        *(("back", one, False) for one in (False, "no", "False", "off", "0")),
        *(("node", one, ["a", "b"]) for one in ("a,b", "a, b,", "[a,b]", '["a", "b"]', ["a", "b"])),
        ("servers", "ALL", "all"),
        ("batch", "2.0", 2),
        ("database", 2024, "2024"),
        ("update_packages", "", []),
        ("writer", "", None),
    ],
)
def test_other_spelling_gives_the_same_value(name: str, given: Any, meant: Any) -> None:
    assert declared.value(given, declared.options(declared.owners(name)[0])[name]) == meant


@pytest.mark.parametrize(
    ("playbook", "given", "words"),
    [
        *(("switchover", {"back": one}, "back: is neither true nor false") for one in ("nonsense", "y", 2, "true ")),
        ("deploy", {"back": ""}, "back: is empty"),
        ("deploy", {"application": ""}, "application: is empty"),
        ("deploy", {"return_timeout": "5m"}, "without a unit"),
        ("deploy", {"_raw_params": "rollback"}, "Quote it twice"),
        ("site", {"batch": "0"}, "is less than 1"),
        ("site", {"batch": "50%"}, "is not a whole number"),
        ("site", {"drain_timeout": "nan"}, "is not a number"),
        ("rehearse_failover", {"rehearse_rate": 5000}, "is more than 1000"),
        ("rehearse_failover", {"rehearse_kill": "network"}, "is not one of keepalived, interface, loss, host"),
        ("database_switchover", {"writer": ["db1", "db2"]}, "must be one value"),
        ("drain", {}, "node: is missing"),
        ("maintenance", {}, "state: is missing"),
    ],
)
def test_wrong_value(playbook: str, given: dict[str, Any], words: str) -> None:
    assert words in told(playbook, given)


def test_common_name_counts_only_from_the_command_line() -> None:
    assert not told("logs", {}, {"tier": "frontend", "node": {"hypervisor": "pve1"}})
    assert "tier: is not one of" in told("logs", {"tier": "frontend"})


def test_site_takes_the_arguments_of_uninstall_with_its_tag() -> None:
    assert not told("site", {"uninstall_confirm": "true"}, tags=["uninstall"])


@pytest.mark.parametrize(
    ("inventory", "passes"),
    [
        ({"ha_web_applications": [{"source": "shop-{{ release }}.zip"}]}, True),
        ({"source": "{{ lookup('vars', 'release') }}"}, True),
        ({"ha_web_own_variables": ["release"]}, True),
        ({"release": "1", "note": "the release", "other": "{{ item.release }} {{ 'release' }}"}, False),
        ({"all": "{% for release in releases %}{{ release }}{% endfor %}"}, False),
    ],
)
def test_variable_that_the_inventory_reads(inventory: dict[str, Any], passes: bool) -> None:
    assert (not told("deploy", {"release": "2"}, inventory)) == passes


@pytest.mark.parametrize(
    ("tasks", "passes"),
    [
        ("- {command: 'echo {{ target }}'}", True),
        ("- {ping: {}, when: [target is defined]}", True),
        ("- include_tasks: '{{ playbook_dir }}/more.yml'", True),
        ("- template: {src: motd.j2, dest: /etc/motd}", True),
        ("- ansible.builtin.include_role: {name: own}", True),
        ("- {name: Reach the target, command: systemctl isolate rescue.target}  # {{ target }}", False),
    ],
)
def test_variable_that_own_tasks_read(tmp_path: Path, tasks: str, passes: bool) -> None:
    reads = "- debug: {var: target}"
    files = {
        "tasks.yml": tasks,
        "more.yml": reads,
        "roles/own/tasks/main.yml": reads,
        "templates/motd.j2": "{{ target }}",
    }
    for name, text in files.items():
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).write_text(text)
    assert (not told("rolling_update", {"update_tasks": str(tmp_path / "tasks.yml"), "target": "a"})) == passes


def test_argument_of_another_playbook_of_the_same_run(tmp_path: Path) -> None:
    assert not told("site", {"node": "web1"}, args=["lvs.ha_web.site", str(REPO / "playbooks/drain.yml")])
    own = tmp_path / "own.yml"
    own.write_text("[{import_playbook: lvs.ha_web.drain, tags: out}, {import_playbook: lvs.ha_web.deploy, tags: new}]")
    assert not told("deploy", {"node": "web1"}, imported=["new"], args=[own])
    assert told("deploy", {"node": "web1"}, imported=["new"], args=[own], tags=["new"])
    assert not told("drain", {"back": "true"}, imported=["out"], args=[own], tags=["new"])


def test_encrypted_file_passes_and_a_plain_one_does_not(tmp_path: Path) -> None:
    (tmp_path / "plain.yml").write_text("database: shop")
    (tmp_path / "vault.yml").write_bytes(VaultLib(SECRETS).encrypt("database: shop"))
    assert not told("site", {"database": "shop"}, extra_vars=[f"@{tmp_path}/vault.yml"])
    assert told("site", {"database": "shop"}, extra_vars=[f"@{tmp_path}/plain.yml"])
