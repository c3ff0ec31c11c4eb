# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What stock Ansible prints: of scripts, of errors, of a host that does not answer, and of other distributions."""

from __future__ import annotations

import json
import os
import socket
import subprocess
import sys
from pathlib import Path
from typing import Any

import pytest
from lab.settings import REPO


def printed(folder: Path, tasks: list[Any], *arguments: str, **variables: Any) -> str:
    play = {"hosts": "all", "gather_facts": False, "vars": {"ansible_connection": "local", **variables}, "tasks": tasks}
    (folder / "play.yml").write_text(json.dumps([play]))
    done = subprocess.run(
        [Path(sys.executable).with_name("ansible-playbook"), "--inventory=a,b,", *arguments, "play.yml"],
        cwd=folder,
        env={"HOME": str(folder), "LANG": "C.UTF-8", "PATH": os.environ["PATH"]}
        | {"ANSIBLE_COLLECTIONS_PATH": str(REPO / ".collections")},
        stdin=subprocess.DEVNULL,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        text=True,
        check=False,
    )
    return done.stdout


def test_a_script_runs_in_check_mode_and_keeps_its_outputs_apart(tmp_path: Path) -> None:
    script = {"cmd": """printf '%s\\n' "it's 100% $WORD" '{ é'; echo wrong >&2; cat; exit 3"""}
    told = "[ran.rc, ran.stdout_lines, ran.stderr, ran.changed, ran.failed] == wanted"
    tasks = [
        {"lvs.ha_web.sh": script, "environment": {"WORD": "a b"}, "register": "ran", "ignore_errors": True},
        {"ansible.builtin.assert": {"that": told}},
    ]
    said = printed(tmp_path, tasks, "--check", wanted=[3, ["it's 100% a b", "{ é"], "wrong", False, True])
    assert said.count("All assertions passed") == 2, said


@pytest.mark.parametrize("action", [{"assert": {"that": ["true", "1 > 2"], "fail_msg": 0}}, {"fail": {"msg": 0}}])
def test_an_error_of_several_hosts_is_printed_once(tmp_path: Path, action: dict[str, Any]) -> None:
    ((name, arguments),) = action.items()
    refuse = {f"lvs.ha_web.{name}": {key: value or "{{ words | upper }}" for key, value in arguments.items()}}
    rescue = {"ansible.builtin.assert": {"that": "ansible_failed_result.invocation.reason == words | upper"}}
    said = printed(tmp_path, [{"block": [refuse], "rescue": [rescue]}], words="one\ntwo")
    assert (said.count("ONE"), said.count("ONE\nTWO"), said.count("All assertions passed")) == (1, 1, 2), said


def test_a_host_that_does_not_answer_takes_a_line_and_one_in_the_recap(tmp_path: Path) -> None:
    with socket.socket() as closed:
        closed.bind(("127.0.0.1", 0))
        login = {"ansible_connection": "ssh", "ansible_host": "127.0.0.1", "ansible_port": closed.getsockname()[1]}
        said = printed(tmp_path, [{"lvs.ha_web.sh": {"cmd": "true"}}], "--limit=a", **login)
    fatal, recap = (line for line in said[said.index("PLAY") :].splitlines() if line and not line.endswith("***"))
    assert "UNREACHABLE" in fatal and "Connection refused" in fatal and "unreachable=1" in recap


@pytest.mark.parametrize(
    ("family", "distribution", "words"),
    [
        ("Debian", "Ubuntu", "[WARNING]: The roles are untried on Ubuntu."),
        ("RedHat", "Rocky", "a runs Rocky, and the roles need Debian's packages."),
        ("Debian", "Debian", ""),
    ],
)
def test_other_distributions(tmp_path: Path, family: str, distribution: str, words: str) -> None:
    role = {"ansible.builtin.include_role": {"name": "lvs.ha_web.packages", "tasks_from": "check_distribution"}}
    said = printed(tmp_path, [role], ansible_facts={"os_family": family, "distribution": distribution})
    assert said.count(words) == 1 if words else "]: " not in said, said
    assert ("failed=1" in said) is (family != "Debian")
