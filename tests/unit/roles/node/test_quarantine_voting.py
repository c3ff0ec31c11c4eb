# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Three voters that exchange their reports, beat by beat."""

import json

import pytest
from ha_web.quarantine.model import ABSENT, EVERY_TIER, Case, Gauge, Reading, Report, Symptom, parse
from ha_web.quarantine.voting import Voter
from hypothesis import given, settings
from hypothesis import strategies as st

HOSTS, KINDS = ["a", "b", "c"], ("memory", "brick_disk", "database_disk", "mount", "php")
BEAT_S, PROBATION_S = 0.5, 20


class Cluster:
    def __init__(self):
        self.voters = {host: Voter(HOSTS, dict.fromkeys(EVERY_TIER, HOSTS), PROBATION_S) for host in HOSTS}
        self.votes, self.now = {host: {} for host in HOSTS}, 0
        self.run(1)

    def run(self, seconds, dead="", mute="", idle="", **levels):
        """Levels are named as a_memory, or ab for a link. Return who is out in the end, by tier."""
        for _beat in range(int(seconds / BEAT_S)):
            self.now += BEAT_S
            reports = {host: self.report(host, dead, idle, levels) for host in HOSTS if host not in dead + mute}
            self.votes |= {host: self.voters[host].vote(reports, self.now) for host in reports}
        self.out = self.voters[min(reports)].out
        return {tier: one.host for tier, one in self.out.items()}

    def report(self, host, dead, idle, levels):
        def symptom(name):
            return Symptom(levels.get(name, 0), levels.get(name, 0), "fails")

        out = self.voters[host].out
        left = [tier for tier, one in out.items() if one.host == host]
        links = {peer: symptom("".join(sorted(host + peer))) for peer in HOSTS if peer != host}
        return Report(
            symptoms={kind: symptom(f"{host}_{kind}") for kind in KINDS},
            links=links,
            silent=[*dead, *(peer for peer, one in links.items() if one.level == 10)],
            serves=[tier for tier in EVERY_TIER if tier not in left and host not in idle],
            pool=[one for one in HOSTS if one not in idle + out.get("web", Case("", "")).host],
            votes=self.votes[host],
            left=left,
            starting=levels.get("starting") == host,
        )


def everywhere(host):
    return dict.fromkeys(EVERY_TIER, host)


@pytest.mark.parametrize(
    ("state", "out"),
    [
        ({"a_brick_disk": 20}, {"web": "a", "replicated_storage": "a"}),
        ({"a_brick_disk": 20, "b_php": 20}, {"web": "a", "replicated_storage": "a"}),
        ({"b_database_disk": 20, "a_database_disk": 2}, {"database": "b"}),
        ({"c_memory": 2}, everywhere("c")),
        ({"mute": "a"}, everywhere("a")),
        ({"ab": 3, "ac": 3}, everywhere("a")),
        ({"ab": 10}, everywhere("b")),
        ({"a_php": 5}, {"web": "a"}),
        ({"ab": 10, "starting": "a"}, {}),
        ({"ab": 3, "ac": 3, "starting": "b"}, everywhere("a")),
        ({"a_memory": 0.9}, {}),
        ({"a_brick_disk": 9, "b_brick_disk": 3}, {}),
        ({"ab": 3, "ac": 3, "bc": 2}, {}),
        ({"a_php": 5, "b_mount": 2, "c_mount": 2}, {}),
        ({"a_php": 5, "idle": "bc"}, {}),
        ({"a_database_disk": 20, "idle": "b"}, {}),
        ({"mute": "bc"}, {}),
    ],
    ids=str,
)
def test_who_goes(state, out):
    assert Cluster().run(6, **state) == out


def test_relapse_doubles_the_probation():
    cluster = Cluster()
    for probations in (1, 2, 4, 8, 16, 16):
        assert cluster.run(3, a_memory=2) == cluster.run(probations * PROBATION_S - 1) == everywhere("a")
        assert cluster.run(8) == {}


def test_less_keeps_a_host_out_and_a_second_stays_in():
    cluster = Cluster()
    cluster.run(3, a_memory=2)
    assert cluster.run(99, a_memory=0.6) == cluster.run(99, a_memory=10, b_memory=10) == everywhere("a")


def test_host_that_is_well_makes_room_for_a_sick_one():
    cluster = Cluster()
    cluster.run(3, a_memory=2)
    assert cluster.run(10, b_memory=2) == everywhere("b")


def test_backlog_after_a_return_takes_nobody_out():
    cluster = Cluster()
    cluster.run(3, a_memory=2)
    cluster.run(PROBATION_S + 2)
    assert cluster.run(6, b_php=5) == {}
    assert cluster.run(10, b_php=5) == {"web": "b"}


def test_quorum_takes_a_sick_host_back_when_another_dies():
    cluster = Cluster()
    cluster.run(3, a_brick_disk=20)
    assert cluster.run(1.5, a_brick_disk=20, dead="b").get("replicated_storage") != "a"


def test_dead_host_returns_without_probation_but_not_over_one_link():
    cluster = Cluster()
    assert cluster.run(9, dead="a") == {"database": "a", "replicated_storage": "a"}
    assert {one.kind for one in cluster.out.values()} == {ABSENT}
    assert cluster.run(9, mute="a") == {}
    cluster.run(9, dead="a")
    assert cluster.run(9, ab=10) == everywhere("a")


NAMES = st.sampled_from(["ab", "ac", "bc", *(f"{host}_{kind}" for host in HOSTS for kind in KINDS)])


@settings(deadline=None, max_examples=40)
@given(st.lists(st.tuples(st.integers(1, 20), st.dictionaries(NAMES, st.integers(0, 20), max_size=3)), max_size=5))
def test_one_is_back_before_the_next_goes_and_all_return(phases):
    cluster, before = Cluster(), {}
    for beats, levels in phases:
        for _beat in range(beats):
            out = cluster.run(BEAT_S, **levels)
            assert all(before.get(tier, host) == host for tier, host in out.items())
            before = out
    assert cluster.run(5 * PROBATION_S) == {}


@pytest.mark.parametrize(
    ("readings", "level", "peak"),
    [([Reading(3)] * 4, 0, 3), ([Reading(3)] * 9, 3, 3), ([Reading(3, busy=True)] * 20, 0, 3)],
)
def test_only_what_lasts_accuses(readings, level, peak):
    gauge = Gauge(0)
    symptoms = [gauge.add(one, number * BEAT_S) for number, one in enumerate([Reading()] * 20 + readings)]
    assert symptoms[-1][:2] == (level, peak)


def test_report_of_a_later_release():
    report = Report(symptoms={"memory": Symptom(1, 2, "x")}, votes={"web": Case("a", "php"), "x": Case("a", "new")})
    read = parse(json.loads(json.dumps({**report._asdict(), "new": 1})))
    assert (read.symptoms["memory"].peak, read.votes) == (2, {"web": Case("a", "php")})
