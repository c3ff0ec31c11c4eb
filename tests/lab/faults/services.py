# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What a change of master, of preemption or of the configuration may do to clients."""

from __future__ import annotations

import json
from collections.abc import Callable, Iterator

from .. import playbook
from ..cluster import Cluster
from ..measure.download import download
from ..report import wait_for
from ..settings import REPO, SLACK_S
from . import masters
from .scene import DEADLINE_S, SETTLE_S, Outcome, Tell, scene

_SITE = REPO / "playbooks/site.yml"
# One node at a time: all of the lab's nodes share one core with the load.
_KEEPALIVED = ("--tags=keepalived", "--limit=directors", "--forks=1")
_CONF = "/etc/keepalived/keepalived.conf"
_BAD_LINE = "no_such_keyword"

# The old holder gives the VIP up when it hears the new one.
_MOVES_S = 0.1 + SLACK_S


def download_survives(cluster: Cluster, tell: Tell) -> Iterator[Outcome]:
    """Cut the master's power while a client slowly downloads a file, and give it back during another.

    Claims: each download ends whole, on the connection it began on.
    """
    node = cluster.preferred_master
    faults: list[Callable[[], Outcome]] = [
        lambda: masters.power_loss(cluster, tell),
        lambda: masters.returns(cluster, node, tell),
    ]
    for fault in faults:
        with download(cluster) as client:
            _wait_for_sync(cluster, client)
            outcome = fault()
        yield outcome


def _wait_for_sync(cluster: Cluster, client: str) -> None:
    """Wait until each director that has power knows this connection. Earlier faults leave others in the tables."""
    look = f"ipvsadm --list --connection --numeric | grep --fixed-strings 'ESTABLISHED {client} ' || true"
    directors = [node for node in cluster.directors if cluster.is_up(node)]
    wait_for(f"{client} on all directors", lambda: all(cluster.run(node, look) for node in directors), DEADLINE_S)


def without_preemption(cluster: Cluster, tell: Tell) -> Iterator[Outcome]:
    """Turn preemption off, cut the master's power, give it back, turn preemption on again.

    Claims: the returned director leaves the VIP where it is, and no request fails.
    """
    node = cluster.preferred_master
    tell("preemption is turned off")
    playbook.run(cluster.engine, cluster.inventory, _SITE, tell, *_KEEPALIVED, "-ekeepalived_preempt=false")
    yield masters.power_loss(cluster, tell)
    yield masters.returns(cluster, node, tell, master=cluster.backup)
    tell("preemption is turned on again")
    playbook.run(cluster.engine, cluster.inventory, _SITE, tell, *_KEEPALIVED)
    cluster.wait_until_healthy(DEADLINE_S)


def bad_configuration(cluster: Cluster, tell: Tell) -> Outcome:
    """Push an invalid configuration: by the playbook, and by hand.

    Claims: the playbook refuses it with keepalived's own words and changes nothing; a keepalived that
    is told to load it goes on with the old one; no request fails.
    """
    fault = "invalid configuration pushed"
    with scene(cluster, tell, fault, *cluster.directors) as at:
        begun_at = at.load.samples()[-1].at
        before = _configurations(cluster)
        words = playbook.refused(
            cluster.engine,
            cluster.inventory,
            _SITE,
            *_KEEPALIVED,
            "-e",
            json.dumps({"ha_web_keepalived_raw": [_BAD_LINE]}),
        )
        at.demand(f"the refusal names {_BAD_LINE}:\n{words}", f"Unknown keyword '{_BAD_LINE}'" in words)
        at.demand("keepalived.conf is what it was", _configurations(cluster) == before)
        tell("an invalid configuration is written by hand")
        for node in cluster.directors:
            cluster.run(node, f"cp --preserve {_CONF} /run/right.conf && echo {_BAD_LINE} >> {_CONF}")
            said = cluster.run(node, "systemctl reload keepalived 2>&1 || journalctl --unit=keepalived --lines=20")
            at.demand(f"{node}'s reload is refused and names {_BAD_LINE}:\n{said}", _BAD_LINE in said)
        at.settle()
        for node in cluster.directors:
            cluster.run(node, f"mv /run/right.conf {_CONF} && systemctl reload keepalived")
        at.settle()
        at.load.stop()
        reading = at.demand_calm("meanwhile", begun_at)
    return Outcome(fault, "outage", reading.outage_s, 0.0, reading.failed, "refused, the old one serves", reading)


def _configurations(cluster: Cluster) -> list[str]:
    return [cluster.run(node, f"sha256sum {_CONF}") for node in cluster.directors]


def upgraded(cluster: Cluster, tell: Tell) -> Outcome:
    """Replace the program of every keepalived that runs, as a package's upgrade does, and run the playbook.

    Claims: each director restarts it, the backup before the master, and no request fails.
    """
    fault = "keepalived upgraded on all directors"
    since = "systemctl show --property=ExecMainStartTimestampMonotonic --value keepalived"
    with scene(cluster, tell, fault, *cluster.directors) as at:
        begun_at = at.load.samples()[-1].at
        before = {node: int(cluster.run(node, since)) for node in cluster.directors}
        for node in cluster.directors:
            cluster.run(
                node, "cp --preserve /usr/sbin/keepalived /usr/sbin/new && mv /usr/sbin/new /usr/sbin/keepalived"
            )
        playbook.run(cluster.engine, cluster.inventory, _SITE, tell, *_KEEPALIVED)
        at.settle()
        at.load.stop()
        after = {node: int(cluster.run(node, since)) for node in cluster.directors}
        at.demand("every director has a new keepalived", all(after[node] > before[node] for node in cluster.directors))
        last = max(after, key=lambda node: after[node])
        at.demand(f"{cluster.preferred_master} is the last", last == cluster.preferred_master)
        reading = at.demand_calm("meanwhile", begun_at)
    return Outcome(fault, "outage", reading.outage_s, 0.0, reading.failed, f"{last} last", reading)


def say_anew(cluster: Cluster, tell: Tell) -> Iterator[Outcome]:
    """Change by the playbook what directors must have in common to hear each other, and change it back.

    Claims: never do two hold the VIP for longer than it takes to move, which costs a failover at most.
    """
    above = [{"name": "above", "address": f"{cluster.vip[:-1]}1", "real_servers": ["web1"]}]
    router = {"name": cluster.router["name"], "vrid": cluster.router["vrid"] + 1, "mode": "multicast"}
    other = {"lab_services_above": above, "ha_web_virtual_routers": [{**router, "track_scripts": ["uplink"]}]}
    bound = cluster.router["failover_s"]
    for fault, variables in {"another first address, vrid and mode": other, "all of it as before": {}}.items():
        with scene(cluster, tell, fault, *cluster.directors, healthy=bool(variables)) as at:
            holder, begun_at = at.holder(), at.load.samples()[-1].at
            playbook.run(cluster.engine, cluster.inventory, _SITE, tell, *_KEEPALIVED, "-e", json.dumps(variables))
            at.load.wait_until_quiet(SETTLE_S)
            at.load.stop()
            reading = at.reading(begun_at)
            at.demand_below("longest gap", reading.longest_gap_s, bound, reading)
            shared = at.watch.shared_vip_s(holder)
            at.demand(f"the VIP has one holder, had two for {shared} s", shared < _MOVES_S)
            remark = f"{at.holder()} holds the VIP, two did for {shared:.2f} s"
        yield Outcome(fault, "longest gap", reading.longest_gap_s, bound, reading.failed, remark, reading)
    cluster.wait_until_healthy(DEADLINE_S)
