# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""A director's kernel against its keepalived.conf, and the directors' tables against each other."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import Any, Optional

from ...module_utils._ipvs.model import HOST_NETMASKS, Destination, DestinationId, Service, ServiceId, Settings
from .._keepalived.pool import service_id
from .._keepalived.table import Expected, ExpectedTable, Server
from .model import Finding, Note

Services = dict[ServiceId, Service]
# By subject, a destination's state in words; None where it has a finding already, or directors may differ.
States = dict[str, Optional[str]]
_CHECK = "See the reason on the director (journalctl -u keepalived), and try the health check on the server."
_RELOAD = "Reload keepalived; if that does not help, restart it, the backup first."
_FIX = "Fix the real servers; they return when their health checks pass."
_EVEN = "Make the track files equal on all directors: run lvs.ha_web.drain or lvs.ha_web.undrain."
_FIELDS = [name for name in (*Destination._fields, *Settings._fields) if name != "weight"]


def kernel(parameters: Sequence[Mapping[str, Any]]) -> Services:
    """Return the services that the module ipvs_info has returned."""
    found: Services = {}
    for one in parameters:
        key = service_id(one)
        settings = Settings(
            one["scheduler"],
            tuple(sorted(one.get("scheduler_flags") or ())),
            bool(one.get("one_packet")),
            int(one.get("persistence_timeout") or 0),
            str(one.get("persistence_netmask") or HOST_NETMASKS[key.family]),
            one.get("persistence_engine") or "",
        )
        found[key] = Service(
            settings,
            {
                DestinationId(server["address"], int(server["port"])): Destination(
                    **{name: server[name] for name in Destination._fields if name in server}
                )
                for server in one["destinations"]
            },
        )
    return found


class Comparison:
    """One director's table against its configuration.

    ``files`` are the contents of track files by path, ``names`` those of real servers by address.
    """

    def __init__(self, node: str, files: Mapping[str, str], names: Mapping[str, str]) -> None:
        self.found: list[Finding | Note] = []
        self.states: States = {}
        self._node = node
        self._names = names
        self._values: dict[str, int] = {}
        for path, text in files.items():
            try:
                self._values[path] = int(text)
            except ValueError:
                if text:
                    self._find(path, f"the track file holds {text!r}, which is not a number", "Write 0 to it.")

    def compare(self, expected: ExpectedTable, current: Services, others: Services) -> None:
        """Collect findings, notes and states. ``others`` are services that somebody else manages by declaration."""
        for key, service in expected.services.items():
            if key not in current:
                self._find(str(key), "not in the kernel", _RELOAD)
                continue
            self._differ(str(key), service.settings, current[key].settings)
            self._servers(key, service, current[key].destinations)
        # Whoever has written what cannot be understood may have declared it.
        for key in () if expected.unreadable else current:
            if key not in expected.services and key not in others:
                self._find(str(key), "in the kernel, but not declared", "Remove it: ipvsadm -D, or declare it.")
        for where, text in expected.unreadable:
            self.found.append(Note(self._node, where, f"not understood, and not audited: {text}"))

    def _find(self, subject: str, words: str, remedy: str) -> None:
        self.found.append(Finding(self._node, subject, words, remedy, "kernel"))

    def _subject(self, key: ServiceId, name: DestinationId) -> str:
        known = self._names.get(name.address)
        return f"{key} -> {name}{f' ({known})' if known and known != name.address else ''}"

    def _differ(self, subject: str, wanted: Any, found: Any) -> bool:
        """Find the fields that differ, but for the weight; return whether any does."""
        different = False
        for name in _FIELDS:
            right, wrong = getattr(wanted, name, None), getattr(found, name, None)
            # Local is what the kernel makes of a host itself, whatever is declared.
            if right == wrong or (name == "forwarding" and wrong == "local"):
                continue
            # Of no effect without the others.
            if name.startswith("tunnel_") and getattr(found, "forwarding", "") != "tun":
                continue
            different = True
            words = f"{name.replace('_', ' ')} {_shown(wrong)} in the kernel, {_shown(right)} declared"
            self._find(subject, words, _RELOAD)
        return different

    def _servers(self, key: ServiceId, service: Expected, found: Mapping[DestinationId, Destination]) -> None:
        sorry = service.sorry
        sorry_active = bool(sorry and sorry.name not in service.servers and _serves(found.get(sorry.name)))
        for name, server in service.servers.items():
            subject = self._subject(key, name)
            if name in found and self._differ(subject, server.value, found[name]):
                self.states[subject] = None
            else:
                self.states[subject] = self._judge(subject, server, found.get(name), service, sorry_active)
        for name, value in found.items():
            if name in service.servers or (sorry and name == sorry.name):
                continue
            words = f"in the kernel with weight {value.weight}, but not declared"
            self._find(self._subject(key, name), words, "Remove it: ipvsadm -d, or declare it.")
            self.states[self._subject(key, name)] = None
        if sorry_active and sorry:
            self._sorry(self._subject(key, sorry.name), service, found)

    def _sorry(self, subject: str, service: Expected, found: Mapping[DestinationId, Destination]) -> None:
        serving = [name for name in service.servers if _serves(found.get(name))]
        weight = sum(found[name].weight for name in serving)
        self.states[subject] = None
        if not serving:
            self._find(subject, "the sorry server answers: no real server is left", _FIX)
        elif weight >= service.quorum:
            words = f"the sorry server answers too, though {len(serving)} real servers serve"
            # keepalived 2.2.7 leaves an active sorry server behind when it is reloaded.
            self._find(subject, words, "A reload left it behind: restart keepalived, the backup first.")
        else:
            words = f"the sorry server answers: the remaining weight {weight} is below the quorum {service.quorum}"
            self._find(subject, words, _FIX)

    def _judge(
        self, subject: str, server: Server, found: Destination | None, service: Expected, sorry_active: bool
    ) -> str | None:
        declared, expected = server.value.weight, server.weight(self._values)
        if found is None:
            words = "not in the kernel: failed its health check"
            if sorry_active and service.quorum > 1:
                words += f", or the quorum {service.quorum} is not met"
            self._find(subject, words, _CHECK)
            return None
        if found.weight == expected:
            return self._as_wanted(subject, server, found.weight)
        if server.dynamic:
            self.found.append(Note(self._node, subject, f"weight {found.weight}, set by its health check"))
            return None
        if found.weight == 0 and server.inhibit:
            self._find(subject, "weight 0 in the kernel: failed its health check (inhibit_on_failure)", _CHECK)
        elif found.weight == 0:
            words = f"weight 0 in the kernel, {declared} declared (drained? no track file says so)"
            self._find(subject, words, "Run drain.yml for a persistent drain, or site.yml to restore the weight.")
        elif expected != declared:
            self._find(subject, f"weight {found.weight} in the kernel, {expected} by its track file", _RELOAD)
        else:
            self._find(subject, f"weight {found.weight} in the kernel, {declared} declared", "Run site.yml.")
        return None

    def _as_wanted(self, subject: str, server: Server, weight: int) -> str:
        if weight == server.value.weight:
            return "not drained" if weight else "weight 0"
        says = ", ".join(file.path for file in server.files if self._values.get(file.path))
        words = "drained" if not weight else f"weight {weight}, {server.value.weight} declared"
        self.found.append(Note(self._node, subject, f"{words} (by {says})"))
        return "drained" if not weight else f"weight {weight}"


