# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Resets the connections of a host that is out, at both ends. Each tier then goes on as if it had died."""

from __future__ import annotations

import ctypes
from collections.abc import Collection, Iterator

from ansible_collections.lvs.ha_web.plugins.module_utils._galera.layout import CLIENT_PORT, MEMBER_PORTS
from ansible_collections.lvs.ha_web.plugins.module_utils._glusterfs.layout import BRICK_PORTS, PENDING_PORT

from .model import DATABASE, STORAGE, WEB, Settings

# Beside the tiers: a web server's connections to bricks and database. Their end frees the locks of its requests.
CLIENTS = "clients"
_TABLE = "inet ha_web_quarantine"
_NOTHING = f"table {_TABLE}\ndelete table {_TABLE}\n"


def ruleset(settings: Settings, out: Collection[tuple[str, str]], muted: bool) -> str:
    """``out`` has tiers and hosts. No answer leaves this host's servers while they are ``muted``."""
    matches = [one for tier, host in sorted(out) for one in _matches(settings, tier, host)]
    muted_ports = settings["ports"].get(settings["host"], ()) if muted else ()
    return _table(matches, muted_ports) if matches or muted_ports else _NOTHING


def _table(matches: Collection[str], muted_ports: Collection[int]) -> str:
    resets = ["tcp flags & rst == rst accept", *(f"{match} reject with tcp reset" for match in matches)]
    chains = _chain("input", resets) + _chain("output", [*resets, *_mute(muted_ports)])
    return f"{_NOTHING}table {_TABLE} {{\n{chains}}}\n"


def _chain(hook: str, rules: Collection[str]) -> str:
    return "\n  ".join([f" chain {hook} {{", f"type filter hook {hook} priority -20", *rules]) + "\n }\n"


def _mute(ports: Collection[int]) -> Iterator[str]:
    """A new visitor repeats its SYN, and finds another server. An answer becomes a reset, which so finds its way."""
    if ports:
        answer = f"oif != lo tcp sport {_set(ports)}"
        yield f"{answer} tcp flags & syn == syn drop"
        yield f"{answer} tcp flags set rst"


def _matches(settings: Settings, tier: str, host: str) -> Iterator[str]:
    address, bricks = settings["hosts"][host], "-".join(map(str, BRICK_PORTS))
    if tier == STORAGE:
        yield from _connections(f"{{ {PENDING_PORT}, {bricks} }}", server=address)
        # Or nginx would go on reading from the brick.
        yield from _connections(str(PENDING_PORT), client=address)
    if tier == DATABASE:
        yield from _connections(_set(MEMBER_PORTS), server=address)
        yield from _connections(_set(MEMBER_PORTS), client=address)
    if tier == WEB and (ports := settings["ports"].get(host)):
        for one in settings["addresses"][host]:
            yield f"{'ip6' if ':' in one else 'ip'} daddr {one} tcp dport {_set(ports)}"
    if tier == CLIENTS:
        yield from _connections(bricks, client=address)
        if vip := settings["vip"]:
            yield from _connections(str(CLIENT_PORT), client=address, server=vip)
        # The writer's own clients come from the VIP. When that has left, only the server can end their wait.
        if vip and host == settings["host"]:
            yield f"ip saddr {vip} ip daddr {vip} tcp dport {CLIENT_PORT}"


def _connections(ports: str, client: str = "0.0.0.0/0", server: str = "0.0.0.0/0") -> Iterator[str]:
    yield f"ip saddr {client} ip daddr {server} tcp dport {ports}"
    yield f"ip saddr {server} ip daddr {client} tcp sport {ports}"


def _set(ports: Collection[int]) -> str:
    return f"{{ {', '.join(map(str, ports))} }}"


class Fence:
    """By nftables' library: no program can be started while the disk hangs, or without memory."""

    def __init__(self) -> None:
        self._library = ctypes.CDLL("libnftables.so.1")
        self._library.nft_ctx_new.restype = ctypes.c_void_p
        self._context = ctypes.c_void_p(self._library.nft_ctx_new(0))
        self._library.nft_ctx_buffer_output(self._context)
        self._rules = ""
        # Nor could the kernel load its modules.
        trial = _table([*_connections(_set((0, 1)), server="0.0.0.0")], (0, 1)) + _NOTHING
        self._run(trial.replace(_TABLE, f"{_TABLE}_test"))

    def apply(self, rules: str) -> None:
        """Raises OSError. So it does if somebody has flushed them, and then the next call loads them again."""
        before, self._rules = self._rules, ""
        if rules != before:
            self._run(rules)
        elif rules != _NOTHING:
            self._run(f"list chain {_TABLE} input")
        self._rules = rules

    def _run(self, rules: str) -> None:
        # That empties the buffer.
        self._library.nft_ctx_get_output_buffer(self._context)
        if self._library.nft_run_cmd_from_buffer(self._context, rules.encode()):
            raise OSError("nftables has refused the rules")
