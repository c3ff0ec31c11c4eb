# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Hosts and links fail while people use the site. Nothing that was confirmed is lost."""

from functools import partial

import pytest
from lab.faults import hosts
from lab.measure.people import LEISURELY, UPLOADS, People
from lab.measure.storage import Storage
from lab.provider import PUBLIC, Provider
from lab.report import wait_for
from lab.settings import BUILD, SLACK_S

API_S = 2
BOUND_S = 10 + API_S + SLACK_S
# Molecule shows nothing until the tests have ended.
LOG = BUILD / "faults/rented.log"


def cut(people, host, *, links):
    """The host still reaches visitors and the API, so it could fight for the address."""
    cluster = people.cluster
    others = (cluster.web * 2)[cluster.web.index(host) + 1 :][:links]
    with Provider(cluster).cut(host, *others) as at:
        people.wait_until_served(at + 30)
        health = f"curl --silent --fail --max-time 5 -o /dev/null http://{PUBLIC[host]}/health && echo works; true"
        wait_for("a true answer at /health", lambda: bool(cluster.run("client", health)) == (links == 1), 20)
    return at


FAULTS = {**hosts.FAULTS, "cut-off": partial(cut, links=2), "one-link": partial(cut, links=1)}
CASES = [
    pytest.param(name, host, marks=() if host == "host1" else pytest.mark.soak)
    for host in ("host1", "host2", "host3")
    for name in ("one-link", "cut-off", "reboot", "power-loss")
]


@pytest.mark.parametrize(("name", "host"), [*CASES, ("all-power-loss", "host2")])
def test_fault(cluster, provider, upload, name, host):
    hosts.wait_until_whole(cluster)
    before, storage = len(provider.api(move_s=API_S)["moves"]), Storage(cluster)
    with People(cluster, upload, LEISURELY) as people:
        result = hosts.inject(people, name, host, FAULTS)
        provider.wait_for_holder("host1")
    moves = [round(at - result.at, 1) for at, _to in provider.api()["moves"][before:]]
    answered = [one for one in result.requests if one.at > result.at and not one.error]
    first = {kind: round(min(x.end for x in answered if x.kind == kind) - result.at, 1) for kind in people.quick}
    LOG.parent.mkdir(parents=True, exist_ok=True)
    with LOG.open("a") as log:
        for file in (log, None):
            print(f"{result}; first answers after {first}; moves after {moves}", file=file)

    storage.wait_until_whole()
    copies = {one: storage.digests(one, UPLOADS) for one in storage.hosts}
    # Both are limits of session files. A cut-off host's late refusal brings the visitor a new cookie.
    anew = [one.end for one in result.failed if name == "cut-off" and f"of {host}: no session" in one.error]
    assert people.losses(copies, sorted(filter(None, [result.session_emptied_at, *anew]))) == []
    if name != "all-power-loss":
        assert len(moves) == (2 if host == "host1" and name != "one-link" else 0)
        assert people.failed(0 if name == "reboot" else result.at + BOUND_S) == []
        assert max(first.values()) < BOUND_S
