# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What a rehearsal of a failover breaks, where and with what promise, or why it must not."""

from __future__ import annotations

import ipaddress
import json
import math
from collections.abc import Iterator, Mapping, Sequence
from typing import Any, NamedTuple

from ...module_utils._ipvs.model import endpoint
from ...module_utils._overlay.layout import TUNNEL
from .._arguments import declared
from .._topology.tiers import TIERS

_ARGUMENTS = {name.removeprefix("rehearse_"): one for name, one in declared.options("rehearse_failover").items()}
KILLS = _ARGUMENTS["kill"]["choices"]
_BETWEEN = {name: (one["min"], one["max"]) for name, one in _ARGUMENTS.items() if "max" in one}
NUMBERS = tuple(_BETWEEN)
# What a bound is.
_VRRP = (
    "what VRRP promises by the cluster's configuration: the adverts that must be missed, and the next director's skew"
)
_CHECKS = "the time in which the health checks find a silent server"
_UNNOTICED = "nothing, since no request needs this host"
_DATABASE = (5.0, "the time in which the database goes on without a silent member")
_FLOATING = (20.0, "10 s for the cluster, and 10 s for the provider to move the floating address")
_QUARANTINE = (15.0, "the time in which a sick host is taken out")
_QUARANTINE_AND_FLOATING = (
    25.0,
    "15 s to take a sick host out, and 10 s for the provider to move the floating address",
)
_LOSS_PERCENT = 30
_OF_DATA = {
    "database": _DATABASE,
    "arbitrator": _DATABASE,
    "replicated_storage": (10.0, "the time in which replicated storage goes on without a silent host"),
}


class State(NamedTuple):
    """A director, as far as a rehearsal must leave it as it was."""

    active: bool
    vips: list[str]
    rules: list[str]


class Reading(NamedTuple):
    """What a director says; the state without the VIPs that are none of the cluster's."""

    state: State
    container: str
    interfaces: dict[str, list[str]]


def read(text: str, vips: Sequence[str]) -> Reading:
    """Read what playbooks/vars/rehearse.yml has a director say; raise ValueError for anything else."""
    # Ansible takes the last line's end away, and with an empty table that of the last divider.
    active, container, addresses, rules = f"{text}\n".split("=\n")
    interfaces = {
        link["ifname"]: [_canonical(one["local"]) for one in link["addr_info"] if "local" in one]
        for link in json.loads(addresses)
        if link.get("addr_info")
    }
    # A director that is also a real server always has the VIP on its loopback.
    held = {address for name, found in interfaces.items() if name != "lo" for address in found}
    # Each host sorts by its own locale.
    state = State(
        active.strip() == "active", [vip for vip in vips if vip in held], sorted(filter(None, rules.splitlines()))
    )
    return Reading(state, container.strip(), interfaces)


def _canonical(address: str) -> str:
    return str(ipaddress.ip_address(address.partition("/")[0]))


def vips(routers: Sequence[Mapping[str, Any]]) -> list[str]:
    """All VIPs of virtual routers, without their prefixes."""
    return [_canonical(vip) for router in routers for vip in router["vips"]]


class Options(NamedTuple):
    """What the user asks for; empty is the default. Times are seconds."""

    kill: str
    director: str
    service: str
    probe: str
    path: str
    host: str
    rate: float
    timeout: float
    tolerance: float
    baseline_s: float
    settle_s: float
    down_s: float
    return_s: float
    limit: str
    node: str = ""
    older_node: str = ""


class Director(NamedTuple):
    """Of a director, or of the host to break: its own words, none where it is out of reach, and its variables."""

    name: str
    words: str | None
    preempt: bool
    power_off: str
    power_on: str


