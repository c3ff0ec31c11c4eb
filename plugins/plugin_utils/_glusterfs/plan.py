# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""From what the three hosts have to the commands that make the declared pool of it, or to why none may run."""

from __future__ import annotations

import posixpath
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import Any

from ...module_utils._glusterfs.layout import COPIES, PREFIX, volume_of
from ...module_utils._glusterfs.membership import peer_id
from ...module_utils._problems import Problem, report
from .._topology.declared.fields import names

# The result of the module glusterfs_info.
State = Mapping[str, Any]
Command = list[str]

_CLIENTS = "auth.allow"
_MANUAL = "docs/storage.md"


def options(reserve: int, clients: Iterable[str], copies: int = COPIES) -> dict[str, str]:
    wanted = {
        _CLIENTS: ",".join(sorted(clients)),
        # Clients go on without a silent host after 5 s. A kernel answers however busy its host is; a brick gets longer.
        "client.tcp-user-timeout": "5",
        "client.keepalive-time": "2",
        "client.keepalive-interval": "1",
        "client.keepalive-count": "3",
        "network.ping-timeout": "10",
        # An interrupted wait for a lock blocks a thread, and the mount hangs if none is left. 32 is the maximum.
        "client.event-threads": "32",
        # Bricks free a silent client's locks after 7 s.
        "server.tcp-user-timeout": "7",
        "server.keepalive-time": "2",
        "server.keepalive-interval": "1",
        "server.keepalive-count": "5",
        # Each of these lets a program read old data under its lock, or keeps what it wrote beyond the lock.
        "performance.quick-read": "off",
        "performance.stat-prefetch": "off",
        "performance.open-behind": "off",
        "performance.write-behind": "off",
        # Or a writer waits for a second whenever another host has the file open.
        "cluster.eager-lock": "off",
        "cluster.heal-timeout": "10",
        "storage.reserve": str(reserve),
    }
    return {key: value for key, value in wanted.items() if copies > 1 or not key.startswith("cluster.")}


