# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The cluster deployed by stock Ansible, and run again: beside release 0.5.0, a peer and keepalived's own times.

    python -m lab.bench.site --inventory FOLDER --out FILE

Writes FILE.json and FILE.md. The inventory's nodes are removed and made anew, so that whatever an earlier run has left
is gone; in the end they are removed.
"""

from __future__ import annotations

import json
import re
import shutil
import sys
from collections.abc import Callable, Mapping
from dataclasses import asdict, dataclass
from datetime import datetime, timezone
from pathlib import Path
from typing import Any

import ansible_mitogen
import yaml

from .. import cache, playbook, stock
from ..cluster import Cluster
from ..commands.proof import versions
from ..faults import masters
from ..measure import outage
from ..measure.load import PATIENCE_S, Load
from ..report import LabError, Steps
from ..settings import BUILD, CACHE, REPO
from ..tools import applications, pythons
from .command_line import command
from .ipvs import table

POWER_LOSSES = 3
REQUESTS = 300

SITE = REPO / "playbooks/site.yml"
_SHARED = REPO / "molecule/shared"
_FOLDER = BUILD / "bench-site"
_WORDPRESS = REPO / "tests/lab/bench/wordpress/hosts.yml"
_RELEASE = REPO / "tests/releases/lvs-ha_web-0.5.0.tar.gz"
_MITOGEN = {
    "ANSIBLE_STRATEGY": "mitogen_linear",
    "ANSIBLE_STRATEGY_PLUGINS": str(Path(ansible_mitogen.__file__).parent / "plugins/strategy"),
}

# What the peer makes, and no more: keepalived, nginx, Apache and PHP-FPM.
_SAME = (
    "--tags=validate,php,apache,nginx,realserver,ipvsadm,keepalived",
    '--extra-vars={"ha_web_firewall": false, "ha_web_monitor": false, "ha_web_shares": []}',
)
WHOLE, EARLIER, SAME = "whole cluster", "whole cluster, 0.5.0", "four daemons"
FIRST, AGAIN, DEPLOY = "first run", "no change", "deploy"
PEER = "debops==3.3.2"
_PACKAGES = (PEER, "netaddr==1.3.0")  # a filter of its wants the second
_PEER_PLAYBOOK = REPO / "tests/lab/bench/debops.yml"

# keepalived.conf(5): what it does where nobody states a time. The time-out is the usual one of its examples.
DEFAULTS: dict[str, Any] = {
    "ha_web_advert_interval": 1,
    "ha_web_virtual_services": [
        {
            "name": "web",
            "check": {"type": "http", "interval": 60, "timeout": 5, "retries": 1, "retry_delay": 3},
        }
    ],
}

_TASK = re.compile(r"^TASK \[", re.M)

Detail = Callable[[str], None]


@dataclass(frozen=True)
class Run:
    """One run of a playbook; ``calls`` are those of SSH and SFTP."""

    seconds: float
    calls: int
    tasks: int
    lines: int
    skipping: int
    changed: int


Runs = dict[str, Run]


def reading(ran: stock.Ran) -> Run:
    """Return what the output of a playbook says.

    Raises:
        LabError: it has no recap.
    """
    said = ran.said
    if not (changes := playbook.recap(said)):
        raise LabError(f"no recap in:\n{said}")
    counts = len(_TASK.findall(said)), said.count("\n"), said.count("\nskipping: ")
    return Run(round(ran.seconds, 2), ran.calls, *counts, sum(changes.values()))


def anew(cluster: Cluster, detail: Detail) -> None:
    """Remove the nodes and make them anew."""
    for name in ("destroy", "create", "prepare"):
        playbook.run(cluster.engine, cluster.inventory, _SHARED / f"{name}.yml", detail)


def serves(cluster: Cluster) -> None:
    """See that the end state is reached: one holder, the table as declared, every web server's PHP through the VIP.

    Raises:
        LabError: it is not.
    """
    cluster.wait_until_healthy(120)
    with Load(cluster, timeout=PATIENCE_S) as load:
        load.wait_for_requests(REQUESTS)
        load.stop()
        seen = outage.read(load.samples(), PATIENCE_S)
    if seen.failed or set(seen.servers) != set(cluster.real_servers):
        raise LabError(f"not every web server answers through {cluster.vip}: {seen}")


def deployed(
    cluster: Cluster,
    detail: Detail,
    book: Path | str,
    *arguments: str,
    archive: Path | None = None,
    settings: Mapping[str, str] | None = None,
) -> Runs:
    """Deploy on new nodes, with pipelining, see that it serves, and run again.

    Raises:
        LabError: one of our playbooks changed something then.
    """
    anew(cluster, detail)
    with stock.controller(cluster, archive, pipelined=cluster.nodes) as controller:
        detail(FIRST)
        runs = {FIRST: reading(controller.run(book, *arguments, **(settings or {})))}
        serves(cluster)
        detail(AGAIN)
        runs[AGAIN] = reading(controller.run(book, *arguments, **(settings or {})))
    if book != _PEER_PLAYBOOK and runs[AGAIN].changed:
        raise LabError(f"{book}: a run that should change nothing changed something")
    return runs


def other_ways(cluster: Cluster) -> dict[str, Runs]:
    """Run again without pipelining, and by Mitogen as it is published."""
    with stock.controller(cluster) as controller:
        return {
            f"{WHOLE}, no pipelining": {AGAIN: reading(controller.run("lvs.ha_web.site"))},
            f"{WHOLE}, Mitogen": {AGAIN: reading(controller.run("lvs.ha_web.site", **_MITOGEN))},
        }


def wordpress(detail: Detail) -> Runs:
    """Deploy a newer WordPress to three web servers."""
    declared = yaml.safe_load(_WORDPRESS.read_text(encoding="utf-8"))["all"]
    for number in (2, 3):
        host = {"ansible_host": f"ha-web-bench-web{number}", "lab_number": 20 + number}
        declared["children"]["web"]["hosts"][f"web{number}"] = host
    source = Path(shutil.copy(applications.archive("wordpress"), _FOLDER / "wordpress.tar.gz"))
    declared["vars"]["ha_web_applications"][0]["source"] = str(source)
    inventory = _FOLDER / "wordpress"
    inventory.mkdir(exist_ok=True)
    (inventory / "hosts.yml").write_text(yaml.safe_dump({"all": declared}), encoding="utf-8")
    cluster = Cluster(inventory)
    anew(cluster, detail)
    playbook.run(cluster.engine, inventory, SITE, detail)
    shutil.copy(applications.archive("wordpress", "trixie"), source)
    with stock.controller(cluster, pipelined=cluster.nodes) as controller:
        detail(DEPLOY)
        run = reading(controller.run("lvs.ha_web.deploy"))
    if not run.changed:
        raise LabError("deploy has found no new release")
    playbook.output(cluster.engine, inventory, _SHARED / "destroy.yml")
    return {DEPLOY: run}


# The peer


def _debops(part: Path) -> None:
    pythons.install(part, "--no-deps", *_PACKAGES)


def peer(cluster: Cluster, detail: Detail) -> Runs:
    """Reach the same end state by the roles of the peer."""
    packages = cache.get(CACHE, "debops", cache.key("debops 2", *_PACKAGES), _debops)
    topology = _FOLDER / "topology.json"
    topology.write_text(json.dumps({"ha_web_topology": cluster.topology}), encoding="utf-8")
    settings = {
        "ANSIBLE_COLLECTIONS_PATH": f"{packages}/debops/_data/ansible/collections:{REPO}/.collections",
        "PYTHONPATH": f"{REPO}/tests:{packages}",
        # It is written for earlier versions of ansible-core.
        "ANSIBLE_INJECT_FACT_VARS": "true",
        "ANSIBLE_ALLOW_BROKEN_CONDITIONALS": "true",
    }
    return deployed(cluster, detail, _PEER_PLAYBOOK, f"--extra-vars=@{topology}", settings=settings)


# Failover


def losses(cluster: Cluster, detail: Detail) -> list[float]:
    """Cut the master's power a few times; return the outages, each within the bound of the cluster's topology."""
    outages = []
    for turn in range(POWER_LOSSES):
        node = cluster.preferred_master
        detail(f"power loss of the master, {turn + 1} of {POWER_LOSSES}")
        outages.append(masters.power_loss(cluster, lambda _text: None).seconds)
        masters.returns(cluster, node, lambda _text: None)
    return outages


def with_defaults(inventory: Path) -> Path:
    """Return the inventory with the times that keepalived has by itself."""
    copied = _FOLDER / "inventory"
    shutil.rmtree(copied, ignore_errors=True)
    shutil.copytree(inventory, copied)
    (copied / "group_vars/all/times.yml").write_text(json.dumps(DEFAULTS) + "\n", encoding="utf-8")
    return copied


def bounds(cluster: Cluster) -> dict[str, float]:
    """Return what the topology promises."""
    service = cluster.topology["virtual_services"][0]
    return {
        "power loss of the master": cluster.router["failover_s"],
        "web server that refuses": service["ejection_refused_s"],
        "web server that is silent": service["ejection_s"],
    }


# All of it


def measure(cluster: Cluster) -> dict[str, Any]:
    """Return all figures."""
    _FOLDER.mkdir(parents=True, exist_ok=True)
    own = Cluster(with_defaults(cluster.inventory))
    steps = Steps(6)
    runs: dict[str, Runs] = {}
    with steps.step("0.5.0") as detail:
        runs[EARLIER] = deployed(cluster, detail, "lvs.ha_web.site", archive=_RELEASE)
    with steps.step("whole") as detail:
        runs[WHOLE] = deployed(cluster, detail, "lvs.ha_web.site")
        detail("no pipelining, and Mitogen")
        runs |= other_ways(cluster)
    with steps.step("failover") as detail:
        outages = {"lvs.ha_web": losses(cluster, detail)}
        detail("keepalived's own times are deployed")
        playbook.output(own.engine, own.inventory, SITE)
        outages["keepalived's own"] = losses(own, detail)
        detail("power losses of the master")
    stated = versions(cluster)
    with steps.step("peer") as detail:
        runs[PEER] = peer(cluster, detail)
    with steps.step("the same") as detail:
        runs[SAME] = deployed(cluster, detail, "lvs.ha_web.site", *_SAME)
    playbook.output(cluster.engine, cluster.inventory, _SHARED / "destroy.yml")
    with steps.step("WordPress") as detail:
        runs["WordPress on three web servers"] = wordpress(detail)
    return {
        "date": datetime.now(timezone.utc).date().isoformat(),
        "versions": stated,
        "runs": {name: {kind: asdict(run) for kind, run in kinds.items()} for name, kinds in runs.items()},
        "bounds": {"lvs.ha_web": bounds(cluster), "keepalived's own": bounds(own)},
        "outages": outages,
    }


# Tables for people


def _row(runs: Mapping[str, Any], name: str, kind: str) -> tuple[str, ...]:
    """Return a run's figures, with their ratios to 0.5.0, or for four daemons to the peer."""
    run, base = runs[name][kind], runs[PEER if name in (PEER, SAME) else EARLIER].get(kind)
    cells = [f"{kind}: {name}"]
    for key in ("seconds", "calls"):
        cells += [f"{run[key]:.0f}", f"{run[key] / base[key]:.2f}" if base else ""]
    return (*cells, *(str(run[key]) for key in ("tasks", "lines", "skipping")))


def page(record: dict[str, Any]) -> str:
    """Return the figures as Markdown."""
    runs = record["runs"]
    stated = ", ".join(f"{name} {number}" for name, number in record["versions"].items())
    rows = [_row(runs, name, kind) for kind in (FIRST, AGAIN, DEPLOY) for name in runs if kind in runs[name]]
    promised, lost = record["bounds"], record["outages"]
    faults = [
        (
            name,
            *(
                cell
                for whose in ("lvs.ha_web", "keepalived's own")
                for cell in (
                    f"{promised[whose][name]:.2f}",
                    " ".join(f"{one:.2f}" for one in lost[whose]) if name == "power loss of the master" else "",
                )
            ),
        )
        for name in promised["lvs.ha_web"]
    ]
    return "\n\n".join(
        [
            f"Measured on {record['date']} with {stated}.",
            table(("run", "seconds", "ratio", "calls", "ratio", "tasks", "lines", "of them skipping"), rows),
            "Seconds until a fault is over for clients, by configuration:",
            table(("fault", "bound", "outages", "bound with keepalived's own times", "outages"), faults),
        ]
    )


if __name__ == "__main__":
    sys.exit(command("bench.site", __doc__, measure, page))
