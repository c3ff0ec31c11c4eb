# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Steps of the module ensure: what is read, what is refused, and what a host is asked."""

from __future__ import annotations

import shlex
import subprocess
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.lvs.ha_web.plugins.plugin_utils._steps import audit
from ansible_collections.lvs.ha_web.plugins.plugin_utils._steps.apply import Applier, FailedError
from ansible_collections.lvs.ha_web.plugins.plugin_utils._steps.batch import change
from ansible_collections.lvs.ha_web.plugins.plugin_utils._steps.footprint import footprint
from ansible_collections.lvs.ha_web.plugins.plugin_utils._steps.model import Step, StepError, flushed, steps
from ansible_collections.lvs.ha_web.plugins.plugin_utils._steps.questions import wanted

FILE = {"src": "a.j2", "dest": "/etc/a", "owner": "root", "mode": "0644"}


def test_steps_in_their_order_without_those_that_are_off() -> None:
    declared = [
        {"file": {"path": "/etc/a.d", "state": "directory"}},
        {"template": {**FILE, "group": None}, "secret": True, "vars": {"x": 1}},
        {"copy": {"content": "x", "dest": ""}, "when": False},
        {"systemd_service": {"name": "{item[unit]}", "enabled": True}, "each": [{"unit": "a"}, {"unit": "b"}]},
    ]
    read = steps({"steps": declared})
    assert [(step.action, step.name) for step in read] == [
        ("file", "/etc/a.d"),
        ("template", "/etc/a"),
        ("systemd_service", "a"),
        ("systemd_service", "b"),
    ]
    assert (read[1].arguments, read[1].secret, read[1].variables) == (FILE, True, {"x": 1})
    assert read[3].variables == {"item": {"unit": "b"}}


@pytest.mark.parametrize(
    ("declared", "words"),
    [
        ([{"shell": {"cmd": "true"}}], "step 1 has shell. Give it one of template, copy, file, systemd_service"),
        ([{"template": FILE, "copy": FILE}], "step 1 has template, copy."),
        ([{}], "step 1 has no action."),
        (["x"], "step 1 is 'x'. Write an action with its arguments."),
        ([{"file": {"path": "/a"}}, {"template": {"src": "a"}}], "step 2, template, has no dest."),
        ([{"template": FILE, "when": "yes"}], "step 1: when is 'yes', and must be true or false."),
        ([{"template": FILE, "each": "ab"}], "step 1: each is 'ab', and must be a list."),
        ([{"file": {"path": "/{item[x]}"}, "each": [{}]}], "step 1: item 1 of each has no {item[x]}."),
        ([{"file": {"path": "/{item.x}"}, "each": [{"x": 1}]}], "has no {item.x}. Write {item} or {item[key]}"),
        ([{"file": {"path": "{item[x]}"}, "each": [{"x": None}]}], "step 1, file, has no path."),
        ("x", "ensure takes steps, a list, and not nothing."),
    ],
)
def test_what_is_no_step_is_refused_by_its_number(declared: Any, words: str) -> None:
    with pytest.raises(StepError) as refusal:
        steps({"steps": declared})
    assert words in str(refusal.value)


@pytest.mark.parametrize(
    ("written", "item", "expected"),
    [
        ("server { listen 80; }", "a", "server { listen 80; }"),
        ("a {{b}} {{item}} {items} {item: 1} {} { ${HOME}", "a", "a {{b}} {{item}} {items} {item: 1} {} { ${HOME}"),
        ('{"name": {item}}', "a", '{"name": a}'),
        ("{item[a][0]}-{item[n]:03d}", {"a": ["x"], "n": 7}, "x-007"),
        ("{item[a]} {item[b]}", {"a": "{item[b]} {{x}} {", "b": 1}, "{item[b]} {{x}} { 1"),
        (["{item}", 1, {"{item}.key": ["{item}"]}], "a", ["a", 1, {"a.key": ["a"]}]),
    ],
)
def test_only_placeholders_are_replaced(written: Any, item: Any, expected: Any) -> None:
    (step,) = steps({"steps": [{"copy": {"dest": "/a", "content": written}, "each": [item]}]})
    assert step.arguments["content"] == expected


