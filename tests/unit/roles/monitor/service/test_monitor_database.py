# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The database in the state, and what is found wrong with it."""

from __future__ import annotations

from itertools import product
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.lvs.ha_web.plugins.plugin_utils import _monitor
from ha_web.monitor.configuration import Configuration
from ha_web.monitor.view import Seen
from unit.roles.monitor.service.cluster import BACKUP, DEAD, MASTER, NOW, REFUSING, SILENT, configuration, seen, unit
from unit.roles.monitor.service.test_monitor_state import Changes, codes, told
from unit.support.monitor_examples import DATABASE_VIP, GROUPS, VALUES, topology, with_database

WATCHER = "ha-web-database-watcher"


def written(*members: str, **variables: Any) -> dict[str, Any]:
    known = with_database(*members, **variables)
    return _monitor.configuration(known, known["groups"], "lvs1", VALUES)


def configured(folder: Path, *members: str, **variables: Any) -> Configuration:
    """With nodes and tiers as the role would configure them."""
    made = written(*members, **variables)
    return configuration(folder, **{key: made[key] for key in ("tiers", "nodes", "database_vip")})


def host(mariadb: str = "running", watcher: str = "", keepalived: str = "running") -> str:
    units = unit("mariadb", mariadb) + unit(WATCHER, watcher or mariadb) + unit("keepalived", keepalived)
    return f"node_time_seconds {NOW}\n{units}"


def figures(age: float = 1, lag: int = 0, **changes: int) -> str:
    """As watch.py writes them."""
    state = {"serving": 1, "writer": 0, "donor": 0, "votes": 3, **changes}
    values = {**state, "lag_transactions": lag, "timestamp_seconds": int(NOW - age)}
    return "".join(f"ha_web_database_{name} {one}\n" for name, one in values.items())


def member(**changes: int) -> Seen:
    return seen(host() + figures(**changes), host() + figures(**{"age": 6, **changes}))


def nodes(**by_name: Seen) -> Changes:
    return {(name, "node"): one for name, one in by_name.items()}


STOPPED, OUTSIDE = seen(host("stopped")), member(serving=0, votes=0)
JOINING = seen(host("stopped") + 'ha_web_unit_activating{unit="mariadb"} 1\n')
ARBITRATOR = seen(unit("ha-web-garbd", "running"))
THREE = {"db1": member(writer=1), "db2": member(), "db3": member()}
TWO = {"db1": member(writer=1, votes=2), "db3": member(votes=2)}
NO_WRITER, DEGRADED = ["c no_writer"], ["w database_degraded"]
LAST = "The next loss can stop it."

