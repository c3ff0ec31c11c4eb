# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Virtual services from keepalived.conf."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import Any

from ...module_utils._ipvs.model import FLAGS
from .._keepalived.parser import DEFAULT_PERSISTENCE, DEFAULT_SCHEDULER, Statement, way
from .block import Block, command, number, unescaped

_CHECKS = {
    "HTTP_GET": "http",
    "SSL_GET": "https",
    "TCP_CHECK": "tcp",
    "UDP_CHECK": "udp",
    "PING_CHECK": "ping",
    "SMTP_CHECK": "smtp",
    "DNS_CHECK": "dns",
    "MISC_CHECK": "misc",
    "FILE_CHECK": "file",
    "BFD_CHECK": "bfd",
}
_TIMES = {
    "interval": ("delay_loop", number),
    "timeout": ("connect_timeout", number),
    "retry_delay": ("delay_before_retry", number),
}
_WITHOUT_PORT = ("ping", "misc", "file", "bfd")


def services(blocks: Sequence[Statement], left: list[str]) -> Iterator[dict[str, Any]]:
    """Yield the virtual services; of a group, one for each port and one for all marks."""
    groups = {one.words[1]: one.children for one in blocks if one.keyword == "virtual_server_group"}
    for one in blocks:
        if one.keyword != "virtual_server":
            continue
        places = [child.words for child in groups.get(one.words[2], [])] if one.words[1] == "group" else [one.words[1:]]
        for place in _places(one.words, places):
            service = {**place, **_service(one, left)}
            if "fwmark" in str(place):
                _checked_at_ports(service)
            _shared(service)
            yield service


def _places(words: Sequence[str], places: Sequence[Sequence[str]]) -> Iterator[dict[str, Any]]:
    if words[1] == "group":
        ends: dict[str, list[dict[str, Any]]] = {}
        for place in places:
            end = _end(place)
            ends.setdefault(str(end.get("port", "marks")), []).append(end)
        for kind, same in ends.items():
            yield {"name": f"{words[2]}-{kind}" if len(ends) > 1 else words[2], "endpoints": same}
    elif words[1] == "fwmark":
        yield {"name": f"mark-{words[2]}", "fwmark": int(words[2])}
    else:
        port = int(words[2]) if len(words) > 2 else 0
        yield {"name": f"{words[1].replace(':', '-')}-{port}", "address": words[1], "ports": [port]}


def _checked_at_ports(service: dict[str, Any]) -> None:
    """Packets with a mark keep their port, but for NAT; a check goes to that of the server."""
    for server in service["real_servers"]:
        port = server.get("port", 0) if service["forwarding"] == "nat" else server.pop("port", 0)
        if port:
            server["checks"] = [
                one if one["type"] in _WITHOUT_PORT else {"port": port, **one} for one in server["checks"]
            ]


def _shared(service: dict[str, Any]) -> None:
    """Checks that all servers have are the service's."""
    servers = service["real_servers"]
    if servers:
        service["checks"] = servers[0]["checks"]
        if all(server["checks"] == service["checks"] for server in servers):
            for server in servers:
                del server["checks"]


def _end(words: Sequence[str]) -> dict[str, Any]:
    if words[0] == "fwmark":
        return {"fwmark": int(words[1])}
    key = "addresses" if "-" in words[0] else "address"
    return {key: words[0], "port": int(words[1]) if len(words) > 1 else 0}


