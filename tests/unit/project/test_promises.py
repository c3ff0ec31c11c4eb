# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What released filters and modules document, unless they are internal, is still there; what was secret stays so."""

from __future__ import annotations

import ast
import re
import tarfile
from collections.abc import Iterator
from functools import cache
from itertools import chain
from pathlib import Path, PurePosixPath
from typing import Any

import pytest
import yaml
from ansible_collections.lvs.ha_web.plugins.filter.deprecated import apache_configuration
from lab.settings import REPO

ARCHIVES = sorted((REPO / "tests/releases").glob("*.tar.gz"))
PLUGIN = re.compile(r"plugins/(filter|modules|doc_fragments)/\w+\.(py|yml)")
Plugins = dict[str, dict[str, Any]]


def pages(files: dict[str, bytes]) -> Plugins:
    """By kind/name, the documentation's parts; a fragment's are its attributes."""
    found, loader = {}, getattr(yaml, "CSafeLoader", yaml.SafeLoader)
    for name, content in files.items():
        path = PurePosixPath(name)
        if path.suffix == ".yml":
            parts = yaml.load(content, loader)
        else:
            texts = re.findall(r'(?ms)^ *(?!EXAMPLES)([A-Z_]+) = (r?""".*?""")', content.decode())
            wanted = [one for one in texts if one[0] in ("DOCUMENTATION", "RETURN") or "fragments" in name]
            parts = {part: yaml.load(ast.literal_eval(text), loader) for part, text in wanted}
        found.setdefault(f"{path.parent.name}/{path.stem}", {}).update(parts)
    return found


@cache
def released(archive: Path) -> Plugins:
    with tarfile.open(archive) as tar:
        return pages({one.name: tar.extractfile(one).read() for one in tar if PLUGIN.fullmatch(one.name)})


def today() -> Plugins:
    files = {str(file.relative_to(REPO)): file for file in REPO.glob("plugins/*/*")}
    return pages({name: file.read_bytes() for name, file in files.items() if PLUGIN.fullmatch(name)})


def keys(described: dict[str, Any] | None, above: str) -> Iterator[str]:
    """The paths of all keys; of results also the words that their descriptions mark up."""
    for name, about in (described or {}).items():
        # No task could give them.
        if str(about.get("description")).startswith("For the action plugin alone"):
            continue
        yield f"{above}.{name}"
        yield from keys(about.get("contains") or about.get("suboptions"), f"{above}.{name}")
        if above.startswith("result"):
            for word in re.findall(r"\b(?:C\(|RV\(ignore:)(\w+)\)", str(about.get("description"))):
                yield f"{above}.{name}.{word}"


def promised(plugins: Plugins, name: str) -> set[str]:
    page = plugins[name]["DOCUMENTATION"]
    found = {*keys(page.get("options"), "option"), *keys(plugins[name].get("RETURN"), "result")}
    for fragment in page.get("extends_documentation_fragment", ()):
        if fragment.startswith("lvs.ha_web."):
            file, _dot, part = fragment.removeprefix("lvs.ha_web.").partition(".")
            found |= {*keys(plugins[f"doc_fragments/{file}"][part.upper() or "DOCUMENTATION"].get("options"), "option")}
    return found


@pytest.mark.parametrize("archive", ARCHIVES, ids=lambda archive: archive.name)
def test_options_and_results_are_still_documented(archive: Path) -> None:
    then, now = released(archive), today()
    public = [
        name
        for name, parts in then.items()
        if "module" in parts.get("DOCUMENTATION", ()) or "name" in parts.get("DOCUMENTATION", ())
        if "internal" not in str(parts["DOCUMENTATION"]["description"]).lower()
    ]
    assert len(public) > 30
    assert not set(public) - set(now)
    assert not {f"{name}: {key}" for name in public for key in promised(then, name) - promised(now, name)}


@pytest.mark.parametrize("archive", ARCHIVES, ids=lambda archive: archive.name)
def test_apache_configuration_returns_what_was_documented(archive: Path) -> None:
    result = apache_configuration({"virtual_hosts": [{"name": "site"}]})
    documented = promised(released(archive), "filter/apache_configuration")
    words = {key.rpartition(".")[2] for key in documented if key.startswith("result._value.")}
    assert "php_socket" in words
    assert words <= {*result, *result["virtual_hosts"][0]}


def hidden_files(variables: bytes) -> dict[str, bool]:
    """By the path that a role's step writes, whether its diff is hidden."""
    listed = next((one for name, one in yaml.safe_load(variables).items() if name.endswith("_steps")), [])
    steps = chain.from_iterable(listed.values()) if isinstance(listed, dict) else listed
    return {
        step[kind]["dest"]: bool(step.get("secret")) or step.get("diff", True) is not True
        for step in steps
        for kind in ("template", "copy")
        if kind in step and "dest" in step[kind]
    }


def test_an_upgrade_shows_no_file_that_the_last_release_hid() -> None:
    hid, shown = set(), set()
    with tarfile.open(ARCHIVES[-1]) as tar:
        for one in tar:
            if re.fullmatch(r"roles/\w+/vars/main.yml", one.name):
                then, now = hidden_files(tar.extractfile(one).read()), hidden_files((REPO / one.name).read_bytes())
                hid |= {(one.name, path) for path, hidden in then.items() if hidden}
                shown |= {(one.name, path) for path, hidden in now.items() if not hidden}
    assert len(hid) > 10
    assert not hid & shown
