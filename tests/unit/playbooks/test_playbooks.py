# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Playbooks that must not ask any host, or must not end well when they have done nothing."""

from __future__ import annotations

import os
import subprocess
import sys
from pathlib import Path

import pytest
from lab.settings import REPO

PLAYBOOKS = sorted(file.stem for file in (REPO / "playbooks").glob("*.yml"))
# Whatever is asked of a host fails at once, and without a packet.
HOSTS = """
all:
  vars: {ha_web_vip: 192.0.2.100, ansible_connection: local, ansible_python_interpreter: /nonexistent}
  children:
    directors: {hosts: {lvs1: {ansible_host: 192.0.2.11}, lvs2: {ansible_host: 192.0.2.12}}}
    web: {hosts: {web1: {ansible_host: 192.0.2.21}, web2: {ansible_host: 192.0.2.22}}}
"""


@pytest.fixture
def hosts(tmp_path: Path) -> Path:
    file = tmp_path / "hosts.yml"
    file.write_text(HOSTS)
    return file


def run(inventory: Path, name: str, *options: str) -> tuple[int, str]:
    program = str(Path(sys.executable).with_name("ansible-playbook"))
    command = [program, "--inventory", str(inventory), name if "/" in name else f"lvs.ha_web.{name}", *options]
    environment = {**os.environ, "ANSIBLE_CONFIG": str(REPO / "ansible.cfg"), "ANSIBLE_EXECUTABLE": "/nonexistent"}
    done = subprocess.run(command, cwd=REPO, env=environment, capture_output=True, text=True, check=False)
    return done.returncode, done.stdout + done.stderr


@pytest.mark.parametrize("name", PLAYBOOKS)
def test_without_a_host_it_fails(tmp_path: Path, name: str) -> None:
    code, words = run(tmp_path / "hosts", name, "--limit", "web1")
    assert code
    assert f"inventory {tmp_path}/hosts: does not exist." in words


def test_without_a_host_its_syntax_can_be_checked(tmp_path: Path) -> None:
    assert run(tmp_path / "hosts", "site", "--syntax-check")[0] == 0


@pytest.mark.parametrize("wanted", [["validate"], ["site", "--tags", "validate"]], ids=" ".join)
def test_validation_asks_no_host(hosts: Path, wanted: list[str]) -> None:
    code, words = run(hosts, *wanted)
    assert code == 0, words
    assert "web   192.0.2.100:80   DR wlc   web1 web2" in words


def test_a_host_that_is_asked_would_be_noticed(hosts: Path) -> None:
    code, words = run(hosts, "site", "--tags", "nginx")
    assert code
    assert "/nonexistent" in words


@pytest.mark.parametrize(
    ("name", "options"),
    [("switchover", []), ("rehearse_failover", []), ("drain", ["-e", "node=web2"]), ("restore", ["-e", "node=web2"])],
)
def test_a_limit_that_leaves_nothing_to_do(hosts: Path, name: str, options: list[str]) -> None:
    code, words = run(hosts, name, "--limit", "web1", *options)
    assert code
    assert "--limit web1 leaves out " in words


@pytest.mark.parametrize("name", ["run", "rolling_update"])
def test_node_of_another_tier_is_refused(hosts: Path, name: str) -> None:
    code, words = run(hosts, name, "-e", "node=web1,lvs1")
    assert code and "node names lvs1, and this run can work only on web1, web2" in words, words


@pytest.mark.parametrize("name", ["status", "logs"])
def test_retired_node_is_refused(hosts: Path, name: str) -> None:
    hosts.write_text(HOSTS + "    retired: {hosts: {web3: {ansible_host: 192.0.2.23}}}")
    code, words = run(hosts, name, "-e", "node=web3")
    assert code and "node names web3, and this run can work only on lvs1, lvs2, web1, web2" in words, words


def test_restore_of_nothing_is_refused(hosts: Path) -> None:
    declared = "{ha_web_backup: {repository: 'rest:https://192.0.2.9/site', password: of this test alone}}"
    code, words = run(hosts, "backup_restore", "-e", declared, "-e", "{ha_web_applications: [{name: a, source: a}]}")
    assert code and "has nothing to restore" in words, words


LEAVING = """
- hosts: web1
  gather_facts: false
  roles: [{role: lvs.ha_web.nginx, tags: never}, {role: lvs.ha_web.realserver, tags: never}]
  vars:
    nginx_sites: [{name: shop, tls: {certificate: /gone.crt, key: /gone.key}}]
  tasks:
    - ansible.builtin.assert:
        that:
          - (__nginx_role | lvs.ha_web.footprint(__nginx_steps)).packages | sort == ['logrotate', 'nginx']
          - (__realserver_role | lvs.ha_web.footprint(__realserver_steps)).owns | length > 0
      tags: leaving
"""