# What differs from THREE, the findings, and words of the first.
FOUND: dict[str, tuple[dict[str, Seen], list[str], str]] = {
    "all is well": ({}, [], "lvs1 is master, db1 is the database's writer."),
    "stopped everywhere": (dict.fromkeys(THREE, STOPPED), NO_WRITER, "lvs.ha_web.database_recover"),
    "just stopped everywhere": (dict.fromkeys(THREE, seen(host())), NO_WRITER, WATCHER),
    "stopped and disabled everywhere": (dict.fromkeys(THREE, seen("")), NO_WRITER, "db3 is stopped."),
    "all wait": (dict.fromkeys(THREE, JOINING), NO_WRITER, "journalctl --unit=mariadb"),
    "all hosts gone": (dict.fromkeys(THREE, DEAD), NO_WRITER, "db1 does not answer"),
    "no majority": ({"db1": OUTSIDE, "db2": DEAD, "db3": DEAD}, NO_WRITER, "db1 is outside the cluster"),
    "most are out, one is unknown": ({"db1": REFUSING, "db2": STOPPED, "db3": STOPPED}, NO_WRITER, "db1 gives no"),
    "nobody has the VIP": ({"db1": member()}, NO_WRITER, "--unit=keepalived"),
    "two writers": ({"db2": member(writer=1)}, ["c two_writers"], f"Each holds {DATABASE_VIP}"),
    "a dead writer's last words": (
        {**TWO, "db2": member(writer=1)._replace(failures=1)},
        DEGRADED,
        f"has 2 of 3 votes. {LAST}",
    ),
    "member stopped": ({**TWO, "db2": STOPPED}, DEGRADED, f"has 2 of 3 votes: db2 is stopped. {LAST}"),
    "member cut off": ({**TWO, "db2": OUTSIDE}, DEGRADED, "On db2, journalctl --unit=mariadb shows why."),
    "host gone": ({**TWO, "db2": DEAD}, DEGRADED, f"db2 does not answer. {LAST} Start db2"),
    "host just gone": ({**TWO, "db2": SILENT}, DEGRADED, "db2 gives no metrics"),
    "a donor lags while another joins": (
        {"db2": JOINING, "db3": member(donor=1, lag=500)},
        DEGRADED,
        "3 of 3 votes: db2 has not joined yet. It survives the next loss.",
    ),
    "the writer votes and its exporter is off": ({"db1": REFUSING}, ["w database_unknown"], "node-exporter"),
    "the writer votes and is out of reach": ({"db1": DEAD}, ["c database_down"], "db1 does not answer"),
    "lag": ({"db2": member(lag=28)}, ["w database_lag"], "now by 28 transactions"),
    "lag of a moment": ({"db2": seen(host() + figures(lag=28), host() + figures(age=6))}, [], ""),
    "lag in one file": ({"db2": seen(host() + figures(lag=28))}, [], ""),
    "old figures": ({"db2": member(age=16)}, ["w database_stale"], WATCHER),
    "old figures of the writer": ({"db1": member(age=16, writer=1)}, ["c database_stale"], WATCHER),
    "watcher stopped": ({"db2": seen(host(watcher="stopped"))}, ["w database_stale"], WATCHER),
    "keepalived stopped": ({"db2": seen(host(keepalived="stopped") + figures())}, ["c unit_down"], "keepalived"),
}


@pytest.fixture(scope="module")
def three(tmp_path_factory: pytest.TempPathFactory) -> Configuration:
    return configured(tmp_path_factory.mktemp("three"), *THREE)


def words(made: dict[str, Any]) -> str:
    return " ".join(f"{one['text']} {one['remedy']}" for one in made["findings"]) or made["verdict"]["text"]


@pytest.mark.parametrize("name", FOUND)
def test_a_cause_has_one_finding(three: Configuration, name: str) -> None:
    changes, expected, text = FOUND[name]
    made = told(three, nodes(**{**THREE, **changes}))
    assert codes(made) == expected
    assert text in words(made)
    assert all(one["remedy"].endswith(".") and one["text"].endswith(".") and one["nodes"] for one in made["findings"])


def test_all_is_well_only_with_one_writer_and_all_members(three: Configuration) -> None:
    kinds = [member(writer=1), member(), member(age=16), seen(host()), STOPPED, JOINING, OUTSIDE, DEAD, SILENT]
    for picked in product(range(len(kinds)), repeat=3):
        made = told(three, nodes(**{name: kinds[number] for name, number in zip(THREE, picked)}))
        assert (made["verdict"]["level"] == "ok") == (sorted(picked) == [0, 1, 1]), picked


def test_it_is_in_the_state(three: Configuration) -> None:
    made = told(three, nodes(db1=member(writer=1, votes=2), db2=DEAD, db3=member(votes=2, donor=1, lag=3)))
    assert made["database_cluster"] == {
        "vip": DATABASE_VIP,
        "writers": ["db1"],
        "votes": 2,
        "declared_votes": 3,
        "voters": {
            "db1": {"state": "synced", "lag": 0},
            "db2": {"state": "down", "lag": None},
            "db3": {"state": "donor", "lag": 3},
        },
    }
    assert made["routers"] == []