def test_placeholders_are_replaced_in_lists_of_units_but_not_in_data() -> None:
    item = {"unit": "a", "other": None, "text": "{item[missing]}"}
    declared = {"template": FILE, "read_by": ["{item[unit]}", "{item[other]}"], "vars": {"x": "{item}"}, "each": [item]}
    (step,) = steps({"steps": [declared]})
    assert (step.read_by, step.variables) == (("a",), {"x": "{item}", "item": item})


def test_a_refusal_does_not_show_the_item() -> None:
    with pytest.raises(StepError) as refusal:
        steps({"steps": [{"copy": {"dest": "{item[path]}"}, "each": [{"key": "s3cret"}]}]})
    assert "s3cret" not in str(refusal.value)


def test_the_audit_lists_the_units_that_have_a_status() -> None:
    declared = [{"systemd_service": {"name": "a", "state": "started"}, "status": "true"}]
    for present, kept in ((True, ["a"]), (False, [])):
        read = steps({"steps": declared, "present": present})
        assert audit.expected({}, read)["kept"] == kept


def test_other_arguments_are_refused() -> None:
    with pytest.raises(StepError, match="and not loop"):
        steps({"steps": [], "loop": []})


@pytest.mark.parametrize(
    ("action", "arguments", "content", "expected"),
    [
        ("template", FILE, b"text", {"kind": "file", "owner": "root", "mode": "0644"}),
        ("copy", {"dest": "/etc/a", "content": "text"}, b"text", {"kind": "file"}),
        ("file", {"path": "/etc/a", "state": "directory", "mode": "0755"}, None, {"kind": "directory", "mode": "0755"}),
        ("file", {"path": "/etc/a", "state": "absent"}, None, {"kind": "absent"}),
    ],
)
def test_what_a_host_can_tell(
    action: str, arguments: dict[str, Any], content: bytes | None, expected: dict[str, Any]
) -> None:
    assert wanted(Step(action, arguments, content=content)) == {"path": "/etc/a", **expected}


@pytest.mark.parametrize(
    ("given", "unit", "active", "enabled"),
    [
        ({"name": "nginx", "state": "started", "enabled": True}, "nginx.service", True, True),
        ({"name": "a.timer", "state": "stopped", "enabled": False}, "a.timer", False, False),
        ({"name": "php8.2-fpm", "enabled": True}, "php8.2-fpm.service", None, True),
        ({"name": "ha-web-vip@192.0.2.1", "state": "started"}, "ha-web-vip@192.0.2.1.service", True, None),
    ],
)
def test_what_systemd_can_tell(given: dict[str, Any], unit: str, active: bool | None, enabled: bool | None) -> None:
    expected = {"kind": "unit", "path": unit, "active": active, "enabled": enabled, "masked": None, "anew": False}
    assert wanted(Step("systemd_service", given)) == expected


def test_a_restart_is_not_for_a_host_to_tell_but_what_systemd_has_read_is() -> None:
    asked = wanted(Step("systemd_service", {"name": "nginx", "state": "restarted"}))
    assert (asked["kind"], asked["active"], asked["anew"]) == ("unit", None, True)


@pytest.mark.parametrize(
    ("action", "arguments", "content"),
    [
        ("template", {**FILE, "mode": "u=rw"}, b"text"),
        ("template", {**FILE, "mode": 0o644}, b"text"),
        ("template", {**FILE, "backup": True}, b"text"),
        ("template", {**FILE, "dest": "/etc/"}, b"text"),
        ("copy", {"src": "folder", "dest": "/etc/a"}, None),
        ("file", {"path": "/etc/a", "state": "touch"}, None),
        ("file", {"path": "/etc/a", "state": "directory", "recurse": True}, None),
        ("systemd_service", {"name": "nginx", "no_block": True}, None),
    ],
)
def test_where_the_action_itself_must_look(action: str, arguments: dict[str, Any], content: bytes | None) -> None:
    assert wanted(Step(action, arguments, content=content)) == {"kind": ""}


@pytest.mark.parametrize(
    ("action", "arguments", "runs"),
    [
        ("systemd_service", {"name": "a", "state": "restarted"}, True),
        ("systemd_service", {"name": "a", "enabled": True}, True),
        ("systemd_service", {"name": "a", "state": "stopped", "enabled": False}, False),
        ("systemd_service", {"name": "a", "masked": True}, False),
        ("file", {"path": "/a", "state": "directory"}, False),
    ],
)
def test_who_shall_run(action: str, arguments: dict[str, Any], runs: bool) -> None:
    assert Step(action, arguments).runs is runs


