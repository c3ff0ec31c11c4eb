# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""First stage: read what the inventory declares, one field at a time, and apply the defaults.

A field that is wrong is reported and replaced by its default, so that the second stage still
finds every other mistake in the same run.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import partial
from typing import Any

from ....module_utils._problems import Problem
from ..._application import declaration as applications
from ..._application.derived import sites as with_applications
from ..._application.users import of_their_pools
from ..._fields import PORTS, Entry, Problems, address_remedy, ip, quote, whole, with_port
from ..._nginx.sites import acme_sites, tls_ports
from ..._vault import undecryptable
from ..model import LvsTimeouts, Vip, family
from ..tiers import INVENTORY_GROUPS
from .declaration import DEFAULT_MONITOR_PORT, Declaration, by_rank
from .fields import PRIORITIES, RENTED, VRIDS, names, raw_lines
from .hosts import Hosts
from .lvs_timeouts import read_lvs_timeouts
from .mail import read_mail
from .routers import (
    ROUTER_KEYS,
    DeclaredRouter,
    advert_interval,
    default_vrid,
    interface_address,
    read_gateways,
    read_hosts,
    read_router,
    read_sync_daemon,
    read_sync_groups,
    router_entries,
)
from .services import DeclaredService, read_service
from .tracking import read_bfd, read_fifo, read_files, read_processes, read_scripts

_GROUPS = ("all", "ungrouped", "retired", *INVENTORY_GROUPS)
_OF_FACTS = re.compile(r"'(ansible_(?!host|ssh_)|default_ipv|eth[0-9]|en[ops][0-9])")
DEFAULT_VRID = 51
DEFAULT_ADVERT_INTERVAL = 0.1


class UnreadableError(Exception):
    """The value of a variable cannot be computed: its template fails."""

    def __init__(self, reason: str, written: Any = None) -> None:
        super().__init__(reason)
        self.written = written


@dataclass(frozen=True)
class Inventory:
    """The inventory as the topology sees it: read(host, variable) gives plain data or None.

    resolve(name) gives the address that the DNS knows for it, or an empty string.
    """

    groups: Mapping[str, Sequence[str]]
    read: Callable[[str, str], Any]
    resolve: Callable[[str], str] = lambda name: ""
    # Hosts of other clusters.
    elsewhere: Sequence[str] = ()

    def address(self, host: str) -> str:
        """Where the other nodes reach it, as its variables tell it, or the DNS."""
        stated = self.read(host, "ha_web_address")
        if stated is not None:
            # To a resolver 10.1 is an address too.
            return ip(stated) or (self.resolve(stated) if isinstance(stated, str) and stated[:1].isalpha() else "")
        reached = self.read(host, "ansible_host") or self.read(host, "ansible_ssh_host")
        return ip(reached) or ip(host) or self.resolve(str(reached or host))

    def has(self, host: str, variable: str) -> bool:
        try:
            return self.read(host, variable) is not None
        except UnreadableError:
            return True