class _Planner:
    def __init__(
        self,
        topology: Mapping[str, Any],
        groups: Mapping[str, Sequence[str]],
        directors: Sequence[Director],
        options: Options,
    ) -> None:
        self.topology = topology
        self.groups = groups
        self.directors = {one.name: one for one in directors}
        self.options = options
        self.names = [director["name"] for director in topology["directors"]]
        self.routers: list[Mapping[str, Any]] = [one for one in topology["virtual_routers"] if not one["own_hosts"]]
        self.errors: list[str] = []
        self.readings: dict[str, Reading] = {}

    def error(self, text: str) -> None:
        self.errors.append(text)

    def plan(self) -> dict[str, Any]:
        self._check_options()
        probe = self._probe()
        service = self._service()
        self._read_directors()
        if self.errors or service is None:
            return {"errors": self.errors}
        router = next(one for one in self.routers if one["name"] == service["router"])
        director = self._director(_canonical(service["address"]))
        node = self.options.node or director
        if director:
            self._check_peers(director)
            self._check_power(node)
            self._check_kill(node, director)
        device = self._device(router, node) if director else ""
        if self.errors:
            return {"errors": self.errors}
        priorities: Mapping[str, int] = router["priorities"]
        peers = sorted((name for name in self.names if name != director), key=lambda name: -priorities[name])
        own = self.directors[node]
        bound_s, reason = max(self._bounds(node, director, router, service), default=(0.0, _UNNOTICED))
        # The others must go on without it, and not because it is back.
        down_s = self.options.down_s if reason == _VRRP else max(self.options.down_s, math.ceil(bound_s + 5))
        entrance = self._entrance(node) or service["address"]
        plan = {
            "errors": [],
            **{name: getattr(self.options, name) for name in ("kill", *_BETWEEN)},
            "director": director,
            "down_s": down_s,
            "node": node,
            "heir": peers[0] if node == director else "",
            "hosts": list(dict.fromkeys([*self.names, node])),
            "directors": self.names,
            "service": service["name"],
            "router": router["name"],
            "address": service["address"],
            "entrance": entrance,
            "port": service["port"],
            "path": self.options.path,
            "host": self.options.host or service["virtual_host"],
            "url": _url(entrance, service["port"], self.options.path),
            "probe": probe,
            "device": device,
            "loss_percent": _LOSS_PERCENT,
            "bound_s": bound_s,
            "bound_by": reason,
            "preempt": self._preempts(router, director),
            "power_off": own.power_off,
            "power_on": own.power_on,
            "states": {name: reading.state._asdict() for name, reading in self._of_directors().items()},
            # Those that must be where they were.
            "fixed_vips": vips([one for one in self.routers if self._preempts(one, director)]),
            "vips": vips(self.routers),
            # Whatever happens, the load ends after so long.
            "life_s": math.ceil(self.options.baseline_s + 2 * self.options.return_s + down_s + 120),
        }
        return {**plan, "warning": warning(plan)}

    def _entrance(self, node: str) -> str:
        """In an overlay: the floating address, or that of a director that stays."""
        overlay = self.topology["overlay"]
        return next((str(x) for x in overlay["entrances"] if x != overlay["hosts"][node]["public_address"]), "")

    def _of_directors(self) -> dict[str, Reading]:
        return {name: reading for name, reading in self.readings.items() if name in self.names}

    def _bounds(
        self, node: str, director: str, router: Mapping[str, Any], service: Mapping[str, Any]
    ) -> Iterator[tuple[float, str]]:
        """Yield for each part of the host how long clients may notice its loss, and why."""
        if node == director:
            yield router["failover_s"], _VRRP
        if self.options.kill == "keepalived":
            return
        if node == director and self.topology["overlay"]["floating_address"]:
            yield _QUARANTINE_AND_FLOATING if self.options.kill == "loss" else _FLOATING
        if self.options.kill == "loss":
            yield _QUARANTINE
        # A director that serves has a heartbeat, which is as fast as VRRP.
        if node != director and node in (server["name"] for server in service["real_servers"]):
            yield service["ejection_s"], _CHECKS
        tiers = self.topology["nodes"][node]["tiers"]
        yield from (bound for tier, bound in _OF_DATA.items() if tier in tiers)

    def _check_node(self, node: str) -> None:
        known = [name for name, one in self.topology["nodes"].items() if one["tiers"]]
        if node not in known:
            self.error(f"node is {node}. The hosts of the cluster are {', '.join(known)}.")
        elif self.options.older_node not in ("", node):
            self.error("node and rehearse_node name different hosts. Leave one out.")
        elif self.options.director not in ("", node):
            self.error("node and rehearse_director name different hosts. Leave one out.")
        elif node in self.topology["single_points"]:
            self.error(f"{self.topology['single_points'][node]} Its loss would be an outage, and no failover.")

    def _check_kill(self, node: str, director: str) -> None:
        if self.options.kill == "keepalived" and node != director:
            self.error(f"{node} does not hold the VIP, so nobody would miss its keepalived. Kill interface or host.")
        if self.options.kill == "loss" and node not in self.topology["quarantine"]:
            self.error(
                f"Nothing would take {node} out for a lossy link: see docs/sick-hosts.md. Kill interface or host."
            )

    def _preempts(self, router: Mapping[str, Any], director: str) -> bool:
        return self.directors[director].preempt if router["preempt"] is None else bool(router["preempt"])

    def _check_options(self) -> None:
        if self.options.kill not in KILLS:
            self.error(f"rehearse_kill is {self.options.kill!r}. It must be {', '.join(KILLS[:-1])} or {KILLS[-1]}.")
        for name, (least, most) in _BETWEEN.items():
            value = getattr(self.options, name)
            if not least <= value <= most:
                self.error(f"rehearse_{name} is {value:g}. It must be from {least:g} to {most:g}.")
        if not self.options.path.startswith("/") or not f"{self.options.path}{self.options.host}".isprintable():
            self.error(f"rehearse_path is {self.options.path!r}. It must begin with a slash.")
        if self.options.limit:
            self.error("--limit leaves hosts out that a rehearsal needs. Run it without.")
        if self.options.node:
            self._check_node(self.options.node)
        elif len(self.names) < 2:
            self.error(f"{', '.join(self.names)} is the only director: no other could take the VIP over.")
        if self.options.director and self.options.director not in self.names:
            self.error(f"rehearse_director is {self.options.director}. The directors are {', '.join(self.names)}.")

    def _probe(self) -> str:
        outside = self.groups.get("outside", ())
        probe = self.options.probe or (outside[0] if outside else "")
        member = next((one.name for one in TIERS.values() if one.roles and probe in self.groups.get(one.name, ())), "")
        if not probe:
            self.error(
                "There is no probe host. Put one that is not part of the cluster into the group outside,"
                " or name it with rehearse_probe."
            )
        elif probe not in self.groups.get("all", ()):
            self.error(f"rehearse_probe is {probe}, which the inventory does not have.")
        elif member:
            self.error(
                f"{probe} is the probe host, and is in the group {member}. It must be outside the cluster,"
                " as clients do."
            )
        return probe

    def _service(self) -> Mapping[str, Any] | None:
        services: list[Mapping[str, Any]] = self.topology["virtual_services"]
        if not services:
            self.error("A rehearsal probes a virtual service, and there is none. lvs.ha_web.switchover moves the VIPs.")
            return None
        askable = [one for one in services if one["protocol"] == "tcp" and one["port"] and _is_address(one["address"])]
        named = [one for one in askable if one["name"] == self.options.service]
        by_check = [one for one in askable if one["check"] and one["check"]["type"] == "http"]
        found = (named if self.options.service else by_check or [one for one in askable if one["port"] == 80])[:1]
        if found:
            return found[0]
        names = ", ".join(dict.fromkeys(one["name"] for one in askable)) or "none"
        self.error(
            f"rehearse_service is {self.options.service!r}, which cannot be probed over HTTP. These can: {names}."
            if self.options.service
            else f"No service looks like plain HTTP. Name one with rehearse_service: {names}."
        )
        return None

    def _read_directors(self) -> None:
        for name, director in self.directors.items():
            words = director.words
            if words is None:
                self.error(
                    f"{name} is unreachable. All directors must be healthy before one is broken."
                    if name in self.names
                    else f"{name} is unreachable. Bring it back first."
                )
                continue
            try:
                self.readings[name] = read(words, vips(self.routers))
            except (KeyError, ValueError) as error:
                self.error(f"{name} does not report its state ({error}). Is it deployed?")

    def _director(self, vip: str) -> str:
        """The holder of the VIP; empty with an error where it is not to be broken."""
        holders = [name for name, reading in self._of_directors().items() if vip in reading.state.vips]
        if len(holders) != 1:
            self.error(f"{vip} is held by {' and '.join(holders) or 'no director'}. Exactly one must hold it.")
        elif self.options.director not in ("", holders[0]):
            self.error(
                f"{self.options.director} does not hold {vip}, {holders[0]} does. Nobody would notice the loss of a"
                f" backup, so that it would prove nothing. Move the VIP first, or leave rehearse_director out."
                " node takes any host."
            )
        return holders[0] if len(holders) == 1 else ""

    def _check_peers(self, director: str) -> None:
        own = self.readings[director].state
        for name, reading in self._of_directors().items():
            if not reading.state.active:
                self.error(f"keepalived of {name} is not active. All directors must be healthy before one is broken.")
            elif not reading.state.rules:
                self.error(f"{name} has an empty IPVS table.")
            elif reading.state.rules != own.rules:
                other = sorted(set(reading.state.rules) ^ set(own.rules))
                shown = "; ".join(other[:3]) + (f" and {len(other) - 3} more" if len(other) > 3 else "")
                self.error(f"The IPVS tables of {director} and {name} differ: {shown}.")

    def _check_power(self, node: str) -> None:
        own, container = self.directors[node], self.readings[node].container
        if self.options.kill != "host":
            return
        if bool(own.power_off) != bool(own.power_on):
            self.error("rehearse_power_off and rehearse_power_on go together: one of them is not given.")
        elif not own.power_off and container not in ("", "none"):
            self.error(
                f"{node} is a container ({container}): a crash would be its host's. Give the commands that cut its"
                " power and give it back, run on the controller, as rehearse_power_off and rehearse_power_on."
            )

    def _device(self, router: Mapping[str, Any], node: str) -> str:
        """What carries VRRP, and with it the VIP; on other hosts, their own address."""
        if self.topology["overlay"]["network"]:
            return TUNNEL
        member = router["members"].get(node) or {"address": self.topology["nodes"][node]["address"], "interface": ""}
        address = _canonical(member["address"])
        interfaces = self.readings[node].interfaces
        by_address = next((name for name, addresses in interfaces.items() if address in addresses), "")
        device: str = member["interface"] or by_address
        if self.options.kill == "interface" and device not in interfaces:
            self.error(f"{node} has no interface {device or 'with ' + address}.")
        return device