SHOP: list[dict[str, Any]] = [
    {"apt": {"name": ["shop", "procps"]}},
    {"user": {"name": "{item[name]}", "uid": "{item[uid]}"}, "each": [{"name": "shop", "uid": None}]},
    {"file": {"path": "{item}", "state": "directory"}, "each": ["/etc/shop", "/etc/ha-web", "/srv/ha-web/data"]},
    {"template": {"src": "a", "dest": "/etc/shop/shop.conf", "owner": None}, "read_by": ["shop", "nginx"]},
    {"copy": {"content": "", "dest": "/etc/shop/tls/key"}},
    {"copy": {"content": "", "dest": "/etc/systemd/system/ha-web-shop.timer"}},
    {"sysctl": {"sysctl_file": "/etc/sysctl.d/ha-web.conf", "values": {"a.ip_forward": 1, "a.send_redirects": 0}}},
    {"systemd_service": {"name": "other", "masked": True}},
    {"systemd_service": {"name": "ha-web-shop.timer", "state": "started"}},
    {"copy": {"content": "", "dest": "/etc/gone"}, "present": False},
]


def test_what_a_role_need_not_say() -> None:
    packages, user, folder, *_more, file = steps({"role": {}, "steps": SHOP[:4]})
    assert packages.arguments["policy_rc_d"] == 101
    assert user.arguments["shell"] == "/usr/sbin/nologin" and "uid" not in user.arguments
    assert (folder.arguments["owner"], folder.arguments["mode"]) == ("root", "0755")
    assert file.arguments == {"src": "a", "dest": "/etc/shop/shop.conf", "group": "root", "mode": "0644"}


def test_what_goes_stops_first_and_takes_no_directory_along() -> None:
    assert [(step.name, step.arguments["state"]) for step in steps({"steps": SHOP, "present": False})] == [
        ("ha-web-shop.timer", "stopped"),
        ("/etc/shop/shop.conf", "absent"),
        ("/etc/shop/tls/key", "absent"),
        ("/etc/systemd/system/ha-web-shop.timer", "absent"),
        ("/etc/sysctl.d/ha-web.conf", "absent"),
        ("/etc/gone", "absent"),
    ]


def test_all_that_steps_change_is_written_down() -> None:
    """A key that an old record has by its pattern must not be taken for one that the role has found."""
    role = {"name": "shop", "owns": ["/var/log/shop"], "replaces": ["/etc/shop/tls/*"]}
    assert footprint(role, steps({"steps": SHOP})) == {
        "name": "shop",
        "packages": ["shop", "procps"],
        "users": ["shop"],
        "groups": ["shop"],
        "directories": ["/etc/shop", "/srv/ha-web/data"],
        "owns": ["/etc/systemd/system/ha-web-shop.timer", "/etc/sysctl.d/ha-web.conf", "/var/log/shop"],
        "replaces": ["/etc/shop/shop.conf", "/etc/systemd/system/other.service", "/etc/shop/tls/*"],
        "units": ["shop.service", "nginx.service", "other.service"],
        "sysctl": {"a.ip_forward": "0", "a.send_redirects": "1"},
    }


@pytest.mark.parametrize(
    ("validate", "output"),
    [
        ("cat %s", "new"),
        ("dd status=none if=%s", "new"),
        ("""sh -c 'printf %%s "100%% $(cat "$0")"' %s""", "100% new"),
        (None, ""),
    ],
)
def test_a_flushed_file_is_validated_as_before(tmp_path: Path, validate: str | None, output: str) -> None:
    file = tmp_path / "a file"
    file.write_text("new")
    (step,) = steps({"steps": [{"template": {**FILE, "validate": validate}}]})
    command = shlex.split(flushed(step).arguments["validate"] % file)
    assert subprocess.run(command, capture_output=True, text=True, check=True).stdout == output
    file.unlink()
    assert "sync: " in subprocess.run(command, capture_output=True, text=True, check=False).stderr


@pytest.mark.parametrize("validate", ["true", "cmp %s %s", "echo '%s"])
def test_a_wrong_validation_is_left_for_ansible_to_refuse(validate: str) -> None:
    step = Step("template", {**FILE, "validate": validate})
    assert flushed(step) == step


