# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Turns what was read on the nodes of a cluster into findings."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from datetime import datetime, timezone
from typing import Any

from ...module_utils._acme_paths import CERTIFICATES
from ...module_utils._track_paths import CONFIGURATION
from .. import _certificates
from .._keepalived import table as _keepalived_table
from .._topology.tiers import TIERS
from . import node as nodes
from . import table
from .model import Finding, Note
from .routers import Holding, muted, on_others

# Of the JSON.
SCHEMA = 1


@dataclass(frozen=True)
class Reading:
    """What was read of one node.

    roles has each role's audit result, broken the error of each role that failed; the rest are what modules
    returned, empty where they did not run; deaf says why listening for VRRP failed; release is the distribution's.
    """

    unreachable: str = ""
    release: str = ""
    roles: Mapping[str, Mapping[str, Any]] = field(default_factory=dict)
    broken: Mapping[str, str] = field(default_factory=dict)
    read: Mapping[str, Any] = field(default_factory=dict)
    table: Mapping[str, Any] = field(default_factory=dict)
    heard: Sequence[Mapping[str, Any]] = ()
    deaf: str = ""


@dataclass(frozen=True)
class Limits:
    """Days that a certificate must last, and seconds that clocks may differ."""

    certificate_days: float = 14
    clock_offset: float = 1.0


def audit(
    topology: Mapping[str, Any],
    readings: Mapping[str, Reading],
    tiers: Mapping[str, str],
    limits: Limits,
    now: datetime | None = None,
) -> dict[str, Any]:
    """Return the audit as plain data. ``readings`` and ``tiers`` are by node; ``now`` is the controller's time."""
    return _Audit(topology, readings, tiers, limits, now or datetime.now(timezone.utc)).result()


