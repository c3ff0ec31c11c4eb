# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The module ensure, run by Ansible on this host: files as its own actions make them, and only where they differ."""

from __future__ import annotations

import json
import os
import subprocess
import sys
from datetime import datetime, timezone
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.lvs.ha_web.plugins.module_utils._step_state import installed, outdated, readers, unit

REPO = Path(__file__).resolve().parents[4]
TEMPLATE = (
    "{# not shown #}\n# {{ ansible_managed }}\n{% for n in [1, 2] %}\n{{ word }} {{ item.x }} {{ n }}\n{% endfor %}\n"
)
TASK = """
- hosts: localhost
  connection: local
  gather_facts: false
  vars: {ansible_python_interpreter: "{{ ansible_playbook_python }}"}
  tasks:
    - lvs.ha_web.ensure:
        audit: "{{ {} if audited is defined else omit }}"
        steps:
          - file: {path: "{{ here }}/out", state: directory, mode: "0755"}
            purge: "*"
            keep: [kept]
          - template: {src: a.j2, dest: "{{ here }}/out/{item[name]}", mode: "0640", validate: "grep -q hello %s"}
            each: [{name: a, x: 3}, {name: b, x: 4}]
          - copy: {content: "{{ word }} is secret", dest: "{{ here }}/out/secret", mode: "0600"}
            secret: true
          - copy: {src: c, dest: "{{ here }}/out/c", mode: "0644"}
          - file: {path: "{{ here }}/out/gone", state: absent}
          - file: {path: "{{ here }}/out/never", state: directory}
            when: false
"""


@pytest.fixture(scope="module")
def here(tmp_path_factory: pytest.TempPathFactory) -> Path:
    folder = tmp_path_factory.mktemp("ensure")
    (folder / "play.yml").write_text(TASK)
    (folder / "templates").mkdir()
    (folder / "templates/a.j2").write_text(TEMPLATE)
    (folder / "files").mkdir()
    (folder / "files/c").write_text("copied\n")
    return folder


def ran(here: Path, *arguments: str, word: str = "hello") -> dict[str, Any]:
    """Return what the task says, failed or not."""
    command = [
        *(str(Path(sys.executable).with_name("ansible-playbook")), "--inventory", "localhost,", "--diff"),
        *("--extra-vars", json.dumps({"here": str(here), "word": word}), *arguments, str(here / "play.yml")),
    ]
    environment = {
        **os.environ,
        "ANSIBLE_CONFIG": str(REPO / "ansible.cfg"),
        "ANSIBLE_STRATEGY": "linear",
        "ANSIBLE_STDOUT_CALLBACK": "ansible.posix.json",
    }
    done = subprocess.run(command, cwd=REPO, env=environment, capture_output=True, text=True, check=False)
    said = json.loads(done.stdout[done.stdout.index("{") :])
    result: dict[str, Any] = said["plays"][0]["tasks"][-1]["hosts"]["localhost"]
    return result


def names(here: Path, result: dict[str, Any]) -> list[str]:
    return [str(Path(name).relative_to(here)) for name in result["changed_names"]]


@pytest.fixture(scope="module")
def made(here: Path) -> dict[str, Any]:
    """What the first run has said. Runs take seconds: the tests share what it has made, and each leaves it right."""
    expected = ["out", "out/a", "out/b", "out/secret", "out/c"]
    assert names(here, ran(here, "--check")) == expected
    assert not (here / "out").exists()
    first = ran(here)
    assert names(here, first) == expected
    return first


def test_all_is_made_and_then_left_alone(here: Path, made: dict[str, Any]) -> None:
    assert (here / "out/b").read_text() == "# Ansible managed\nhello 4 1\nhello 4 2\n"
    assert [(here / "out" / name).stat().st_mode & 0o777 for name in ("a", "secret", "c")] == [0o640, 0o600, 0o644]
    assert made["changes"][:2] == [f"set up directory {here}/out", f"write file {here}/out/a"]
    assert "hello 3 2" in json.dumps(made["diff"])
    assert "is secret" not in json.dumps(made)

    times = {path: path.stat().st_ctime_ns for path in (here / "out").iterdir()}
    again = ran(here)
    assert (again["changed"], again["changed_names"], again["diff"]) == (False, [], [])
    assert {path: path.stat().st_ctime_ns for path in (here / "out").iterdir()} == times


