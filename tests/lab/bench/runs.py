# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Runs without a change on three hosts, by stock Ansible: in a release, and after its upgrade to this tree.

Makes the cluster, writes build/bench-runs.md, and removes the cluster.
"""

from __future__ import annotations

import argparse

from .. import stock
from ..faults.hosts import wait_until_whole
from ..report import LabError, Steps, say
from ..settings import BUILD, REPO
from ..visited_site import VisitedSite
from .ipvs import table
from .site import Run, reading

_PLAYBOOKS = ("site", "audit")


def measure(site: VisitedSite, release: str) -> list[Run]:
    """Deploy a release, or this tree, and run each playbook.

    Raises:
        LabError: one of them changed something.
    """
    site.deploy(release)
    wait_until_whole(site.cluster)
    archive = REPO / f"tests/releases/lvs-ha_web-{release}.tar.gz" if release else None
    with stock.controller(site.cluster, archive, pipelined=site.cluster.nodes) as controller:
        runs = [reading(controller.run(f"lvs.ha_web.{name}")) for name in _PLAYBOOKS]
    if any(run.changed for run in runs):
        raise LabError("a run that should change nothing changed something")
    return runs


def page(before: list[Run], after: list[Run]) -> str:
    def cells(old: float, new: float) -> tuple[str, ...]:
        return f"{old:.0f}", f"{new:.0f}", f"{new / old:.2f}"

    rows = [
        (name, *cells(old.seconds, new.seconds), *cells(old.calls, new.calls), *cells(old.tasks, new.tasks))
        for name, old, new in zip(_PLAYBOOKS, before, after)
    ]
    heads = (word for figure in ("s", "calls", "tasks") for word in (f"{figure} before", "after", "ratio"))
    return table(("playbook", *heads), rows)


def main() -> None:
    parser = argparse.ArgumentParser(prog="lab.bench.runs", description=__doc__)
    parser.add_argument("--release", default="0.5.0", help="one of tests/releases")
    site, steps, runs = VisitedSite("bench-runs"), Steps(2), []
    releases = (parser.parse_args().release, "")
    del site.groups["outside"]["hosts"]["plain"]
    with site.nodes():
        for release in releases:
            with steps.step(release or "this tree"):
                runs.append(measure(site, release))
    (BUILD / "bench-runs.md").write_text(f"{page(*runs)}\n", encoding="utf-8")
    say(page(*runs))


if __name__ == "__main__":
    main()