def _service(one: Statement, left: list[str]) -> dict[str, Any]:
    block = Block(one.children)
    protocol = block.words("protocol")
    if not protocol and one.words[1] != "fwmark":
        left.append(f"{one.text} names no protocol, so keepalived assumes UDP: add protocol TCP if that is wrong")
    scheduler = block.words("lvs_sched", "lb_algo") or [DEFAULT_SCHEDULER]
    entry: dict[str, Any] = {"scheduler": scheduler[0], **way(block.words("lvs_method", "lb_kind") or ["NAT"])}
    spoken = (protocol or ["udp"])[0].lower()
    if spoken != "tcp" and one.words[1] != "fwmark":
        entry["protocol"] = spoken
    if (block.words("ip_family") or [""])[0] == "inet6":
        entry["family"] = "ipv6"
    flags = [flag.keyword for flag in block.take(*FLAGS)]
    persistence = block.words("persistence_timeout")
    entry |= {
        **({"scheduler_flags": flags} if flags else {}),
        # Without a number it is keepalived's own.
        **({"persistence_timeout": int((persistence or [DEFAULT_PERSISTENCE])[0])} if persistence is not None else {}),
        **block.values(
            persistence_netmask=("persistence_granularity", str),
            persistence_engine=("persistence_engine", str),
            quorum=("quorum", int),
            hysteresis=("hysteresis", int),
            virtual_host=("virtualhost", str),
        ),
        **block.hooks(quorum_up="quorum_up", quorum_down="quorum_down"),
        **block.switches(one_packet="ops", omega="omega", inhibit_on_failure="inhibit_on_failure"),
    }
    entry["alpha"] = block.says("alpha")
    sorry = block.words("sorry_server")
    if sorry:
        method = block.words("sorry_server_lvs_method", "sorry_server_lb_kind")
        entry["sorry_server"] = {**_server(sorry), **(way(method) if method else {})}
        entry |= block.switches(sorry_server_inhibit="sorry_server_inhibit")
    times = _times(block)
    weight = block.values(weight=("weight", int))
    servers = [_real_server(server, weight, times, left) for server in block.take("real_server")]
    return {**entry, "real_servers": servers, **block.raw()}


def _server(words: Sequence[str]) -> dict[str, Any]:
    return {"address": words[0], **({"port": int(words[1])} if len(words) > 1 and words[1] != "0" else {})}


def _times(block: Block) -> dict[str, Any]:
    retries = block.words("retry", "nb_get_retry")
    block.take("warmup")
    return {**block.values(**_TIMES), **({"retries": int(retries[0])} if retries else {})}


def _real_server(one: Statement, weight: dict[str, int], times: dict[str, Any], left: list[str]) -> dict[str, Any]:
    block = Block(one.children)
    entry = {
        **_server(one.words[1:]),
        **weight,
        **block.values(
            weight=("weight", int),
            upper_threshold=("uthreshold", int),
            lower_threshold=("lthreshold", int),
            virtual_host=("virtualhost", str),
        ),
        **block.hooks(notify_up="notify_up", notify_down="notify_down"),
        **block.switches(inhibit_on_failure="inhibit_on_failure"),
    }
    checks = [_check(single, times) for check in block.take(*_CHECKS) for single in _of_each_host(check)]
    if not checks:
        left.append(f"{one.text} has no health check, and gets a check of its port")
        checks = [{"type": "tcp"}]
    return {**entry, "checks": checks, **block.raw()}


def _of_each_host(check: Statement) -> list[Statement]:
    """Return a check for each host that it names. keepalived 2.3 begins with several in one, and never ends."""
    hosts = check.named("host")
    common = [child for child in check.children if child not in hosts]
    return [replace(check, children=[*common, *host.children]) for host in hosts] or [check]


def _check(one: Statement, times: dict[str, Any]) -> dict[str, Any]:
    kind, block = _CHECKS[one.keyword], Block(one.children)
    entry: dict[str, Any] = {"type": kind}
    if kind not in ("file", "bfd"):
        entry |= {**times, **_times(block)}
    if kind not in _WITHOUT_PORT:
        entry |= block.values(port=("connect_port", int))
    if kind in ("http", "https"):
        entry |= block.values(virtual_host=("virtualhost", str))
        entry["urls"] = [_url(Block(url.children)) for url in block.take("url")]
        entry |= block.switches(sni="enable_sni")
    elif kind == "misc":
        entry |= block.values(script=("misc_path", command), timeout=("misc_timeout", int))
        entry |= block.user() | block.switches(dynamic_weight="misc_dynamic")
    elif kind == "dns":
        entry |= {"query_name": ".", **block.values(query_type=("type", str), query_name=("name", str))}
    elif kind == "smtp":
        entry |= block.values(helo=("helo_name", str))
    elif kind == "file":
        entry |= block.values(track_file=("track_file", str), weight=("weight", int))
    elif kind == "bfd":
        entry |= block.values(bfd=("name", str))
    return {**entry, **block.raw()}


def _url(block: Block) -> dict[str, Any]:
    """Where nothing else is asked for, keepalived takes any status of success."""
    statuses = block.words("status_code")
    found = block.values(
        path=("path", str), digest=("digest", str), regex=("regex", unescaped), virtual_host=("virtualhost", str)
    )
    options = block.words("regex_options")
    if options:
        found["regex_options"] = options
    if statuses:
        found["status"] = [status if "-" in status else int(status) for status in statuses]
    elif not {"digest", "regex"} & found.keys():
        found["status"] = "200-299"
    return found