def _is_address(text: str) -> bool:
    """Of a service of many addresses it is a range, or empty."""
    return bool(text) and "-" not in text


def _url(address: str, port: int, path: str) -> str:
    return f"http://{endpoint(address, port).removesuffix(':80')}{path}"


def warning(plan: Mapping[str, Any]) -> str:
    """What somebody must read before it happens."""
    node, heir, address = plan["node"], plan["heir"], plan["address"]
    then = f"{heir} must take {address} over" if heir else "the other hosts must go on without it"
    return "\n".join(
        [
            f"This breaks {node} on purpose, which holds {address}." if heir else f"This breaks {node} on purpose.",
            f"  broken    {what(plan)}",
            f"  then      {then}; for up to {plan['bound_s']:.2f} s requests may fail",
            f"  restored  {_restored(plan)}",
            f"  measured  by {plan['probe']}, {plan['rate']:g} requests a second to {plan['url']}",
        ]
    )


def what(plan: Mapping[str, Any]) -> str:
    """What is broken, in a few words."""
    node = plan["node"]
    if plan["kill"] == "keepalived":
        return f"all processes of keepalived on {node} are killed (SIGKILL)"
    if plan["kill"] == "interface":
        return f"interface {plan['device']} of {node} is taken down, and whatever else uses it with it"
    if plan["kill"] == "loss":
        return f"{node} loses {_LOSS_PERCENT}% of the packets that the other hosts send to it"
    if plan["power_off"]:
        return f"{node} loses its power: {plan['power_off']}"
    return f"{node} crashes and boots, and writes nothing to disk before: echo b > /proc/sysrq-trigger"