@pytest.mark.usefixtures("made")
def test_what_somebody_has_changed_is_put_right(here: Path) -> None:
    (here / "out/a").chmod(0o666)
    (here / "out/b").write_text("by hand")
    (here / "out/c").unlink()
    (here / "out/c").symlink_to(here / "files/c")
    (here / "out/gone").symlink_to("nowhere")
    (here / "out/stray").touch()
    (here / "out/kept").touch()
    said = ran(here, "--extra-vars", "audited=true")["said"]
    assert [(Path(one["subject"]).name, one["words"]) for one in said["problems"] if "root" not in one["words"]] == [
        ("a", "its mode is 0666, declared is 0640"),
        ("c", "is not a file"),
        ("gone", "exists, but is not declared"),
        ("stray", "exists, but is not declared"),
    ]
    assert str(here / "out/b") in [file["path"] for file in said["files"]]
    assert names(here, ran(here)) == ["out/a", "out/b", "out/c", "out/gone", "out/stray"]
    assert not (here / "out/c").is_symlink()
    assert (here / "out/b").read_text() == "# Ansible managed\nhello 4 1\nhello 4 2\n"


@pytest.mark.usefixtures("made")
def test_a_file_that_fails_its_check_replaces_nothing(here: Path) -> None:
    failed = ran(here, word="bye")
    assert failed["failed"]
    assert failed["msg"].startswith(f"Could not write file {here}/out/a: failed to validate")
    assert "hello 3 1" in (here / "out/a").read_text()
    assert (here / "out/secret").read_text() == "hello is secret"


def play(folder: Path, *tasks: dict[str, Any], **variables: str) -> None:
    variables["ansible_python_interpreter"] = "{{ ansible_playbook_python }}"
    local = {"hosts": "localhost", "connection": "local", "gather_facts": False}
    (folder / "play.yml").write_text(json.dumps([{**local, "vars": variables, "tasks": tasks}]))


def test_templates_are_rendered_as_the_action_template_writes_them(tmp_path: Path) -> None:
    texts = {
        "plain": ("{{ ansible_managed }} {{ template_path }} {{ template_destpath }} {{ own }} é\\n\n\n", {}),
        "sub/includes": ("{% include 'beside' %}{% include 'plain' %}{{ 'a\\tb' }}", {}),
        "sub/beside": ("  {% if true %}\nx\n  {% endif %}\n", {"trim_blocks": "no", "lstrip_blocks": True}),
        "header": ("#jinja2: trim_blocks: False\n{% if true %}\nx{% endif %}\n", {}),
        "other": ("<< word >> {{ x }}\n", {"variable_start_string": "<<", "variable_end_string": ">>"}),
        "windows": ("a\nb\n", {"newline_sequence": "\\r\\n", "output_encoding": "utf-16-le"}),
        "list": ("{{ [1, 'a', none] }}", {}),
        "number": ("{{ 1 }}\n", {}),
        "nothing": ("{{ none }}", {}),
        "empty": ("", {}),
    }
    (tmp_path / "templates/sub").mkdir(parents=True)
    steps = []
    for name, (text, options) in texts.items():
        (tmp_path / "templates" / name).write_text(text)
        arguments = {"src": name, "dest": f"{tmp_path}/{Path(name).name}.out", "validate": "true %s", **options}
        steps.append({"template": arguments, "vars": {"own": 1}})
    steps[1]["vars"]["ansible_managed"] = "ours"
    play(tmp_path, {"lvs.ha_web.ensure": {"steps": steps}}, {"lvs.ha_web.ensure": {"steps": steps, "audit": {}}})
    rendered = {file["path"]: file["content"].encode() for file in ran(tmp_path)["said"]["files"]}
    assert rendered == {path: Path(path).read_bytes() for path in (step["template"]["dest"] for step in steps)}
    assert (tmp_path / "includes.out").read_text().count("ours") == 1