def test_roles_can_leave_without_their_certificates_and_without_a_topology(hosts: Path) -> None:
    hosts.with_name("leaving.yml").write_text(LEAVING)
    code, words = run(hosts, str(hosts.with_name("leaving.yml")), "--tags=leaving", "--skip-tags=always")
    assert code == 0 and "All assertions passed" in words, words


def test_roles_are_checked_with_the_variables_of_the_play_and_by_their_tags(hosts: Path) -> None:
    own = hosts.with_name("own.yml")
    own.write_text("- {import_playbook: lvs.ha_web.site, vars: {nfs_threads: many, apache_port: any}}")
    code, words = run(hosts, str(own), "--tags=nfs", "--limit=web2")
    assert code and "web2: 1 error" in words and "nfs_threads: " in words
    assert "/nonexistent" not in words


@pytest.mark.parametrize(
    ("option", "words"),
    [
        ("--extra-vars=application=c", "Use: a, b."),
        ("--extra-vars=back=true", "Say which of a, b goes back"),
        ("--extra-vars=back=2", "neither true nor false"),
        ("--limit=web1", "The limit leaves out web2"),
    ],
)
def test_release_that_is_not_clear(hosts: Path, option: str, words: str) -> None:
    declared = "{ha_web_applications: [{name: a, source: a}, {name: b, source: b, server_names: b}]}"
    code, said = run(hosts, "deploy", "-e", declared, option)
    assert code
    assert words in said


@pytest.mark.parametrize(
    ("name", "options", "words"),
    [
        ("uninstall", ["-e", "node=web2", "-e", "uninstall_confirm=true"], "To choose hosts, use --limit."),
        ("site", ["-e", "{Node: web2}", "--tags=uninstall", "--limit=web", "--check"], "all hosts are uninstalled"),
        ("deploy", ["-e", "rollback=true", "--tags=application"], "run lvs.ha_web.rollback."),
        ("adopt", ["-e", "write-to=site.yml"], "Write -e write_to="),
    ],
)
def test_ignored_variable_stops_the_run(hosts: Path, name: str, options: list[str], words: str) -> None:
    code, said = run(hosts, name, *options)
    assert code and words in said, said
    assert said.count("TASK [") == 1


OWN = """
- {import_playbook: lvs.ha_web.drain, tags: out, vars: {node: "{{ server }}"}}
- {import_playbook: lvs.ha_web.uninstall, tags: [never, away], vars: {host: web2}}
"""


def test_imported_playbooks_are_checked_with_the_variables_of_their_import(hosts: Path) -> None:
    own = hosts.with_name("own.yml")
    own.write_text(OWN)
    said = run(hosts, str(own), "-e", "server=lvs1")[1]
    assert "lvs1 is a director" in said, said
    code, said = run(hosts, str(own), "--tags=away", "-e", "server=web2", "-e", "uninstall_confirm=true")
    assert code and "host: is no argument of uninstall" in said, said


SESSIONS = """
- hosts: web1
  gather_facts: false
  roles: [{role: lvs.ha_web.php, tags: never}]
  vars:
    ha_web_topology: {shares: [], nodes: {web1: {mounts: [{path: /srv/ha-web/shared, type: nfs}]}}}
  tasks:
    - ansible.builtin.assert: {that: "lookup('lvs.ha_web.role', 'php').store == 'files'"}
      tags: sessions
    - ansible.builtin.assert: {that: "lookup('lvs.ha_web.role', 'php').store == 'shared'"}
      vars: {ha_web_applications: [{name: shop, source: shop.zip}]}
      tags: sessions
"""


def test_applications_share_their_sessions_by_default(hosts: Path) -> None:
    hosts.with_name("sessions.yml").write_text(SESSIONS)
    code, words = run(hosts, str(hosts.with_name("sessions.yml")), "--tags=sessions", "--skip-tags=always")
    assert code == 0 and words.count("All assertions passed") == 2, words


def test_no_entry_point_is_chosen_by_a_template() -> None:
    """Ansible would give all hosts the first one's: those that stay would be uninstalled with one that leaves."""
    files = [*REPO.glob("playbooks/**/*.yml"), *REPO.glob("roles/*/tasks/*.yml")]
    assert [file for file in files if 'tasks_from: "{{' in file.read_text()] == []
