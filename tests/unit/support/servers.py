# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Web servers that are folders, and a controller that takes the steps of their releases."""

from __future__ import annotations

from dataclasses import asdict
from pathlib import Path
from typing import Any

from ansible_collections.lvs.ha_web.plugins.module_utils._application import (
    secret,
)
from ansible_collections.lvs.ha_web.plugins.module_utils._application.model import Application, Move, ReleaseError
from ansible_collections.lvs.ha_web.plugins.module_utils._application.node import Node, undeclared
from ansible_collections.lvs.ha_web.plugins.module_utils._application.store import whole_archive
from ansible_collections.lvs.ha_web.plugins.plugin_utils._release.moves import moves
from ansible_collections.lvs.ha_web.plugins.plugin_utils._release.plan import (
    agreed,
    plan,
    with_former_maintenance,
)
from ansible_collections.lvs.ha_web.plugins.plugin_utils._release.rename import possible_rename
from ansible_collections.lvs.ha_web.plugins.plugin_utils._release.secret import with_secret


class Servers:
    """Each has a letter for its name."""

    def __init__(self, folder: Path) -> None:
        self.folder, self.source, self.name = folder, folder / "shop", "shop"
        self.copy: bool | None = None
        self.policy = "keep"
        self.source.mkdir()
        self.keys: dict[str, Any] = {"user": folder.owner(), "group": folder.group(), "hold": ["/"], "warm": ["/page"]}

    def application(self, host: str) -> Application:
        home, gate = f"{self.folder}/{host}/{self.name}", f"{self.folder}/{host}.gate"
        return Application(self.name, home, gate, str(self.source), **self.keys)

    def home(self, host: str = "a") -> Path:
        return Path(self.application(host).home)

    def share(self, name: str) -> str:
        (self.folder / "shares" / name).mkdir(parents=True, exist_ok=True)
        return str(self.folder / "shares" / name)

    def moves(self, host: str, wanted: str) -> list[Move]:
        seen = {name: [node.in_service()] for name, node in undeclared(f"{self.folder}/{host}", [self.name])}
        seen[self.name] = [self.node(host).look()]
        rename = possible_rename([self.name], {name: {host: said[0]} for name, said in seen.items()})
        found = moves([self.application(host)], seen, rename)[self.name]
        return [] if self.copy is False else list(agreed(found, wanted, self.copy, []))

    def node(self, host: str) -> Node:
        return Node(self.application(host))

    def seen(self, hosts: str = "ab") -> dict[str, Any]:
        return {host: self.node(host).look() for host in hosts}

    def plan(self, wanted: str, page: str = "", hosts: str = "ab") -> dict[str, Any]:
        if page:
            (self.source / "page").write_text(page)
        wanted, _colon, named = wanted.partition(":")
        made = plan(
            self.application("a"), wanted, self.seen(hosts), hosts, self.folder, named=named, policy=self.policy
        )
        seen = {name: {"a": node.in_service()} for name, node in undeclared(f"{self.folder}/a", [self.name])}
        seen[self.name] = self.seen(hosts)
        made = with_former_maintenance(made, seen, possible_rename([self.name], seen), hosts)
        return asdict(with_secret(made, self.application("a"), seen, []))

    def deploy(self, wanted: str, page: str = "", hosts: str = "ab") -> dict[str, Any]:
        made = self.begin(wanted, page, hosts)
        self.close(hosts if wanted == "same" else "")
        return made

    def close(self, hosts: str = "ab") -> None:
        for host in hosts:
            self.node(host).close()
            for _name, node in undeclared(f"{self.folder}/{host}", [self.name]):
                node.retire()

    def begin(self, wanted: str, page: str = "", hosts: str = "ab") -> dict[str, Any]:
        """All that comes before the daemons are reloaded."""
        made = self.plan(wanted, page, hosts)
        for host, found in {host: self.moves(host, wanted) for host in hosts}.items():
            self.node(host).folders.begin(found)
        for host in hosts:
            self.node(host).folders.copy()
        archive = (
            whole_archive(self.application(made["holder"]), made["release"]) if made["holder"] else made["archive"]
        )
        nodes = list(map(self.node, made["switching"]))
        told = made["secret_holder"] and (secret.tell(str(self.home(made["secret_holder"]))) or secret.generate())
        try:
            for host in [one for one in made["working"] if one not in made["switching"]][:1]:
                self.node(host).try_changes(made, told)
            for host in made["working"]:
                self.node(host).prepare(made, archive if host in made["lacking"] else "", host == "a", told)
            for node in nodes:
                node.warm(made)
            for node in nodes:
                node.hold(made)
            if made["command"] or made["install"]:
                nodes[0].once(made)
        except ReleaseError:
            for node in nodes:
                node.abort(made)
            raise
        for node in nodes:
            node.switch(made, 0)
            node.finish(made, 0)
        return made

    def read(self, path: str = "page", hosts: str = "ab") -> str:
        return "".join((self.home(host) / "current" / path).read_text() for host in hosts)
