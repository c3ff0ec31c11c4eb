# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Hosts that hang or limp, of three that do everything. Each must be out of its tiers within the bound."""

from __future__ import annotations

import shlex
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from typing import NamedTuple

from ..cluster import Cluster
from ..measure import quarantine
from ..measure.storage import BRICKS
from ..report import wait_for
from ..settings import IN_NODES, SLACK_S
from .hosts import now

# From then on no request fails.
BOUND_S = 15 + SLACK_S
_ALL = ("directors", "web", "database", "replicated_storage")


class Sickness(NamedTuple):
    """Scripts for the host, with the others' addresses in $next and $last. Without a ``cure`` it needs a reboot."""

    cause: str
    cure: str
    # In the finding.
    words: str
    tiers: Sequence[str] = _ALL
    # The next host may go in its place.
    either_end: bool = False


def _of_disk(name: str, path: str, words: str, tiers: Sequence[str]) -> dict[str, Sickness]:
    throttle = f"echo $(mountpoint --fs-devno {path}) rbps={{0}} wbps={{0}} >/sys/fs/cgroup/system.slice/io.max"
    crawl = f"systemctl set-property --runtime system.slice IOAccounting=yes && {throttle.format(4096)}"
    shut_down = f"""python3 -c 'import fcntl, os; fcntl.ioctl(os.open("{path}", 0), 0x8004587D, b"\\2\\0\\0\\0")'"""
    error = f"echo lab >/sys/fs/ext4/$(basename $(findmnt --noheadings --output=SOURCE {path}))/trigger_fs_error"
    return {
        f"{name}-hangs": Sickness(f"fsfreeze --freeze {path}", f"fsfreeze --unfreeze {path}", f"{words} hangs", tiers),
        f"{name}-crawls": Sickness(crawl, throttle.format("max"), words, tiers),
        f"{name}-errors": Sickness(shut_down, "", f"{words} gives errors", tiers),
        f"{name}-read-only": Sickness(
            f"mount -o remount,errors=remount-ro {path} && {error}", "", f"{words} is read-only", tiers
        ),
    }


def _netem(impairment: str) -> tuple[str, str]:
    return f"tc qdisc add dev eth0 root netem {impairment}", "tc qdisc del dev eth0 root"


def _dropping(received: str = "", sent: str = "") -> tuple[str, str]:
    chains = "".join(
        f"chain {hook} {{ type filter hook {hook} priority -500; {match} drop; }}; "
        for hook, match in (("prerouting", received), ("postrouting", sent))
        if match
    )
    return f'nft "table ip lab {{ {chains}}}"', "nft delete table ip lab"


def _stopping(processes: str) -> tuple[str, str]:
    return f"pkill -STOP --full '{processes}'", f"pkill -CONT --full '{processes}'"


_EAT = (
    "systemd-run --quiet --collect --unit=lab-memory --property=OOMScoreAdjust=-1000"
    f" --property=RuntimeDirectory=lab-memory python3 -c {shlex.quote((IN_NODES / 'eat_memory.py').read_text())} 32"
    " && timeout 240 sh -c 'until test -e /run/lab-memory/eaten; do sleep 0.2; done'"
)
_FREEZE = "echo {} >/sys/fs/cgroup/system.slice/cgroup.freeze"
DISKS = {
    **_of_disk("brick-disk", BRICKS, "the disk of its bricks", ("web", "replicated_storage")),
    **_of_disk("database-disk", "/var/lib/mysql", "the disk of its database", ("database",)),
    **_of_disk("system-disk", "/var/log", "its system disk", _ALL),
}
LINKS = {
    "packet-loss": Sickness(*_netem("loss 30%"), "loses packets"),
    "delay": Sickness(*_netem("delay 150ms"), "delays packets"),
    "lossy-link": Sickness(*_dropping("ip saddr $next numgen random mod 100 < 30"), "loses packets", either_end=True),
    "one-way-link": Sickness(*_dropping("ip saddr $next"), "is cut", either_end=True),
    "cut-link": Sickness(*_dropping("ip saddr $next", "ip daddr $next"), "is cut", either_end=True),
    "deaf": Sickness(*_dropping("ip saddr { $next, $last }"), "is cut"),
    "large-packets-lost": Sickness(*_dropping("ip saddr { $next, $last } ip length > 1300"), "loses large packets"),
}
SICKNESSES = {
    **DISKS,
    **LINKS,
    "no-memory": Sickness(_EAT, "systemctl stop lab-memory", "out of memory"),
    "stalled": Sickness(_FREEZE.format(1), _FREEZE.format(0), "stand still"),
    "mount-hangs": Sickness(*_stopping("^/usr/sbin/glusterfs .*process-name fuse"), "its mount", ("web",)),
    "php-hangs": Sickness(*_stopping("^php-fpm: pool (www|app-blog)"), "its PHP pool", ("web",)),
}


def others(cluster: Cluster, host: str) -> list[str]:
    """Return the next host and the last, which no sickness of this one concerns."""
    return (cluster.web * 2)[cluster.web.index(host) + 1 :][:2]


@contextmanager
def sick(cluster: Cluster, name: str, host: str) -> Iterator[float]:
    """Yield when it began."""
    sickness, rented = SICKNESSES[name], cluster.topology["overlay"]["hosts"]
    addresses = [rented[one]["public_address"] if rented else cluster.address(one) for one in others(cluster, host)]
    cluster.run(host, "next={} last={}; ".format(*addresses) + sickness.cause)
    try:
        yield now(cluster)
    finally:
        if sickness.cure:
            cluster.run(host, sickness.cure)
        else:
            cluster.shut_down(host)
            cluster.power_on(host)


def wait_until_out(cluster: Cluster, name: str, host: str, seconds: float = 40) -> str:
    """Return the host that has gone."""
    sickness, (neighbour, witness) = SICKNESSES[name], others(cluster, host)

    def gone() -> str:
        out = quarantine.out(cluster, witness)
        hosts = {out[tier][0] if tier in out else "" for tier in sickness.tiers}
        return hosts.pop() if hosts == {host} or (sickness.either_end and hosts == {neighbour}) else ""

    return wait_for(f"the quarantine of {host}", gone, seconds, every=1)