def test_an_audit_runs_no_action_that_could_write(tmp_path: Path) -> None:
    """As if a release of ansible-core had an action template that writes without the action copy."""
    (tmp_path / "action_plugins").mkdir()
    (tmp_path / "action_plugins/template.py").write_text(
        "from ansible.plugins.action import ActionBase\n"
        "class ActionModule(ActionBase):\n"
        "    def run(self, tmp=None, task_vars=None):\n"
        "        open(self._task.args['dest'], 'w').close()\n"
        "        return {'changed': True}\n"
    )
    (tmp_path / "a.j2").write_text("a")
    play(
        tmp_path, {"lvs.ha_web.ensure": {"steps": [{"template": {"src": "a.j2", "dest": "{{ here }}/a"}}], "audit": {}}}
    )
    assert [one["subject"] for one in ran(tmp_path)["said"]["problems"]] == [f"{tmp_path}/a"]
    assert not (tmp_path / "a").exists()


def test_a_template_that_cannot_be_rendered_is_named(tmp_path: Path) -> None:
    (tmp_path / "a.j2").write_text("{{ nowhere }}")
    play(tmp_path, {"lvs.ha_web.ensure": {"steps": [{"template": {"src": "a.j2", "dest": "{{ here }}/a"}}]}})
    message = ran(tmp_path)["msg"]
    assert f"Could not write file {tmp_path}/a" in message
    assert "'nowhere' is undefined" in message


def test_one_query_for_all_roles_finds_what_each_would(tmp_path: Path) -> None:
    (tmp_path / "edited").write_text("by hand")
    steps = {
        "first": [{"copy": {"content": "{{ word }}", "dest": f"{tmp_path}/edited"}}],
        "empty": [],
        "last": [{"file": {"path": f"{tmp_path}/{name}", "state": "absent"}} for name in ("gone", "edited")],
    }
    own = {"problems": [{"subject": "its own"}]}
    audits = [{"lvs.ha_web.ensure": {"steps": one, "audit": own}, "register": name} for name, one in steps.items()]
    roles = {name: f"{{{{ {name}.said }}}}" for name in steps} | {"other": own}
    play(tmp_path, *audits, {"lvs.ha_web.audit_steps": {"roles": roles}})
    each = ran(tmp_path)["roles"]
    assert [len(one["problems"]) for one in map(each.get, ("empty", "last", "other"))] == [1, 2, 1]
    assert [one["content"] for one in each["first"]["files"]] == ["hello"]
    assert ran(tmp_path, "--extra-vars", "__audit_postponed=true")["roles"] == each


@pytest.mark.parametrize(
    ("roles", "audited"),
    [
        (None, True),
        ({"nginx": {"kept": [], "sysctls": {}}, "other": {}}, False),
        ({"firewall": {"kept": ["ha-web-firewall"], "sysctls": {}}}, True),
        ({"nfs": {"kept": [], "sysctls": {"fs.leases-enable": "0"}}}, True),
    ],
)
def test_ha_web_keep_is_audited_where_it_has_something_to_keep(tmp_path: Path, roles: Any, audited: bool) -> None:
    audit = {"ansible.builtin.import_role": {"name": "lvs.ha_web.packages", "tasks_from": "audit"}}
    play(tmp_path, audit, {"ansible.builtin.debug": {"msg": "{{ __packages_audit.said.units }}"}})
    variables = json.dumps({} if roles is None else {"audit_roles": roles})
    assert ran(tmp_path, "--extra-vars", variables)["msg"] == ["ha-web-keep"] * audited


RUNS = {"LoadState": "loaded", "ActiveState": "active", "UnitFileState": "enabled", "NeedDaemonReload": "no"}
MISSING = {"LoadState": "not-found", "ActiveState": "inactive", "UnitFileState": "", "NeedDaemonReload": "no"}
MASKED = {"LoadState": "masked", "ActiveState": "inactive", "UnitFileState": "masked", "NeedDaemonReload": "no"}
STARTED, STOPPED = {"active": True, "enabled": True}, {"active": False, "enabled": False}