class Reader:
    """Reads one cluster, and collects its problems."""

    def __init__(self, inventory: Inventory) -> None:
        self.inventory = inventory
        self.found = Problems()
        self._unreadable: dict[tuple[str, str], list[str]] = {}
        self._nameless: list[str] = []
        # Those that cluster-wide variables are read from.
        self._members: list[str] = []
        self._tier_routers: list[tuple[str, Entry]] = []
        self._vrid, self._interval = DEFAULT_VRID, DEFAULT_ADVERT_INTERVAL
        self._known_address = replace(inventory, read=self.own).address
        self.hosts = Hosts(inventory.groups, self._known_address)

    def declaration(self, tiers: Sequence[Callable[[Reader, Declaration], None]]) -> Declaration:
        groups = self.inventory.groups
        declared = Declaration(
            groups={name: list(groups.get(name, ())) for name in INVENTORY_GROUPS},
            hosts=list(groups.get("all", ())),
            retired=list(groups.get("retired", ())),
            outside=list(groups.get("outside", ())),
            elsewhere=list(self.inventory.elsewhere),
            other_groups=[name for name, hosts in groups.items() if hosts and name not in _GROUPS],
        )
        self._monitor(declared)
        self._vrid = self._integer("ha_web_vrid", VRIDS, DEFAULT_VRID)
        item = "ha_web_advert_interval"
        self._interval = advert_interval(self.found, item, {"": self.shared(item)}, DEFAULT_ADVERT_INTERVAL)
        for place, name in enumerate(declared.directors):
            declared.priorities[name] = self._priority(name, place)
        vip = self._vip()
        declared.written_vip = with_port(vip or "")[0]
        of_pools = self._users_of_pools(declared.web[0]) if declared.web else []
        written = applications.read(self.found, self.shared(applications.VARIABLE), of_pools)
        declared.applications = [one for one in written if one.name]
        declared.sites = self._sites(declared.web[0], declared) if declared.web else None
        declared.services = self._services(vip, declared)
        declared.tls_ports = self._tls_ports(declared)
        declared.acme_ports = self._acme_ports(declared)
        declared.nat_gateways = read_gateways(self.found, self.shared("ha_web_nat_gateway"))
        declared.eaccelerator_port = self._integer("ha_web_eaccelerator_port", (0, PORTS[1]), 0, declared.web)
        for read in tiers:
            read(self, declared)
        self._routers(declared)
        self._addresses(declared)
        self._watched(declared)
        self._of_roles(declared)
        return declared

    def _of_roles(self, declared: Declaration) -> None:
        """What is wrong with these variables is told by their roles."""
        has = self.inventory.has
        declared.sessions_declared |= any(has(host, "php_sessions") for host in declared.web)
        declared.proxies_declared = any(has(host, "nginx_trusted_proxies") for host in declared.web)
        declared.interface_declared = any(has(host, "keepalived_interface") for host in declared.directors)
        declared.applications_declared = any(has(host, "ha_web_applications") for host in declared.web)

    def problems(self) -> list[Problem]:
        unreadable = [
            undecryptable(variable, reason)
            or Problem(
                variable,
                f"its template fails on {', '.join(hosts)}: {reason}",
                "No facts are gathered before the inventory is checked. Write the value itself."
                if _OF_FACTS.search(reason)
                else "Define what it refers to, or write the value itself.",
            )
            for (variable, reason), hosts in self._unreadable.items()
        ]
        return unreadable + self.found.found

    def own(self, host: str, variable: str) -> Any:
        """The value of a host's variable; None, and reported, if its template fails."""
        try:
            return self.inventory.read(host, variable)
        except UnreadableError as error:
            hosts = self._unreadable.setdefault((variable, str(error)), [])
            if host not in hosts:
                hosts.append(host)
            return None

    def shared(self, variable: str, hosts: Sequence[str] | None = None) -> Any:
        """The value of a cluster-wide variable, which may be set on any of the hosts; by default, of the members.

        Without directors the groups have other names, and everybody's variables tell what is declared.
        """
        groups = self.inventory.groups
        hosts = self._members if hosts is None else hosts
        asked = hosts if hosts and groups.get("directors") else groups.get("all", ())
        found = [(host, value) for host in asked if (value := self.own(host, variable)) is not None]
        if not found:
            return None
        first_host, first = found[0]
        for host, value in found[1:]:
            if value is not first and value != first and str(value) != str(first):
                self.found.add(
                    variable,
                    f"{first_host} and {host} have different values.",
                    "Set it once, in a group that has all hosts of the cluster. "
                    "Two clusters need a ha_web_cluster each.",
                )
                break
        return first

    def _integer(
        self, variable: str, allowed: tuple[int, int], default: int, hosts: Sequence[str] | None = None
    ) -> int:
        return self.found.integer(variable, "", self.shared(variable, hosts), allowed, default)

    def _priority(self, name: str, place: int) -> int:
        value = self.own(name, "keepalived_priority")
        return self.found.integer(name, "keepalived_priority", value, PRIORITIES, by_rank(place))

    def _addresses(self, declared: Declaration) -> None:
        """Of all hosts that take part, those of services included."""
        named = [server.name for server in declared.real_servers() if not server.address]
        sorry = [service.sorry_server for service in declared.services if service.sorry_server]
        named += [server.name for server in sorry if not server.address]
        named += declared.clients
        named += [host for router in declared.routers for host in router.hosts]
        for name in dict.fromkeys([*self._members, *named]):
            if name not in self.hosts:
                continue
            if first := self._address(name):
                declared.addresses[name] = first
            second = self.own(name, "ha_web_address6")
            declared.written[name] = [one for one in (self.own(name, "ha_web_address"), second) if ip(one)]
            if second is not None and (address := self._second_address(name, second, first)):
                declared.second_addresses[name] = address
            if management := self._management_address(name):
                declared.management[name] = management
        if self._nameless:
            self.found.add(
                names(self._nameless),
                "no IP address is known, and the DNS knows no such name.",
                "Set ha_web_address to the address the other nodes reach it at.",
            )

    def _address(self, name: str) -> str:
        address, stated = self._known_address(name), self.own(name, "ha_web_address")
        if not address and stated is not None:
            self.found.add(name, f"ha_web_address {quote(stated)} is not an IP address.", address_remedy(stated))
        elif not address and not self.inventory.has(name, "ha_web_address"):
            self._nameless.append(name)
        return address

    def _monitor(self, declared: Declaration) -> None:
        """Without it, hosts of its group alone take no part: so it decides who the members are."""
        others = [host for name, hosts in declared.groups.items() if name != "monitor" for host in hosts]
        hosts, item = [*others, *declared.groups["monitor"]], "ha_web_monitor"
        declared.monitored = Entry(self.found, item, {"": self.shared(item, hosts)}, [""]).boolean("", True)
        declared.monitor_port = self._integer("ha_web_monitor_port", PORTS, DEFAULT_MONITOR_PORT, hosts)
        declared.status_port = self._integer("ha_web_status_port", (0, PORTS[1]), -1, hosts)
        if declared.monitored:
            declared.monitors = list(declared.groups["monitor"] or declared.directors)
        else:
            declared.warnings += [
                f"{name}: nobody is told, because {item} is false. Remove one of the two."
                for name in ("monitor_mail", "monitor_webhook", "monitor_heartbeat")
                if any(self.inventory.has(host, name) for host in hosts)
            ]
        self._members = list(dict.fromkeys(others + declared.monitors))

    def _management_address(self, name: str) -> str:
        value = self.own(name, "ha_web_management_address")
        if value is not None and not ip(value):
            self.found.add(
                name, f"ha_web_management_address {quote(value)} is not an IP address.", address_remedy(value)
            )
        return ip(value)

    def _second_address(self, name: str, value: Any, first: str) -> str:
        address = ip(value)
        if not address or family(address) != "ipv6":
            self.found.add(
                name,
                f"ha_web_address6 {quote(value)} is not an IPv6 address.",
                "Write one such as 2001:db8::11, or remove it.",
            )
            return ""
        if first and family(first) == "ipv6":
            self.found.add(
                name,
                f"ha_web_address6 beside an IPv6 address, {first}.",
                "Remove it, or set ha_web_address to the IPv4 address.",
            )
            return ""
        return address

    def _services(self, vip: str | None, cluster: Declaration) -> list[DeclaredService]:
        declared = self.shared("ha_web_virtual_services")
        found = self.found
        routers = any(self.inventory.has(host, "ha_web_virtual_routers") for host in cluster.hosts)
        routers_alone = routers and vip is None and not cluster.web
        cluster.vips_alone = declared == [] or (declared is None and routers_alone and not self._unreadable)
        if cluster.vips_alone:
            return []
        if declared is None:
            if vip is None and not self._unreadable:
                others = [
                    host for host in self.inventory.groups.get("all", ()) if self.inventory.has(host, "ha_web_vip")
                ]
                found.add(
                    "ha_web_vip",
                    f"is set for {names(others)}, and for no director."
                    if others
                    else "not set, and there is no ha_web_virtual_services either.",
                    f"Set ha_web_vip to the address the clients use, in the variables of the group all. {RENTED}",
                )
            if any(variable == "ha_web_virtual_services" for variable, _reason in self._unreadable):
                return []
            return [read_service(found, "ha_web_vip", self._short_form(vip, cluster), vip or "", self.hosts)]
        if not isinstance(declared, list):
            found.add(
                "ha_web_virtual_services",
                "not a list of services.",
                "It is a string, as INI files and -e NAME=VALUE give it. Write the list in group_vars/all.yml."
                if isinstance(declared, str)
                else "Write a list of {name: ..., address: ..., ports: [...]}, or remove it and set ha_web_vip.",
            )
            return []
        services = []
        for index, entry in enumerate(declared):
            item = f"ha_web_virtual_services[{index}]"
            if isinstance(entry, dict):
                services.append(read_service(found, item, entry, (vip or "") if self._unreadable else vip, self.hosts))
            else:
                found.add(item, "not a service.", "Write {name: ..., address: ..., ports: [...]}.")
        return services

    def _short_form(self, vip: str | None, declared: Declaration) -> dict[str, Any]:
        """Its service has the ports of sites with TLS too, unless the inventory opens them in another way."""
        port = with_port(vip or "")[1]
        if port == 0 or not declared.sites or self.inventory.has(declared.web[0], "nginx_listeners"):
            return {"name": "web"}
        extra = self.as_written(declared.web[0], "nginx_extra_ports") or []
        more = tls_ports(declared.sites) - {port or 80, *map(whole, extra)} if isinstance(extra, list) else set()
        return {"name": "web", **({"ports": [port or 80, *sorted(more)]} if more else {})}

    def as_written(self, host: str, variable: str) -> Any:
        """A role's variable may need facts, which nobody has yet: then it is taken as it is written."""
        try:
            return self.inventory.read(host, variable)
        except UnreadableError as error:
            return error.written

    def _users_of_pools(self, host: str) -> list[str]:
        return of_their_pools(self.as_written(host, "apache_virtual_hosts"), self.as_written(host, "php_pools"))

    def _sites(self, host: str, declared: Declaration) -> Any:
        """Its nginx_sites, with those of the applications if one of these has TLS."""
        sites = self.as_written(host, "nginx_sites")
        if host in declared.web and any(one.acme for one in declared.applications):
            return with_applications([] if sites is None else sites, declared.applications)
        return sites

    def _acme_ports(self, declared: Declaration) -> dict[str, list[int]]:
        sites = {name: acme_sites(self._sites(name, declared)) for name in declared.web if declared.tls_ports.get(name)}
        return {
            name: sorted({x.tls.ports[0] for x in its if x.tls and x.tls.ports}) for name, its in sites.items() if its
        }

    def _tls_ports(self, declared: Declaration) -> dict[str, set[int]]:
        found: dict[str, set[int]] = {}
        last, ports = None, set[int]()
        for name in dict.fromkeys(server.name for server in declared.real_servers()):
            sites = self._sites(name, declared) if name in declared.hosts else None
            if sites is not None:
                # Mostly all hosts have the same.
                last, ports = sites, ports if sites is last else tls_ports(sites)
                found[name] = ports
        return found

    def _vip(self) -> str | None:
        """As it is written; None where it is not set; empty, and reported, where it is no address."""
        value = self.shared("ha_web_vip")
        words = re.findall(r"[^\s,]+", value.strip("[]")) if isinstance(value, str) else []
        written = words if words and all(map(ip, words)) else value
        if isinstance(written, list) and len(written) > 1:
            self.found.add(
                "ha_web_vip",
                f"is one address, not {len(written)}.",
                "Write one, and give the others services of their own: "
                f"ha_web_virtual_services: [{{name: web}}, {{name: other, address: {written[1]}}}].",
            )
            return ""
        alone = written[0] if isinstance(written, list) and written else value
        if value is None:
            return None
        return str(alone) if self.found.literal("ha_web_vip", with_port(alone)[0]) else ""

    def add_router(self, item: str, name: str, values: Mapping[str, Any], least_interval: float = 0) -> None:
        """For a tier's ``read``: add a virtual router, with ``hosts`` and other keys of ha_web_virtual_routers.

        Errors name ``item``. What the router tracks, the tier adds to ``scripts`` and the like of the declaration.
        """
        # Below the VRIDs of the user's routers, so that adding one shifts none of the others.
        vrid = default_vrid(self._vrid, -1 - len(self._tier_routers), own_hosts=True)
        values = {"vrid": vrid, "advert_interval": max(least_interval, self._interval), **values}
        self._tier_routers.append((name, Entry(self.found, item, values, ROUTER_KEYS)))

    def _routers(self, declared: Declaration) -> None:
        """Those of the directors come first."""
        vrid, value = self._vrid, self.shared("ha_web_virtual_routers")
        written = router_entries(self.found, value)
        vip = ip(declared.written_vip)
        read = partial(read_router, services=declared.services, interval=self._interval)
        routers: list[DeclaredRouter] = []
        own: list[DeclaredRouter] = []
        for name, entry in [*written, *self._tier_routers]:
            hosts = read_hosts(entry, self.hosts) if "hosts" in entry else declared.directors
            own_hosts = "hosts" in entry and not (set(hosts) == set(declared.directors) and _balances(declared, entry))
            kind = own if own_hosts else routers
            if hosts or not own_hosts:
                number = default_vrid(vrid, len(kind), own_hosts=own_hosts)
                kind.append(read(entry, name, hosts, number, own_hosts=own_hosts))
            else:
                declared.unread_routers.append(name)
        declared.routers_declared = bool(routers) or (value is not None and not written)
        if not declared.routers_declared:
            # No service has the VIP as its address where there is none, or where packets with a mark come for it.
            marked = [vip] if vip and (declared.vips_alone or any(one.marked() for one in declared.services)) else []
            spoken_to = [service.addresses()[0] for service in declared.services if service.addresses()]
            listed = [*marked, *declared.nat_gateways]
            for name in dict.fromkeys(map(family, [*spoken_to, *marked])):
                values = {"family": name, "vips": [one for one in listed if family(one) == name]}
                entry = Entry(self.found, "ha_web_vip", values, ROUTER_KEYS)
                routers.append(read(entry, f"ha_web_{name}", declared.directors, vrid))
        if declared.vips_alone and vip:
            routers = _with_vip(routers, vip)
        declared.routers = routers + own
        declared.sync_groups = list(read_sync_groups(self.found, self.shared("ha_web_sync_groups")))
        first_vrid = routers[0].vrid if routers else vrid
        daemon = self.shared("ha_web_sync_daemon")
        declared.sync_daemon = read_sync_daemon(self.found, daemon, first_vrid, balancing=not declared.vips_alone)

    def _watched(self, declared: Declaration) -> None:
        found = self.found
        declared.scripts += read_scripts(found, self.shared("ha_web_scripts"))
        declared.processes += read_processes(found, self.shared("ha_web_track_processes"))
        declared.files += read_files(found, self.shared("ha_web_track_files"))
        hosts = {name: declared.addresses_of(name) for name in declared.hosts}
        declared.bfd += read_bfd(found, self.shared("ha_web_bfd"), declared.directors, hosts)
        declared.fifo = read_fifo(found, self.shared("ha_web_notify_fifo"))
        timeouts = self.shared("ha_web_lvs_timeouts")
        # The kernel's table may be another program's then.
        untouched = declared.vips_alone and timeouts is None
        declared.lvs_timeouts = LvsTimeouts(tcpfin=0) if untouched else read_lvs_timeouts(found, timeouts)
        declared.mail = read_mail(found, self.shared("ha_web_failover_mail"))
        declared.raw = raw_lines(found, "ha_web_keepalived_raw", self.shared("ha_web_keepalived_raw"))
        declared.blocks = raw_lines(found, "ha_web_keepalived_blocks", self.shared("ha_web_keepalived_blocks"))


def _with_vip(routers: list[DeclaredRouter], vip: str) -> list[DeclaredRouter]:
    """The first router carries ha_web_vip, unless one lists it."""
    if not routers or any(vip in router.listed() for router in routers):
        return routers
    first, *others = routers
    vips = [Vip(interface_address(vip)), *first.vips]
    return [replace(first, vips=vips, family=family(vips[-1].bare)), *others]


def _balances(declared: Declaration, router: Entry) -> bool:
    """Whether a router on the directors is theirs: a service names it or has an address of it, or either is missing."""
    vips = router.values.get("vips") or []
    listed = {
        ip(one.get("address") if isinstance(one, dict) else one) for one in (vips if isinstance(vips, list) else [vips])
    }
    return (
        not listed
        or declared.vips_alone
        or any(
            service.router == router.values.get("name") or listed.intersection(service.addresses())
            for service in declared.services
        )
    )
