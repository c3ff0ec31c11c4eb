# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Inventory sources that Ansible could not read, of which it only warns, and why, as far as they tell."""

from __future__ import annotations

import codecs
import os
from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path
from typing import Any, NamedTuple

import yaml
from ansible import context
from ansible.errors import AnsibleFilterError
from ansible.utils.path import unfrackpath

from ..module_utils._problems import Problem, report
from ._ansible_private import ignored_in_inventory, inventory_sources

_YAML = (".yml", ".yaml", ".json")
_UTF16 = (codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE)
_ONLY_LISTING = ("syntax", "listtasks", "listtags")
_SAVE = "Save it as UTF-8 without a byte order mark."


class _Defect(NamedTuple):
    message: str
    remedy: str


_NO_HOST = _Defect(
    "has no host that Ansible could read.",
    "Add hosts to the groups directors and web. If you have, Ansible's warnings above say what is wrong.",
)


def all_hosts(groups: Mapping[str, Sequence[str]], sources: Sequence[str]) -> str:
    """Return the pattern all, or fail if there is no host: Ansible would skip every play and succeed."""
    if not groups["all"] and not any(context.CLIARGS.get(option) for option in _ONLY_LISTING):
        found = [problem for source in sources for problem in without_hosts(source)]
        raise AnsibleFilterError(report(found, "the inventory", "there is no host, and nothing was done"))
    return "all"


def without_hosts(source: str) -> list[Problem]:
    """Return what is wrong with a source of which Ansible has no host."""
    path = Path(source)
    if "," in source:
        found = {source: _Defect("names no host.", "List the host names, separated by commas.")}
    elif not path.exists():
        remedy = f"Give the path of your inventory. If {path.name} is a host, add a comma: -i {path.name},"
        found = {source: _Defect("does not exist.", remedy)}
    else:
        found = {str(file): _defect(file) or _NO_HOST for file in _files(path)}
    if not found:
        found = {source: _Defect("has no file that could be an inventory.", "Create hosts.yml there.")}
    return [Problem(f"inventory {name}", *defect) for name, defect in found.items()]


def unread(hostvars: Mapping[str, Any]) -> list[Problem]:
    """Return what Ansible has passed over, though it has hosts from elsewhere.

    In a directory other files may lie beside the inventory: there only YAML that is broken counts.
    """
    sources, read = inventory_sources(hostvars)
    problems = []
    for source in sources:
        name = source if "," in source else unfrackpath(source, follow=False)
        if not any(f"{file}/".startswith(f"{name}/") for file in read):
            problems += without_hosts(name)
        elif name not in read:
            passed_over = [file for file in _files(Path(name)) if file.suffix in _YAML and str(file) not in read]
            problems += [Problem(f"inventory {file}", *bad) for file in passed_over if (bad := _defect(file))]
    return problems


def _files(path: Path) -> Iterator[Path]:
    """Of a directory those that Ansible looks at."""
    if path.is_dir():
        for name in sorted(os.listdir(path)):
            if not ignored_in_inventory(os.fsencode(name)):
                yield from _files(path / name)
    else:
        yield path


def _defect(file: Path) -> _Defect | None:
    try:
        content = file.read_bytes()
    except OSError as error:
        return _Defect(f"cannot be read: {error.strerror}.", "Make it readable for the user who runs Ansible.")
    if not content.strip():
        return _Defect("is empty.", "Add the hosts to it.")
    if content.startswith(_UTF16):
        return _Defect("is written in UTF-16, which Ansible does not read.", _SAVE)
    try:
        content.decode()
    except UnicodeDecodeError as error:
        line = content.count(b"\n", 0, error.start) + 1
        return _Defect(f"line {line} has a character that is not written in UTF-8.", _SAVE)
    return _of_yaml(file, content) if file.suffix in _YAML else _of_others(file, content)


def _of_yaml(file: Path, content: bytes) -> _Defect | None:
    try:
        yaml.compose(content, Loader=yaml.SafeLoader)
    except yaml.MarkedYAMLError as error:
        line = error.problem_mark.line + 1 if error.problem_mark else 1
        return _Defect(f"line {line} is not valid YAML: {error.problem}.", "Fix it. Indent with spaces, not tabs.")
    return None


def _of_others(file: Path, content: bytes) -> _Defect | None:
    if content.startswith(codecs.BOM_UTF8):
        return _Defect("begins with a byte order mark, which Ansible takes for a part of its first line.", _SAVE)
    try:
        is_mapping = isinstance(yaml.compose(content, Loader=yaml.SafeLoader), yaml.MappingNode)
    except yaml.YAMLError:
        return None
    if is_mapping and file.suffix:
        return _Defect("is YAML, but its extension is not one of YAML.", f"Name it {file.stem}.yml.")
    return None