class _Audit:
    def __init__(
        self,
        topology: Mapping[str, Any],
        readings: Mapping[str, Reading],
        tiers: Mapping[str, str],
        limits: Limits,
        now: datetime,
    ) -> None:
        self._topology = topology
        self._readings = readings
        self._tiers = tiers
        self._limits = limits
        self._now = now
        self._found: list[Finding | Note] = []
        self._said = {name: nodes.merged(one.roles) for name, one in readings.items()}
        self._described: dict[str, dict[str, Any]] = {name: {} for name in readings}
        self._directors = [one["name"] for one in topology["directors"]]
        self._good = {name: one.read for name, one in readings.items() if "files" in one.read}

    def result(self) -> dict[str, Any]:
        for name, reading in self._readings.items():
            self._node(name, reading)
        routers = self._routers()
        self._tables(routers)
        self._found += nodes.tiers(
            (name, self._tiers[name], self._readings[name].release, self._described[name]["versions"])
            for name in self._good
        )
        place = {name: number for number, name in enumerate([*self._readings, *TIERS])}
        self._found.sort(key=lambda one: (place.get(one.node, len(place)), one.subject))
        for name in self._readings:
            self._describe(name, routers)
        return {
            "schema": SCHEMA,
            "time": self._now.isoformat(timespec="seconds"),
            "findings": [one._asdict() for one in self._found if isinstance(one, Finding)],
            "information": [one._asdict() for one in self._found if isinstance(one, Note)],
            "nodes": self._described,
        }

    def _node(self, name: str, reading: Reading) -> None:
        if name not in self._good:
            words = reading.unreachable or str(reading.read.get("msg") or "nothing could be read")
            remedy = "Make the host reachable: ansible -m ansible.builtin.ping must succeed."
            if re.search("temporary directory|No space left|Read-only file system", words):
                remedy += " If its disk is full or read-only, add -e ansible_pipelining=true."
            self._found.append(Finding(name, "node", f"cannot be audited: {words.strip()}", remedy))
            return
        for role, error in reading.broken.items():
            # Without Ansible's account of where a filter has refused.
            words = re.sub(r"^.*filter plugin '\S+' failed: ", "", error)
            remedy = "Run site.yml with --check to see the same error."
            self._found.append(Finding(name, f"role {role}", f"nothing to compare with: {words}", remedy, "rendered"))
        if reading.deaf:
            words = f"cannot listen for adverts: {reading.deaf}"
            self._found.append(Finding(name, "VRRP", words, "Check the virtual router's interfaces.", "cluster"))
        said, read = self._said[name], reading.read
        self._found += nodes.findings(name, said, read)
        self._found += nodes.clock(name, read.get("clock"), read["ntp_synchronised"], self._limits.clock_offset)
        self._described[name]["versions"] = nodes.versions(said, read)
        self._described[name]["certificates"] = list(self._certificates(name, read["certificates"]))

    def _certificates(self, name: str, found: Sequence[Mapping[str, str]]) -> Iterator[dict[str, Any]]:
        for one in found:
            left, names = _certificates.lasts(one["pem"], self._now)
            if left is None:
                words, remedy = "is not a readable certificate", "Check the file, and run site.yml."
                self._found.append(Finding(name, one["path"], words, remedy, "services"))
                continue
            # The role acme judges its own, by their lifetimes. Its stand-ins have no names.
            by_acme = one["path"].startswith(f"{CERTIFICATES}/")
            if names or not by_acme:
                yield {"path": one["path"], "names": names, "days_left": round(left, 1)}
            if left < self._limits.certificate_days and not by_acme:
                words = f"certificate for {' '.join(names) or 'no name'}: {nodes.days(left)}"
                self._found.append(Finding(name, one["path"], words, "Renew it, and run site.yml.", "services"))

    def _routers(self) -> list[Holding]:
        addresses = {name: read["addresses"] for name, read in self._good.items()}
        standby = [
            name
            for name in self._directors
            if name in self._good and _number(self._good[name]["values"].get(self._topology.get("standby_file", "")))
        ]
        result = []
        for router in self._topology["virtual_routers"]:
            members = router["members"]
            heard = {
                name: self._readings[name].heard
                for name in members
                if name in self._good and not self._readings[name].deaf
            }
            unread = [name for name in members if name in self._readings and name not in self._good]
            holding = Holding(router, addresses, heard, unread, () if router["own_hosts"] else standby)
            self._found += muted(router, {name: read["values"] for name, read in self._good.items()})
            self._found += holding.findings()
            self._found += on_others(router, addresses)
            result.append(holding)
        return result

    def _tables(self, routers: Sequence[Holding]) -> None:
        states = {}
        names = {
            server["address"]: server["name"]
            for service in self._topology["virtual_services"]
            for server in [*service["real_servers"], service["sorry_server"]]
            if server
        }
        for name in self._directors:
            if name not in self._good:
                continue
            reading = self._readings[name]
            if "services" not in reading.table:
                words = f"cannot be read: {reading.table.get('msg', 'not asked for')}"
                self._found.append(Finding(name, "IPVS", words, "Run site.yml.", "kernel"))
                continue
            content = next((one.get("content") for one in reading.read["files"] if one["path"] == CONFIGURATION), None)
            if content is None:
                continue
            current = table.kernel(reading.table["services"])
            # Where systemd gave no answer, that is told of the unit, and the table is what counts.
            if reading.read["units"].get("keepalived", {}).get("ActiveState", "active") not in ("active", "reloading"):
                if current:
                    words = f"{len(current)} services are in the kernel, but keepalived is not running"
                    self._found.append(Finding(name, "IPVS", words, "Start keepalived.", "kernel"))
                continue
            expected = _keepalived_table.read(content)
            others = table.kernel(self._said[name].get("static", ()))
            compared = table.Comparison(name, reading.read["values"], names)
            compared.compare(expected, current, others)
            self._found += compared.found
            states[name] = compared.states
            if not others:
                daemon = expected.sync_daemon
                holding = next((one for one in routers if daemon and one.router["name"] == daemon.router), None)
                master = holding.holds(name) if holding and len(holding.holders) == 1 else None
                self._found += table.daemons(name, expected, reading.table["sync_daemons"], master)
                self._found += table.timeouts(name, expected, reading.table["timeouts"])
        self._found += table.unequal(states)

    def _describe(self, name: str, routers: Sequence[Holding]) -> None:
        own = [one for one in self._found if isinstance(one, Finding) and one.node == name]
        described = self._described[name]
        described["tier"] = self._tiers[name]
        described["reachable"] = name in self._good
        if not described["reachable"]:
            return
        described["differences"] = {
            aspect: sum(one.aspect == aspect for one in own) for aspect in ("rendered", "kernel", "services")
        }
        described["clock"] = self._good[name].get("clock")
        described["ntp_synchronised"] = self._good[name]["ntp_synchronised"]
        joined = [one for one in routers if name in one.router["members"]]
        if joined:
            described["routers"] = {one.router["name"]: "MASTER" if one.holds(name) else "BACKUP" for one in joined}
            vips = {vip.partition("/")[0] for one in routers for vip in one.router["vips"]}
            described["holds"] = [
                one["address"]
                for one in self._good[name]["addresses"]
                if one["interface"] != "lo" and one["address"] in vips
            ]


def _number(text: str | None) -> int:
    with suppress(TypeError, ValueError):
        return int(text)  # type: ignore[arg-type]
    return 0