class Plan:
    """``hosts`` has the addresses by name, ``states`` has the hosts that have answered."""

    def __init__(
        self, hosts: Mapping[str, str], shares: Sequence[Mapping[str, Any]], reserve: int, states: Mapping[str, State]
    ) -> None:
        self._hosts, self._states, self._reserve = hosts, states, reserve
        self._shares = {volume_of(one["share"]): one for one in shares}
        self._absent = [host for host in hosts if host not in states]
        self._source = self._best_informed()
        self._volumes: Mapping[str, Any] = states[self._source]["volumes"] if self._source else {}
        self._peers: Sequence[str] = states[self._source]["peers"] if self._source else ()
        self._leader = self._source or next(iter(states))
        self._newcomers = [host for host in states if not self._is_informed(host)]

    def result(self) -> dict[str, Any]:
        if problems := self._problems():
            return {"errors": report(problems, "replicated storage", "it was not changed")}
        clients = (one for name in self._names() for one in self._clients(name, keep=True))
        return {
            "errors": "",
            "leader": self._leader,
            "source": self._source,
            "newcomers": self._newcomers,
            "addresses": sorted({*self._hosts.values(), *self._peers}),
            "allowed": sorted({*self._hosts.values(), *self._peers, *clients}),
            "absent": self._absent,
            "new": [one["share"] for name, one in self._shares.items() if name not in self._volumes],
            "new_pool": not self._volumes,
            "replaced": [old for name in self._volumes for old, _new in self._replacements(name)],
            "restored": {host: self._restored(host) for host in self._states},
            "growing": self._growing(),
            "peer_ids": [peer_id(one) for one in self._hosts.values()],
            "probing": self._probing(),
            "replacing": self._replacing(),
            "changing": self._changing(),
            "restart": not self._absent and self._needs_restart(),
            "permissions": list(self._permissions()),
            "closing": [] if self._absent else self._closing(),
            "outdated": [host for host, state in self._states.items() if state["outdated"]],
        }

    def _best_informed(self) -> str:
        """Return the host whose definitions hold: those that most have, or else the newest."""
        members = {
            host: state
            for host, state in self._states.items()
            if state["uuid"] == peer_id(self._hosts[host])
            and all(self._hosts[host] in map(_address, one["bricks"]) for one in state["volumes"].values())
        }
        votes = Counter(_versions(state) for state in members.values())

        def rank(host: str) -> tuple[int, ...]:
            versions = _versions(members[host])
            return bool(versions), votes[versions], sum(one[2] for one in versions), not members[host]["uninstalled"]

        return max(members, key=rank, default="")

    def _is_informed(self, host: str) -> bool:
        state = self._states[host]
        same = bool(self._source) and _versions(state) == _versions(self._states[self._source])
        return same and state["uuid"] == peer_id(self._hosts[host]) and not state["uninstalled"]

    def _names(self) -> list[str]:
        """Volumes of shares that are no longer declared stay, with three copies and no client."""
        return list(dict.fromkeys([*self._volumes, *self._shares]))

    def _path(self, host: str, volume: str) -> str:
        return posixpath.join(self._states[host]["root"], volume)

    def _brick(self, host: str, volume: str) -> str:
        return f"{self._hosts[host]}:{self._path(host, volume)}"

    def _without_copy(self, volume: str) -> list[str]:
        """Return the hosts that have no brick of it where they should."""
        known = self._volumes.get(volume, {"bricks": [], "id": None})
        return [
            host
            for host, state in self._states.items()
            if self._brick(host, volume) not in known["bricks"]
            or state["bricks"].get(self._path(host, volume), {}).get("id") != known["id"]
        ]

    def _restored(self, host: str) -> list[str]:
        """Return its bricks that come from a snapshot. They are set aside, and replaced."""
        paths = (self._path(host, name) for name in self._volumes)
        return [path for path in paths if self._states[host]["bricks"].get(path, {}).get("restored")]

    def _grows(self, volume: str) -> bool:
        return len(self._volumes[volume]["bricks"]) < len(self._hosts)

    def _replacements(self, volume: str) -> list[tuple[str, str]]:
        """Return old and new brick. They are the same where a disk was lost."""
        if self._grows(volume):
            return []
        bricks = self._volumes[volume]["bricks"]
        own = {_address(one): one for one in bricks}
        left = next((one for one in bricks if _address(one) not in self._hosts.values()), "")
        return [(own.get(self._hosts[host], left), self._brick(host, volume)) for host in self._without_copy(volume)]

    def _clients(self, volume: str, *, keep: bool) -> list[str]:
        """With ``keep`` also former ones, which may serve until the end of the run."""
        former = self._volumes.get(volume, {}).get("options", {}).get(_CLIENTS, "").split(",") if keep else ()
        declared = self._shares.get(volume, {}).get("clients", ())
        return sorted({*self._hosts.values(), *declared, *former} - {"", "*"})

    def _probing(self) -> list[Command]:
        seeded = self._leader in self._newcomers
        others = [address for host, address in self._hosts.items() if host != self._leader]
        return [["peer", "probe", one] for one in others if one not in self._peers and not seeded]

    def _replacing(self) -> list[Command]:
        commands = []
        for name, volume in self._volumes.items():
            if not volume["started"]:
                commands.append(["volume", "start", name, "force"])
            for old, new in self._replacements(name):
                commands.append(["volume", "reset-brick" if old == new else "replace-brick", name, old, new])
                commands[-1] += ["commit", "force"]
        return commands + [["peer", "detach", one, "force"] for one in self._peers if one not in self._hosts.values()]

    def _growing(self) -> list[list[Command]]:
        """Return the commands for each further copy. Two empty bricks at once would outvote the one with the files."""
        stages: dict[int, list[Command]] = {}
        for name in filter(self._grows, self._volumes):
            # With it, the second of two bricks never serves alone.
            wanted = options(self._reserve, self._clients(name, keep=True)) | {"cluster.quorum-type": "auto"}
            for copies, host in enumerate(self._without_copy(name), len(self._volumes[name]["bricks"]) + 1):
                add = ["volume", "add-brick", name, "replica", str(copies), self._brick(host, name), "force"]
                stages.setdefault(copies, []).extend([add, *(self._set(name, wanted) if copies < COPIES else ())])
        return [stages[copies] for copies in sorted(stages)]

    def _changing(self) -> list[Command]:
        commands = []
        for name in self._names():
            new = name not in self._volumes
            if new:
                # Forced, since bricks may lie on the root file system.
                bricks = [self._brick(host, name) for host in self._states]
                replica = ["replica", str(COPIES)] if len(self._hosts) > 1 else []
                commands.append(["volume", "create", name, *replica, *bricks, "force"])
            commands += self._set(name, options(self._reserve, self._clients(name, keep=True), len(self._hosts)))
            commands += [["volume", "start", name]] * new
        return commands

    def _needs_restart(self) -> bool:
        """At its start glusterd drops an option that GlusterFS 10 gives to new volumes, and greets its peers anew."""
        found = [one for state in self._states.values() for one in state["volumes"].values()]
        rejecting = any(state["rejected"] for state in self._states.values())
        new = not self._shares.keys() <= self._volumes.keys()
        return new or rejecting or any("nfs.disable" in one["options"] for one in found)

    def _closing(self) -> list[Command]:
        declared = {name: ",".join(self._clients(name, keep=False)) for name in self._names()}
        former = [name for name in declared if self._clients(name, keep=True) != self._clients(name, keep=False)]
        return [["volume", "set", name, _CLIENTS, declared[name]] for name in former]

    def _set(self, volume: str, wanted: Mapping[str, str]) -> list[Command]:
        found = self._volumes.get(volume, {}).get("options", {})
        words = [word for key, value in wanted.items() if found.get(key) != value for word in (key, value)]
        return [["volume", "set", volume, *words]] if words else []

    def _permissions(self) -> Iterator[dict[str, str]]:
        """Yield the volumes whose top folder has another owner or mode."""
        for name, share in self._shares.items():
            holders = [host for host in self._states if host not in self._without_copy(name)]
            found = [self._states[host]["bricks"][self._path(host, name)] for host in holders]
            if not any(
                share["owner"] in one["owner"] and share["group"] in one["group"] and share["mode"] == one["mode"]
                for one in found
            ):
                yield {"volume": name, **{key: share[key] for key in ("share", "owner", "group", "mode")}}

    def _problems(self) -> list[Problem]:
        """Each kind would be followed by those after it."""
        kinds = (
            self._foreign_pools,
            self._fewer_hosts,
            self._lost_copies,
            self._folders_in_the_way,
            self._absent_hosts,
        )
        return next((found for kind in kinds if (found := list(kind()))), [])

    def _foreign_pools(self) -> Iterator[Problem]:
        for host, state in self._states.items():
            if volumes := [name for name in state["volumes"] if not name.startswith(PREFIX)]:
                remedy = "Use other hosts, or take these out of the group and mount the volume with type: glusterfs."
                yield Problem(host, f"has the volume {names(volumes)}, which the collection has not made.", remedy)
            elif state["peers"] and not state["volumes"] and state["uuid"] not in ("", peer_id(self._hosts[host])):
                yield Problem(host, f"is in a pool with {names(state['peers'])}.", "Detach it: gluster peer detach.")

    def _fewer_hosts(self) -> Iterator[Problem]:
        if any(len(one["bricks"]) > len(self._hosts) for one in self._volumes.values()):
            remedy = "Keep three hosts in the group. To go back to one, restore a backup on it."
            yield Problem(names(self._hosts), "has one of three copies, which may lack the newest files.", remedy)

    def _lost_copies(self) -> Iterator[Problem]:
        """One copy alone may be the one that was behind."""
        for name in (one for one, volume in self._volumes.items() if len(volume["bricks"]) < COPIES):
            bricks = self._volumes[name]["bricks"]
            kept = [self._brick(host, name) for host in self._states if host not in self._without_copy(name)]
            if gone := [one for one in bricks if one not in kept]:
                remedy = "Bring back its host or disk, and check glusterfs_root. If it is gone, restore a backup."
                yield Problem(name, f"lacks the brick {names(gone)}, and has no three copies yet.", remedy)
                return
        whole = (name for name in self._volumes if not self._grows(name))
        lost = {name: hosts for name in whole if len(hosts := self._without_copy(name)) > 1}
        for name, hosts in list(lost.items())[:1]:
            yield Problem(
                names(hosts),
                f"have no copy of {name}, whose bricks are {names(self._volumes[name]['bricks'])}.",
                "Mount a disk that is missing. Change one host, or its glusterfs_root, in each run. "
                f'If two copies are gone for good, see "Getting the files out" in {_MANUAL}.',
            )

    def _folders_in_the_way(self) -> Iterator[Problem]:
        for name in self._names():
            for host in self._without_copy(name):
                path = self._path(host, name)
                empty = self._states[host]["bricks"].get(path, {"empty": True})["empty"]
                if not empty and path not in self._restored(host):
                    then = "The other hosts fill it again" if name in self._volumes else "The share then begins empty"
                    yield Problem(
                        host,
                        f"{path} has files, and is no brick of the pool.",
                        f'Move it away. {then}; see "Getting the files out" in {_MANUAL}.',
                    )

    def _absent_hosts(self) -> Iterator[Problem]:
        work = (self._newcomers, self._probing(), self._replacing(), self._changing(), *map(self._grows, self._volumes))
        if self._absent and any(work):
            yield Problem(
                names(self._absent),
                "takes no part in this run, and replicated storage changes only with all three hosts.",
                "Start it and run site without --limit, or put another host in its place in the group.",
            )


def _address(brick: str) -> str:
    return brick.partition(":")[0]


def _versions(state: State) -> tuple[tuple[str, str, int], ...]:
    return tuple((name, one["id"], one["version"]) for name, one in sorted(state["volumes"].items()))
