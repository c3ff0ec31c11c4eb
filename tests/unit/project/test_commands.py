# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Every command of the README and of docs/ is run by a test, or marked as an example.

Commands that need no nodes are typed by test_installing.py. For a playbook, one file of the tests on nodes must name it
with all its variables and options. The targets of make are the tests and their tools: they must exist.
Of the tutorials, the soak types the steps that it names.
"""

from __future__ import annotations

import json
import re
import shlex
from functools import cache
from itertools import pairwise
from pathlib import Path

import pytest
from lab.commands import lanes, soak
from lab.settings import REPO
from unit.project.test_installing import TYPED
from unit.support.manual import EXAMPLES, commands

PAGES = [REPO / "README.md", *sorted(REPO.glob("docs/*.md"))]
# By their names in the soaks.
TUTORIALS = {"tutorial.md": "TUTORIAL", "moving-wordpress.md": "MOVING", "debian-13.md": "DEBIAN"}


@cache
def on_nodes() -> list[str]:
    patterns = ("molecule/**/*.py", "molecule/**/*.yml", "tests/soak/*.py")
    return [file.read_text() for pattern in patterns for file in REPO.glob(pattern)]


def playbook_is_run(words: list[str]) -> bool:
    names = [word.removeprefix("lvs.ha_web.") for word in words if word.startswith("lvs.ha_web.")]
    if len(names) != 1 or not (REPO / f"playbooks/{names[0]}.yml").exists():
        return False
    wanted = [rf"""["'/.]{names[0]}(["']|\.yml)""", *(re.escape(word) for word in words if word.startswith("--"))]
    for value in (value for option, value in pairwise(words) if option == "-e"):
        variables = json.loads(value) if value.startswith("{") else re.findall(r"(?:^| )(\w+)=", value)
        wanted += [rf"""\b{name}["']?[=:]""" for name in variables]
    return any(all(re.search(one, text) for one in wanted) for text in on_nodes())


def make_knows(word: str) -> bool:
    makefile = (REPO / "Makefile").read_text()
    name, assigns, value = word.partition("=")
    if not assigns:
        return f"\n{name}:" in makefile
    choices = {"PART": soak.parts(), "SCENARIO": lanes.scenarios()}.get(name, [value])
    return bool(re.search(rf"\$[($]{name}\b", makefile)) and value in (*choices, "...")


def untested(page: str) -> list[str]:
    found = []
    for text, _heading, example in commands(page):
        if text in TYPED:
            continue
        if text.startswith("make "):
            good = all(map(make_knows, shlex.split(text)[1:]))
        elif text.startswith("ansible-playbook ") and "lvs.ha_web." in text:
            good = playbook_is_run(shlex.split(text))
        else:
            good = example
        if not good:
            found.append(text)
    return found


def not_followed(page: str, name: str, soak_test: str) -> str:
    """Return a tutorial without the blocks of the steps that a test follows."""
    for steps in re.findall(rf"follow\(reader, {name}, ([^)]+)\)", soak_test):
        for step in json.loads(f"[{steps}]"):
            [section] = re.findall(rf"^## {step}\b.*?(?=^## |\Z)", page, re.M | re.S)
            page = page.replace(section, re.sub(r"^```\w+\n.*?^```$", "", section, flags=re.M | re.S))
    return page


@pytest.mark.parametrize("page", PAGES, ids=lambda page: page.name)
def test_commands_are_tested_or_examples(page: Path) -> None:
    text = page.read_text()
    if page.name in TUTORIALS:
        text = not_followed(text, TUTORIALS[page.name], "".join(on_nodes()))
    found = untested(text)
    assert not found, f"write a test, or put {EXAMPLES.strip()} below the heading"


def test_untested_commands_are_found() -> None:
    ours = ["make nothing", "make soak PART=nothing", "make up NOTHING=1", "ansible-playbook lvs.ha_web.nothing"]
    ours += ["ansible-playbook lvs.ha_web.drain -e no_such=1", "ansible-playbook lvs.ha_web.drain --no-such"]
    page = f"# Title\n\n## Marked\n{EXAMPLES}\n`curl x` `make up` " + " ".join(f"`{one}`" for one in ours)
    page += "\n\n## Not marked\n\n`ssh\nweb1` `a word`\n\n```sh\n# no heading\nreboot \\\n  now # why\n```\n"
    assert untested(page) == [*ours, "ssh web1", "reboot now"]


def test_steps_that_are_not_followed_are_found() -> None:
    page = "## 1. One\n\n```sh\nreboot\n```\n\n`ssh web1`\n\n## 10. Ten\n\n```sh\nhalt\n```\n"
    assert untested(not_followed(page, "A", "follow(reader, A, 1) follow(reader, B, 10)")) == ["ssh web1", "halt"]