def test_only_a_role_decides_the_mode_of_a_new_folder_that_has_none() -> None:
    declared = {"steps": [{"file": {"path": "/etc/ansible", "state": "directory", "mode": None}}]}
    (own,), (of_role,) = steps(declared), steps({**declared, "role": {"name": "a"}})
    assert (own.if_new, of_role.if_new) == ({}, {"mode": "0755"})
    assert "mode" not in of_role.arguments


class Host:
    """Notes its calls, and refuses the command that has a word."""

    def __init__(self, answers, refused=None):
        self.answers, self.refused, self.calls = answers, refused, []

    def ask(self):
        self.calls.append("ask")
        return self.answers

    def make(self, changes, _contents):
        names = [one.get("path") or " ".join(one["argv"][:2]) for one in changes]
        self.calls.append(names)
        return {"failed": True, "made": names.index(self.refused), "msg": "Job failed"} if self.refused in names else {}

    def do(self, step):
        self.calls.append(step.action)
        return {"changed": True}


def test_a_reload_is_named_when_it_works_and_when_it_fails() -> None:
    declared = steps({"steps": [{"template": FILE, "read_by": "shop"}]})
    answers = [{"done": False, "readers": ["shop"]}]
    applier = Applier(Host(answers), check=False)
    applier.apply(declared, reload=True)
    assert applier.result["changes"] == ["write file /etc/a", "reload unit shop"]

    applier = Applier(Host(answers, refused="systemctl reload-or-restart"), check=False)
    with pytest.raises(FailedError) as failure:
        applier.apply(declared, reload=True)
    assert failure.value.result["msg"] == "Could not reload unit shop: Job failed"
    assert applier.result["changes"] == ["write file /etc/a"]


@pytest.mark.parametrize("check", [False, True])
def test_files_and_units_between_two_actions_travel_in_one_call(check: bool) -> None:
    declared = [
        {"file": {"path": "/etc/a.d", "state": "directory"}},
        {"user": {"name": "a"}},
        {"copy": {"content": "x", "dest": "/etc/a.d/{item}"}, "each": ["b", "c"]},
        {"systemd_service": {"name": "a", "state": "started", "enabled": True}},
    ]
    host = Host([{"done": False}] * 4 + [{"done": False, "disabled": True, "reload": True}])
    read = [replace(one, content=b"x") if one.kind == "file" else one for one in steps({"steps": declared, "role": {}})]
    applier = Applier(host, check)
    applier.apply(read, reload=True)
    assert applier.result["changed_names"] == ["/etc/a.d", "a", "/etc/a.d/b", "/etc/a.d/c", "a"]
    sync, units = "sync --file-system", ["systemctl enable", "systemctl daemon-reload", "systemctl start"]
    real = ["ask", ["/etc/a.d"], "user", ["/etc/a.d/b", "/etc/a.d/c", sync, *units, sync]]
    assert host.calls == (["ask", "user"] if check else real)


def test_check_mode_does_not_look_for_a_unit_that_it_would_have_masked() -> None:
    declared = [
        {"file": {"path": "/etc/systemd/system/a.socket", "src": "/dev/null", "state": "link", "force": True}},
        {"systemd_service": {"name": "a.socket", "state": "stopped", "masked": True}},
    ]
    host = Host([{"done": False}] * 2)
    applier = Applier(host, check=True)
    applier.apply(steps({"steps": declared}), reload=True)
    assert applier.result["changed_names"] == ["/etc/systemd/system/a.socket", "a.socket"]
    assert host.calls == ["ask"]


WHOLE = {**FILE, "group": "root"}


@pytest.mark.parametrize(
    ("arguments", "content", "answer", "batched"),
    [
        (WHOLE, b"", {}, True),
        (FILE, b"", {"missing": True}, True),
        (FILE, b"", {}, False),
        (WHOLE, b"", {"obstructed": True}, False),
        (WHOLE, None, {}, False),
        (WHOLE, bytes(2 << 20), {}, False),
        ({**WHOLE, "backup": True}, b"", {}, False),
        ({**WHOLE, "dest": "~/a"}, b"", {}, False),
        ({**WHOLE, "dest": "/home/$USER/a"}, b"", {}, False),
    ],
    ids=range(9),
)
def test_which_files_need_their_action(arguments, content, answer, batched) -> None:
    assert bool(change(Step("template", arguments, content=content), answer)) is batched