def _restored(plan: Mapping[str, Any]) -> str:
    if plan["kill"] == "keepalived":
        return "systemd starts it again at once, or else this playbook does"
    if plan["kill"] == "interface":
        return f"{plan['node']} itself takes it up again after {plan['down_s']:g} s, or this playbook before"
    if plan["kill"] == "loss":
        return f"{plan['node']} itself ends that after {plan['down_s']:g} s, and returns after its probation"
    if plan["power_off"]:
        return f"this playbook gives it back: {plan['power_on']}"
    return f"it boots by itself; this playbook waits {plan['return_s']:g} s"


def plan(
    topology: Mapping[str, Any], groups: Mapping[str, Sequence[str]], directors: Sequence[Director], options: Options
) -> dict[str, Any]:
    """Return what to do, or nothing but ``errors``, one sentence or two each."""
    return _Planner(topology, groups, directors, options).plan()


def difference(text: str, plan: Mapping[str, Any], name: str) -> str:
    """Say how a director is not as it was before the rehearsal; empty when it is."""
    try:
        now = read(text, plan["vips"]).state
    except (KeyError, ValueError):
        return f"{name} does not report its state"
    before, fixed = State(**plan["states"][name]), set(plan["fixed_vips"])
    found = [] if now.active else [f"keepalived of {name} is not active"]
    found += [f"{name} does not hold {vip}" for vip in sorted(fixed & (set(before.vips) - set(now.vips)))]
    found += [f"{name} holds {vip}" for vip in sorted(fixed & (set(now.vips) - set(before.vips)))]
    if before.rules != now.rules:
        found.append(f"the IPVS table of {name} has changed: {'; '.join(sorted(set(before.rules) ^ set(now.rules)))}")
    return "; ".join(found)