@pytest.mark.parametrize(
    ("wanted", "found", "done"),
    [
        (STARTED, RUNS, True),
        (STARTED, {**RUNS, "ActiveState": "failed"}, False),
        (STARTED, {**RUNS, "UnitFileState": "disabled"}, False),
        (STARTED, {**RUNS, "NeedDaemonReload": "yes"}, False),
        (STARTED, MISSING, False),
        (STARTED, {}, False),
        (STOPPED, RUNS, False),
        (STOPPED, {**RUNS, "ActiveState": "inactive", "UnitFileState": "disabled"}, True),
        (STOPPED, MISSING, True),
        # Its file is gone, and it runs.
        (STOPPED, {**MISSING, "ActiveState": "active"}, False),
        (STOPPED, {}, False),
        ({"masked": True}, MASKED, True),
        ({"masked": True}, MISSING, False),
        ({"masked": True}, RUNS, False),
        ({"masked": False}, MASKED, False),
        (STARTED, MASKED, False),
        ({"anew": True}, RUNS, False),
    ],
)
def test_what_systemd_says_of_a_unit_is_held_against_what_is_wanted(
    wanted: dict[str, bool], found: dict[str, str], done: bool
) -> None:
    asked = {"active": None, "enabled": None, "masked": None, "anew": None, **wanted}
    # Systemd may not have looked for it since its file was written.
    reload = found.get("NeedDaemonReload") == "yes" or (wanted is STARTED and found is MISSING)
    disabled = wanted is STARTED and (found is MISSING or found.get("UnitFileState") == "disabled")
    assert unit(asked, found) == {"done": done, "reload": reload, "disabled": disabled}


def test_a_restart_is_told_what_systemd_has_not_read() -> None:
    asked = {"active": None, "enabled": True, "masked": None, "anew": True}
    assert unit(asked, {**RUNS, "NeedDaemonReload": "yes"}) == {"done": False, "reload": True, "disabled": False}


EARLY, LATE = "Sat 2000-01-01 00:00:00.000000 UTC", "Fri 2010-01-01 00:00:00.000001 UTC"


@pytest.mark.parametrize(
    ("key", "state", "started", "reloaded", "unread"),
    [
        ("read_by", "active", EARLY, EARLY, ["shop"]),
        ("read_by", "active", EARLY, LATE, []),
        ("restarts", "active", EARLY, LATE, ["shop"]),
        ("restarts", "active", LATE, LATE, []),
        ("read_by", "inactive", "", EARLY, None),
    ],
)
def test_who_has_not_read_a_file(*, tmp_path, key, state, started, reloaded, unread):
    file = tmp_path / "shop.conf"
    file.touch()
    os.utime(file, (0, 1_262_304_000))  # a microsecond before LATE
    wanted = {"kind": "file", "path": str(file), "read_by": {}, "restarts": {}, key: {"shop": "shop.service"}}
    found = {"ActiveState": state, "ActiveEnterTimestamp": started, "StateChangeTimestamp": reloaded}
    assert readers(wanted, {"shop.service": found}).get("unread") == unread


def test_packages_that_are_held_or_provided_are_installed() -> None:
    entries = (
        "Package: a\nStatus: hold ok installed\nProvides: b (= 1), c\n",
        "Package: d\nStatus: deinstall ok config-files\nProvides: e\n",
        "Package: f\nStatus: install ok half-installed\nVersion: 1\n",
    )
    assert installed("\n".join(entries)) == {"a", "b", "c"}


def test_unit_is_outdated_when_a_watched_folder_has_changed(tmp_path: Path) -> None:
    def reloaded(offset: float) -> str:
        return datetime.fromtimestamp(newest + offset, timezone.utc).strftime("%a %Y-%m-%d %H:%M:%S.%f UTC")

    (tmp_path / "conf.d").mkdir()
    (tmp_path / "conf.d/dangling").symlink_to("nowhere")
    (tmp_path / "conf.d/theirs.conf").write_text("")
    newest = max(path.stat().st_ctime for path in (tmp_path / "conf.d", tmp_path / "conf.d/theirs.conf"))
    assert outdated([str(tmp_path)], reloaded(-1))
    assert not outdated([str(tmp_path)], reloaded(0.00001))
    assert not outdated([str(tmp_path / "missing")], reloaded(-1))
    # The clock was set back.
    assert outdated([str(tmp_path)], reloaded(3600))
