# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The floating address moves when it must, and only then."""

from concurrent.futures import ThreadPoolExecutor

from lab import playbook
from lab.faults.hosts import now, wait_until_whole
from lab.in_nodes.provider_api import TOKEN
from lab.measure import quarantine, status
from lab.provider import FLOATING, PUBLIC, visit
from lab.report import wait_for


def codes(seen):
    return {one["code"] for one in seen["faults"]}


def quarantines_after(cluster, at):
    wait_for("the time in which a bad link is found", lambda: now(cluster) > at + 8, 30, every=1)
    return quarantine.log(cluster, "host2", at)


def test_token_and_key_are_roots_alone(cluster):
    for host in cluster.web:
        search = (
            f'grep -rlsF -e {TOKEN} -e "$(wg show hawebwg private-key)" /etc /var/lib/ha-web* /var/log /run/ha-web*'
        )
        assert sorted(cluster.run(host, f"{search} | xargs stat --format '%U %a %n'").splitlines()) == [
            "root 600 /etc/ha-web-floating-address/settings.json",
            "root 600 /etc/wireguard/ha-web/private.key",
        ]


def test_status_shows_the_holder(cluster, provider):
    wait_until_whole(cluster)
    seen = status.wait_until(cluster, "host3", "no fault", lambda seen: not seen["faults"])
    assert f"{FLOATING}: on {provider.holder()}" in seen["text"]


def test_visitors_who_wait_for_a_page_get_it_after_a_move(cluster, provider):
    with ThreadPoolExecutor(6) as pool:
        waiting = [pool.submit(visit, cluster, FLOATING, "/visitor.php?wait=15") for _one in range(6)]
        count = "ss -Hnt state established dport = :443 | wc --lines"
        wait_for("six connections", lambda: int(cluster.run("client", count)) == 6, 10)
        cluster.run("host1", "ha-web floating-address leave")
        assert provider.holder() == "host2"
        assert not any(one.done() for one in waiting)
    cluster.run("host1", "systemctl restart ha-web-floating-address")
    assert {one.result()[0].split()[1] for one in waiting} == set(cluster.web)


def test_changes_at_the_provider_are_repaired(cluster, provider):
    provider.api(holder=PUBLIC["host3"])
    assert len(visit(cluster, FLOATING, times=9)) == 9
    provider.wait_for_holder("host1")
    provider.api(holder="")
    provider.wait_for_holder("host1")


def test_pause_and_restart_move_nothing(cluster, provider):
    moves, since = provider.api()["moves"], cluster.command_at("host1", "systemctl restart ha-web-floating-address")
    cluster.run("host1", "ha-web floating-address arrive")
    at = provider.pause("host1", 1.5)
    assert len(visit(cluster, FLOATING, times=30)) == 30
    assert quarantines_after(cluster, at) == []
    assert provider.api()["moves"] == moves
    said = cluster.run("host2", f"journalctl --since=@{since:.0f} --unit=keepalived --unit=mariadb")
    assert [one for one in ("MASTER", "Removing service", "New COMPONENT") if one in said] == []


def test_longer_pause_is_no_sickness(cluster, provider):
    at = provider.pause("host3", 2.2)
    assert quarantines_after(cluster, at) == []


def test_failing_api_is_a_finding_and_no_failover(cluster, provider):
    before = provider.api()
    with provider.failing(429):
        seen = status.wait_until(cluster, "host2", "the finding", lambda x: codes(x) == {"floating_address_api"})
        assert "429 rate_limit_exceeded" in seen["text"]
        assert TOKEN not in seen["text"]
        assert cluster.holders() == ["host1"]
        assert len(visit(cluster, FLOATING, times=6)) == 6
    status.wait_until(cluster, "host2", "no fault", lambda seen: not seen["faults"])
    assert provider.api()["moves"] == before["moves"]


def test_planned_stop_waits_for_the_api(cluster, provider):
    with provider.failing(500):
        said = playbook.refused(cluster.engine, cluster.inventory, "lvs.ha_web.switchover")
    assert "The floating address must leave host1 first" in " ".join(said.split())
    provider.wait_for_holder("host2", "host3")
    playbook.output(cluster.engine, cluster.inventory, "lvs.ha_web.switchover", "-e", "back=true")