def _serves(value: Destination | None) -> bool:
    return value is not None and value.weight > 0


def _shown(value: Any) -> str:
    if isinstance(value, tuple):
        return " ".join(value) or "none"
    return {True: "on", False: "off"}[value] if isinstance(value, bool) else str(value if value != "" else "none")


def unequal(states: Mapping[str, States]) -> Iterator[Finding]:
    """Yield what differs between directors although each matches its configuration. States are by director."""
    for subject in dict.fromkeys(subject for own in states.values() for subject in own):
        seen = {node: own[subject] for node, own in states.items() if subject in own}
        if None in seen.values() or len({*seen.values()}) < 2:
            continue
        words = ", ".join(f"{state} on {node}" for node, state in seen.items())
        yield Finding("directors", subject, words, _EVEN, "cluster")


def daemons(
    node: str, expected: ExpectedTable, current: Sequence[Mapping[str, Any]], master: bool | None
) -> Iterator[Finding]:
    """Yield what is wrong with the synchronisation of connections; ``master`` is None if the VRRP state is unknown."""
    wanted = expected.sync_daemon
    if wanted is None:
        for stray in current:
            words = f"a {stray['state']} is running, but not declared"
            yield Finding(node, "sync daemon", words, f"Stop it: ipvsadm --stop-daemon {stray['state']}.", "kernel")
        return
    states = {"master", "backup"}
    if wanted.router:
        states = {"master" if master else "backup"} if master is not None else {one["state"] for one in current}
    running = {one["state"]: one for one in current}
    for state in sorted({*states, *running}):
        one = running.get(state)
        if one is None:
            yield Finding(node, "sync daemon", f"the {state} is not running", _RELOAD, "kernel")
        elif state not in states:
            yield Finding(node, "sync daemon", f"a {state} is running, but should not be", _RELOAD, "kernel")
        elif (one["interface"], one["sync_id"]) != (wanted.interface, wanted.sync_id) and wanted.sync_id >= 0:
            words = (
                f"the {state} is on {one['interface']} with id {one['sync_id']},"
                f" declared are {wanted.interface} and {wanted.sync_id}"
            )
            yield Finding(node, "sync daemon", words, _RELOAD, "kernel")


def timeouts(node: str, expected: ExpectedTable, current: Mapping[str, int]) -> Iterator[Finding]:
    """Yield the time-outs that are not what the configuration says."""
    for name, seconds in expected.timeouts.items():
        found = current.get({"tcpfin": "tcp_fin"}.get(name, name))
        if found not in (None, seconds):
            words = f"{found} s in the kernel, {seconds} s declared"
            yield Finding(node, f"time-out {name}", words, _RELOAD, "kernel")
