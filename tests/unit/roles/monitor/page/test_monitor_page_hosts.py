# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The first screen of three hosts that do everything: their jobs, backups, certificates and updates."""

import re

import pytest
from lab.settings import BUILD
from playwright.sync_api import expect
from unit.roles.monitor.page import monitor_states as states
from unit.roles.monitor.page.test_monitor_page import HOSTILE, contrasts, repeat_last_state
from unit.roles.monitor.service import test_monitor_acme as acme
from unit.roles.monitor.service import test_monitor_backups as backups
from unit.roles.monitor.service import test_monitor_database as database
from unit.roles.monitor.service import test_monitor_storage as storage
from unit.roles.monitor.service import test_monitor_updates as updates
from unit.roles.monitor.service.cluster import DEAD, NOW, configuration
from unit.roles.monitor.service.test_monitor_state import told

MEMBERS = ("db1", "db2", "db3")
WHO = {"user": "admin", "role": "operator"}


def three_hosts(folder, *, lost=False):
    """With ``lost``, host1 has lost power."""
    members = {name: database.member(writer=int(name == "db2")) for name in MEMBERS} | ({"db1": DEAD} if lost else {})
    galera = told(database.configured(folder, *MEMBERS), database.nodes(**members))
    bricks = storage.of(storage.replicated(folder), **({"store1": DEAD} if lost else {}))
    state = states.director_down() if lost else states.healthy()
    state["directors"].append(states.renamed(states.healthy()["directors"][1], "lvs2", "lvs3"))
    if lost:
        state["web"][0]["reach"] = state["services"][0]["servers"][0]["state"] = "down"
    state |= {key: galera[key] for key in ("database", "database_cluster")}
    state["replicated_storage"] = bricks["replicated_storage"]
    state["tiers"] = [one for one in galera["tiers"] if one["name"] in ("database", "replicated_storage")]
    for number in "123":
        for job in ("lvs", "web", "db", "store"):
            state = states.renamed(state, job + number, f"host{number}")
    return state


def jobs(page, host):
    return page.locator(f".host[data-key='{host}'] li")


def tile(page, title):
    return page.locator(f".upkeep [data-key={title}] summary")


@pytest.mark.parametrize(("width", "height"), [(1280, 720), (360, 780)])
def test_three_hosts_and_their_upkeep_are_on_the_first_screen(look, monitor, tmp_path, width, height):
    monitor.state = three_hosts(tmp_path)
    page = look(width=width)
    page.screenshot(path=BUILD / f"pictures/hosts-{width}.png")
    expect(page.locator(".host h3")).to_have_text(["host1", "host2", "host3"])
    expect(jobs(page, "host1")).to_have_text(
        ["Director10.0.0.100master", "Web server38.4/sup", "Databasesynced", "Storageok"]
    )
    expect(jobs(page, "host2").nth(2)).to_have_text("Database192.0.2.110writer")
    expect(page.locator(".topology")).to_have_count(0)
    expect(page.locator(".upkeep b")).to_have_text(["Backups", "Certificates", "Updates"])
    assert page.locator(".upkeep, .host").evaluate_all(
        "(all, height) => all.every((one) => one.getBoundingClientRect().bottom <= height)", height
    )
    assert page.evaluate("document.documentElement.scrollWidth") == width
    jobs(page, "host3").get_by_role("link", name="Web server").click()
    expect(page).to_have_url(re.compile("#/server/host3$"))


@pytest.mark.parametrize("scheme", ["light", "dark"])
def test_lost_host_is_one_red_card(look, monitor, tmp_path, scheme):
    monitor.state = three_hosts(tmp_path, lost=True)
    page = look(color_scheme=scheme)
    page.screenshot(path=BUILD / f"pictures/hosts-lost-{scheme}.png")
    expect(page.locator(".host")).to_have_class(["card host bad", "card host good", "card host good"])
    expect(jobs(page, "host1").locator(".badge")).to_have_text(["down"] * 4)
    expect(page.get_by_role("region", name="Hosts").locator(".aside")).to_have_text("10.0.0.100 on host2")
    assert [one for one in contrasts(page) if one[0] < 4.5] == []


def test_floating_address_is_the_entrance(look, monitor, tmp_path):
    monitor.state = three_hosts(tmp_path) | {"floating_address": {"address": "203.0.113.100", "holder": "host3"}}
    page = look()
    expect(page.get_by_role("region", name="Hosts").locator(".aside")).to_have_text("203.0.113.100 on host3")
    expect(page.locator(".host [data-key=Director] .address")).to_have_text(["", "", "203.0.113.100"])


def test_old_data_claims_nothing(look, monitor, tmp_path):
    monitor.state = three_hosts(tmp_path) | {"backups": backups.of(tmp_path, "all is well")["backups"]}
    page = look(clock=True)
    repeat_last_state(page, monitor)
    monitor.stream, monitor.silent = "silent", True
    page.clock.run_for(11_500)
    expect(page.locator(":is(.host, .upkeep) .badge")).to_have_text(["unknown"] * 18)


def test_long_names_stay_text_and_fit(look, monitor, tmp_path):
    state = three_hosts(tmp_path) | {"certificates": {"w" * 60 + HOSTILE.replace("/", ""): 1}}
    monitor.state = states.renamed(state, "host1", "h" * 60 + HOSTILE)
    page = look(width=360)
    tile(page, "Certificates").click()
    expect(page.locator(".host h3").first).to_contain_text("<img src=x")
    assert page.evaluate("document.documentElement.scrollWidth") == 360


def test_certificates_and_updates(look, monitor, tmp_path):
    def certificate(name):
        return database.nodes(web1=acme.CERTIFICATES[name][0], web2=acme.CERTIFICATES[name][1])

    def show(changes):
        made = told(configuration(tmp_path), changes) | WHO
        # The page gets states of today.
        moved = monitor.news()["at"] - NOW + 3600
        monitor.state = made | {"certificates": {x: end and end + moved for x, end in made["certificates"].items()}}

    page = look()
    expect(tile(page, "Certificates")).to_have_text("Certificates300 days leftthis monitor")
    expect(tile(page, "Backups")).to_contain_text("none")
    for title, changes, words, tone in (
        ("Certificates", certificate("due"), "29 days left", "good"),
        ("Certificates", certificate("two failures"), "29 days left", "fair"),
        ("Certificates", certificate("none yet"), "missing", "bad"),
        ("Certificates", certificate("expired"), "expired", "bad"),
        ("Updates", updates.web1(), "none pending", "good"),
        ("Updates", updates.FOUND["nothing"][0], "3 pending", "calm"),
        ("Updates", updates.FOUND["pending"][0], "6 security updates", "fair"),
        ("Updates", updates.FOUND["a window comes"][0], "6 security updates", "calm"),
        ("Updates", updates.FOUND["next release"][0], "wrong sources", "fair"),
        ("Updates", updates.FOUND["a mirror's outage"][0], "unknown", "unsure"),
        ("Updates", updates.FOUND["rebooting"][0], "web1 rebooting", "fair"),
        ("Updates", updates.FOUND["stopped"][0], "web1 stopped", "fair"),
    ):
        show(changes)
        expect(tile(page, title).locator(f".badge.{tone}")).to_have_text(words)
