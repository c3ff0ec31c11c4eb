# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Virtual routers, and what they watch, from the directors' files of keepalived."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from .._keepalived.parser import Statement
from .block import Block, command, number, within

_GARP = ("master_delay", "master_repeat", "master_refresh", "master_refresh_repeat", "lower_prio_delay")
_NOTIFY = {"master": "notify_master", "backup": "notify_backup", "fault": "notify_fault", "stop": "notify_stop"}
_TRACKED = {"interface": "interfaces", "script": "scripts", "process": "processes", "file": "files", "bfd": "bfd"}
_VIP_WORDS = {"dev": "interface", "label": "label", "scope": "scope"}
_ROUTE_WORDS = {
    "to": "to",
    "via": "via",
    "gw": "via",
    "dev": "interface",
    "table": "table",
    "src": "src",
    "metric": "metric",
}


def routers(files: Mapping[str, Sequence[Statement]], left: list[str]) -> tuple[list[dict[str, Any]], dict[str, str]]:
    """Return the routers of all directors together, and the address that each director speaks from."""
    read = {name: _instances(blocks) for name, blocks in files.items()}
    first = next(iter(read))
    found = []
    addresses: dict[str, str] = {}
    for name, router in read[first].items():
        everywhere = {director: routers[name] for director, routers in read.items() if name in routers}
        left += [f"{director}: there is no vrrp_instance {name}" for director in read if director not in everywhere]
        peers = router.pop("peers", [])
        own = {key: {director: one.pop(key) for director, one in everywhere.items() if key in one} for key in _OF_EACH}
        for director, one in everywhere.items():
            differs = sorted(key for key in {*router, *one} - {"peers"} if router.get(key) != one.get(key))
            left += [f"{director}: vrrp_instance {name} has a different {key} than on {first}" for key in differs]
        strangers = [peer for peer in peers if peer not in own["addresses"].values()]
        interfaces = own["interface"]
        merged = {
            "name": name,
            **router,
            "priorities": own["priorities"],
            **({"peers": strangers} if strangers else {}),
        }
        if interfaces:
            same = len(set(interfaces.values())) == 1
            merged["interface"] = next(iter(interfaces.values())) if same else interfaces
        if len(own["addresses"]) == len(files):
            merged["addresses"] = own["addresses"]
            addresses = addresses or own["addresses"]
        found.append(merged)
    return found, addresses


_OF_EACH = ("priorities", "interface", "addresses")


def _instances(blocks: Sequence[Statement]) -> dict[str, dict[str, Any]]:
    """Each with what is a director's own among the rest."""
    version = next((one.words[1] for one in within(blocks, "global_defs") if one.keyword == "vrrp_version"), "2")
    return {one.words[1]: _instance(one, int(version)) for one in blocks if one.keyword == "vrrp_instance"}


def _instance(one: Statement, version: int) -> dict[str, Any]:
    block = Block(one.children)
    # Mail is a matter of all routers: ha_web_failover_mail.
    block.take("state", "check_unicast_src", "smtp_alert")
    peers = [peer.keyword for peer in block.inside("unicast_peer")]
    sender = block.words("unicast_src_ip", "mcast_src_ip")
    entry: dict[str, Any] = {
        "priorities": 100,
        "advert_interval": 1,
        "version": version,
        "mode": "unicast" if peers else "multicast",
        **block.values(
            vrid=("virtual_router_id", int),
            interface=("interface", str),
            priorities=("priority", int),
            advert_interval=("advert_int", number),
            version=("version", int),
            preempt_delay=("preempt_delay", number),
            down_timer_adverts=("down_timer_adverts", int),
        ),
        **({"addresses": sender[0]} if sender else {}),
        **({"peers": peers} if peers else {}),
    }
    for secret in block.take("authentication"):
        words = Block(secret.children).words("auth_pass")
        if words and entry["version"] == 2:
            entry["authentication"] = words[0]
    if block.says("nopreempt"):
        entry["preempt"] = False
        entry.pop("preempt_delay", None)
    garp = block.values(**{key: (f"garp_{key}", int) for key in _GARP})
    if garp:
        entry["garp"] = garp
    vips = block.inside("virtual_ipaddress") + block.inside("virtual_ipaddress_excluded")
    entry["vips"] = [_vip(vip.words) for vip in vips]
    taken = block.take("virtual_routes")
    routes = [_route(route.words) for route in within(taken, "virtual_routes")]
    if not all(routes):
        block.put_back(taken)
    elif taken:
        entry["routes"] = routes
    return {**entry, **watched(block), **block.raw()}


def _vip(words: Sequence[str]) -> str | dict[str, str]:
    options = dict(zip(words[1::2], words[2::2]))
    more = {key: options[word] for word, key in _VIP_WORDS.items() if word in options}
    return {"address": words[0], **more} if more else words[0]


def _route(words: Sequence[str]) -> dict[str, Any] | None:
    """Its network has no word before it, wherever it stands; None where there is more than the inventory can say."""
    found: dict[str, Any] = {}
    rest = list(words)
    while rest:
        word = rest.pop(0)
        if word in _ROUTE_WORDS and rest:
            value = rest.pop(0)
            found[_ROUTE_WORDS[word]] = (
                int(value) if word == "metric" else value.partition("/")[0] if word == "src" else value
            )
        elif "to" in found or not (word == "default" or word[0].isdigit() or ":" in word):
            return None
        else:
            found["to"] = word
    return found if "to" in found else None


def watched(block: Block) -> dict[str, Any]:
    """Take what a router or a sync group watches, and the commands it runs."""
    found: dict[str, Any] = {}
    for what, plural in _TRACKED.items():
        tracked = [one.words for one in block.inside(f"track_{what}")]
        if tracked:
            found[f"track_{plural}"] = [
                {"name": one[0], "weight": int(one[2])} if "weight" in one[1:2] else one[0] for one in tracked
            ]
    notify = block.hooks(**_NOTIFY, any="notify")
    return {**found, **({"notify": notify} if notify else {})}


def sync_groups(blocks: Sequence[Statement], left: list[str]) -> list[dict[str, Any]]:
    """Return the groups whose routers stay together; keepalived ignores one that names none."""
    found = []
    for one in blocks:
        if one.keyword == "vrrp_sync_group":
            block = Block(one.children)
            members = [word for child in block.inside("group") for word in child.words]
            if members:
                found.append({"name": one.words[1], "routers": members, **watched(block), **block.raw()})
            else:
                left.append(f"{one.text} has no routers in a group {{ }}, so keepalived ignores it")
    return found


def scripts(blocks: Sequence[Statement]) -> list[dict[str, Any]]:
    """Return the scripts that routers watch."""
    found = []
    for one in blocks:
        if one.keyword == "vrrp_script":
            block = Block(one.children)
            numbers = block.values(**{key: (key, int) for key in ("interval", "timeout", "weight", "rise", "fall")})
            entry = {"name": one.words[1], **block.values(script=("script", command)), **numbers}
            found.append({**entry, **block.user(), **block.switches(init_fail="init_fail")})
    return found
