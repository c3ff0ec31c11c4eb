# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What modules have Ansible hide: since ansible-core 2.22 it hides these words wherever they appear in a run."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from importlib import import_module
from typing import Any

import pytest
from ansible.module_utils.basic import AnsibleModule
from lab.settings import REPO

MODULES = sorted(file.stem for file in (REPO / "plugins/modules").glob("*.py"))


class _DeclaredError(Exception):
    """What a module has declared."""


def declared(name: str, monkeypatch: pytest.MonkeyPatch) -> dict[str, Any]:
    def stop(_self: AnsibleModule, argument_spec: dict[str, Any], **_more: Any) -> None:
        raise _DeclaredError(argument_spec)

    module = import_module(f"ansible_collections.lvs.ha_web.plugins.modules.{name}")
    if not hasattr(module, "main"):  # the action plugin does all of it
        return {}
    monkeypatch.setattr(AnsibleModule, "__init__", stop)
    with pytest.raises(_DeclaredError) as said:
        module.main()
    spec: dict[str, Any] = said.value.args[0]
    return spec


def hidden(spec: Mapping[str, Any]) -> Iterator[tuple[str, Mapping[str, Any]]]:
    for name, option in spec.items():
        if option.get("no_log"):
            yield name, option
        yield from hidden(option.get("options") or {})


@pytest.mark.parametrize("name", MODULES)
def test_no_module_has_ordinary_words_hidden(name: str, monkeypatch: pytest.MonkeyPatch) -> None:
    for option, details in hidden(declared(name, monkeypatch)):
        # Of a list or a mapping every word would be: a state, an owner, a path. One of secrets holds nothing else.
        assert details.get("type", "str") == "str" or option == "secrets", option
        assert not details.get("choices") and not details.get("default"), option