def test_one_member(tmp_path: Path) -> None:
    cluster = configured(tmp_path, "db1")
    assert told(cluster, nodes(db1=member(writer=1, votes=1)))["verdict"]["level"] == "ok"
    assert codes(told(cluster, nodes(db1=STOPPED))) == codes(told(cluster, nodes(db1=DEAD))) == NO_WRITER


def test_five_members_survive_another_loss(tmp_path: Path) -> None:
    cluster = configured(tmp_path, *THREE, "db4", "db5")
    made = told(cluster, nodes(**THREE, db4=DEAD, db5=STOPPED))
    assert codes(made) == DEGRADED
    assert "3 of 5 votes: db5 is stopped, db4 does not answer. It survives the next loss." in words(made)


def test_a_member_that_joins_hides_no_host_that_is_gone(tmp_path: Path) -> None:
    serving = {"db1": member(writer=1, votes=4), "db2": member(votes=4), "db3": member(votes=4)}
    made = told(configured(tmp_path, *THREE, "db4", "db5"), nodes(**serving, db4=JOINING, db5=DEAD))
    assert [one["nodes"] for one in made["findings"]] == [["db4", "db5"]]
    assert made["database"][3]["units"] == {"mariadb": "starting", WATCHER: "starting", "keepalived": "running"}


@pytest.mark.parametrize(
    ("changes", "text"),
    [
        ({"db1": member(writer=1), "db3": member()}, "All is well"),
        ({"db2": DEAD}, f"2 of 3 votes: db2 does not answer. {LAST}"),
        (
            {"db2": seen(unit("ha-web-garbd", "stopped"))},
            f"db2 is stopped. {LAST} On db2, journalctl --unit=ha-web-garbd",
        ),
        ({}, "db2 is outside the cluster"),
        ({"db3": STOPPED}, "2 of 3 votes: db3 is stopped."),
        ({"db1": member(writer=1), "db3": JOINING}, f"3 of 3 votes: db3 has not joined yet. {LAST}"),
    ],
)
def test_two_members_and_an_arbitrator(tmp_path: Path, changes: dict[str, Seen], text: str) -> None:
    cluster = configured(tmp_path, *TWO, ha_web_database_arbitrator="db2")
    made = told(cluster, nodes(**{**TWO, "db2": ARBITRATOR, **changes}))
    assert codes(made) in ([], DEGRADED)
    assert text in words(made)


@pytest.mark.parametrize("state", ["master", "backup", "fault"])
def test_the_database_s_router_on_directors_is_none_of_theirs(tmp_path: Path, state: str) -> None:
    assert [one["name"] for one in written("lvs1", "lvs2", "db3")["routers"]] == ["ha_web_ipv4"]
    cluster = configured(tmp_path, "lvs1", "lvs2", "db3")
    router = (
        f'ha_web_vrrp_state{{router="ha_web_database",state="{state}"}} 1\n'
        f'ha_web_vrrp_since_timestamp_seconds{{router="ha_web_database"}} {NOW - 1}\n'
        f'ha_web_vip_held{{router="ha_web_database",vip="{DATABASE_VIP}",interface="eth0"}} 1\n'
    )
    first, second = MASTER.text() + router + figures(), BACKUP.text() + router + figures(writer=1)
    made = told(cluster, nodes(lvs1=seen(first), lvs2=seen(second), db3=member()))
    assert made["verdict"]["text"].endswith("lvs1 is master, lvs2 is the database's writer.")


def test_a_member_with_another_router_stays_a_host_of_routers() -> None:
    other = {"name": "mail", "hosts": ["db1", "db2"], "vips": ["192.0.2.120"]}
    made = written(*THREE, ha_web_virtual_routers=[{"name": "main", "vips": ["192.0.2.100"]}, other])
    assert [one["name"] for one in made["nodes"] if "routers" in one["groups"]] == ["db1", "db2"]


def test_a_cluster_without_one_has_no_trace_of_it(tmp_path: Path) -> None:
    assert "database_vip" not in _monitor.configuration(topology(), GROUPS, "lvs1", VALUES)
    assert "database_cluster" not in told(configuration(tmp_path), {})
