# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What people write where hosts are asked for: names, groups and addresses, in a list or with commas between them."""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping, Sequence
from functools import cached_property
from typing import Any

from ..._fields import ip, with_port


class Hosts:
    """The hosts of an inventory; ``address`` tells that of one."""

    def __init__(self, groups: Mapping[str, Sequence[str]], address: Callable[[str], str]) -> None:
        self._groups = groups
        self.web = list(groups.get("web", ()))
        self._known = set(groups.get("all", ()))
        self._address = address

    def __contains__(self, name: str) -> bool:
        return name in self._known

    def listed(self, value: Any) -> Any:
        """Return a list, with its hosts in place of a group; what is neither list nor string stays as it is."""
        if isinstance(value, str):
            value = re.split(r"\s*,\s*|\s+(?![0-9]+\s*(?:,|$))", value.strip())
        if not isinstance(value, list):
            return value
        found: list[Any] = []
        for one in value:
            is_group = isinstance(one, str) and self._is_group(one)
            found += self._groups[one] if is_group else self.listed(one) if isinstance(one, list) else [one]
        return found

    def servers(self, written: Any) -> list[Any]:
        """Return the keys of a server, or of each host where it is a group."""
        values = self.server(written)
        name = values.get("name") if isinstance(values, dict) and "address" not in values else None
        if isinstance(name, str) and self._is_group(name):
            return [{**values, "name": host} for host in self._groups[name]]
        return [values]

    def server(self, written: Any) -> Any:
        """Return the keys of a server. A host or an address may stand for its name, each perhaps with a port."""
        values = {"name": written} if isinstance(written, str) else written
        if not isinstance(values, dict):
            return values
        key = "address" if "address" in values else "name"
        word = values.get(key)
        if not isinstance(word, str) or word in self._known:
            return values
        rest = {other: value for other, value in values.items() if other != key}
        if "port" not in rest:
            word, rest["port"] = with_port(word)
        if key == "name" and (address := ip(word)):
            name = self._names.get(address)
            return {**rest, "name": name} if name else {**rest, "address": address}
        return {**rest, key: word}

    def _is_group(self, word: str) -> bool:
        return word not in self._known and word in self._groups

    @cached_property
    def _names(self) -> Mapping[str, str]:
        return {address: name for name in self._groups.get("all", ()) if (address := self._address(name))}
