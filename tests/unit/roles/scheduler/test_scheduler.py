# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Which planned times a server starts, on a clock that the test turns. The soak tasks has real servers and Galera."""

from __future__ import annotations

import json
import os
import pwd
import shlex
import time
from dataclasses import asdict, replace
from pathlib import Path

import pytest
from ansible_collections.lvs.ha_web.plugins.module_utils import _copy
from ansible_collections.lvs.ha_web.plugins.module_utils._application import live
from ansible_collections.lvs.ha_web.plugins.module_utils._application.model import MARK, Application
from ansible_collections.lvs.ha_web.plugins.plugin_utils._php import command_line
from ha_web.scheduler import fitness, settings, task
from ha_web.scheduler.daemon import Scheduler
from ha_web.scheduler.process import Termination
from ha_web.scheduler.settings import Settings, Task
from ha_web.scheduler.store import Result, Row, Store, StoreError, Version

NOON = 1_800_000_000 // 86400 * 86400 + 12 * 3600
USER = pwd.getpwuid(os.getuid()).pw_name
MINUTE = Task("job", "", "true", "minutely", ["minutely UTC"], 60, False, 300, "skip", "one", USER)


class Server:
    def __init__(self, folder: Path, monkeypatch: pytest.MonkeyPatch) -> None:
        self.now, self.started = NOON - 10, []
        monkeypatch.setattr(settings, "STATE", folder)
        monkeypatch.setattr(settings, "RUN", folder)
        monkeypatch.setattr(time, "time", lambda: self.now)
        monkeypatch.setattr(task, "start", lambda _key, planned, _claimed: not self.started.append(planned - NOON))
        self.shop = Application("shop", str(folder / "shop"), str(folder / "gate"), user=USER, group=folder.group())
        Path(self.shop.folder("one")).mkdir(parents=True)
        Path(self.shop.folder("one"), MARK).touch()
        Path(self.shop.current).symlink_to("releases/one")
        self.store = Store("web1", None)

    def declare(self, **keys) -> None:
        tasks = {"job": replace(MINUTE, **keys)}
        self.known = Settings("web1", ["web1", "web2"], "a", 5, "web1", None, {}, {"shop": self.shop}, tasks, {})
        self.scheduler = Scheduler(self.known)

    def at(self, *seconds, ends=True):
        for one in seconds:
            self.now = NOON + one
            report = self.scheduler.tick()["job"]
            if ends and self.started:
                self.store.finish("job", NOON + self.started[-1], Result("web1", self.now, 1, "", ""))
        return report

    def run(self, **keys) -> Result:
        self.declare(**keys)
        assert self.store.claim("job", Row(), NOON, overlap=False)
        task.Run(self.known, "job", NOON, Termination()).carry_out()
        return self.store.rows()["job"].last


@pytest.fixture
def server(tmp_path, monkeypatch):
    made = Server(tmp_path, monkeypatch)
    made.declare()
    return made


def test_each_time_starts_once_also_after_a_restart_and_a_step_of_the_clock(server):
    assert server.at(-5).state == "new"
    server.at(0, 1, 59, 60)
    server.declare()
    assert server.at(61, -600, 0, 60).state == "ok"
    assert server.started == [0, 60]


def test_clock_that_was_far_ahead_does_not_stop_tasks_for_as_long(server):
    server.at(86400, 30, 60)
    assert server.started[-1] == 60


def test_new_schedule_starts_nothing_of_the_past(server):
    server.now = NOON + 100
    server.declare(calendars=["*:*:30 UTC"], missed="run")
    server.at(100, 150)
    assert server.started == [150]


@pytest.mark.parametrize(
    ("keys", "expected"),
    [
        ({}, [720, 780, 840, 900, 960]),
        ({"start_within": 45}, [960]),
        ({"start_within": 10}, []),
        ({"start_within": 10, "missed": "run"}, [960]),
    ],
)
def test_times_that_were_missed(server, keys, expected):
    server.declare(**keys)
    assert (server.at(*range(980, 990)).state == "late") == (not expected)
    assert server.started == expected


def test_next_run_waits_for_the_last_or_for_its_lease(server):
    server.at(0, 50, ends=False)
    assert server.store.renew("job", NOON)
    assert (server.at(60, 109, ends=False).state, server.started) == ("running", [0])
    server.at(110, ends=False)
    assert server.started == [0, 60]


def test_times_that_are_lost_to_a_run_that_does_not_end_are_late(server):
    states = []
    for second in range(0, 540, 30):
        states.append(server.at(second, ends=False))
        server.store.renew("job", NOON)
    assert [(one.state, one.reason) for one in states[-2:]] == [
        ("running", ""),
        ("late", "its last run has not ended on web1"),
    ]
    assert server.at(520, 522).state == "running"


def test_run_whose_host_fell_silent_is_lost_and_not_repeated(server):
    server.declare(calendars=["12:00 UTC"])
    assert (server.at(0, 61, ends=False).state, server.started) == ("lost", [0])


def test_overlap(server):
    server.declare(overlap=True, calendars=["*:*:0/10 UTC"])
    server.at(0, 10, ends=False)
    assert server.started == [0, 10]


def test_of_two_that_have_read_the_same_row_one_wins(server):
    assert [Store(host, None).claim("job", Row(), NOON, overlap=True) for host in "ab"] == [True, False]


def test_claim_whose_answer_was_lost_starts_once(server, monkeypatch):
    claim = Store.claim

    def unanswered(*arguments):
        claim(*arguments)
        raise StoreError("timed out")

    monkeypatch.setattr(Store, "claim", unanswered)
    assert server.at(0, ends=False).state == "unknown"
    server.at(2, 4, ends=False)
    assert server.started == [0]


@pytest.mark.parametrize("application", ["shop", ""])
def test_nothing_starts_in_a_migration_and_nothing_is_missed(server, application):
    server.declare(application=application)
    live.pause(server.shop)
    report = server.at(0, 60, 121)
    assert (report.state, report.reason, server.started) == ("late", "shop is being migrated", [])
    live.resume(server.shop)
    server.at(122, 124, 126)
    assert server.started == [0, 60, 120]


@pytest.mark.parametrize("keys", [{}, {"application": "shop"}, {"backs_up": []}, {"servers": "all"}, {"missed": "run"}])
def test_copy_starts_nothing_and_its_successor_nothing_of_the_past(server, tmp_path, monkeypatch, keys):
    monkeypatch.setattr(_copy, "MARK", str(tmp_path / "mark"))
    Path(_copy.MARK).touch()
    server.declare(**keys)
    report = server.at(0, 1000)
    assert (report.state, report.late, server.started) == ("off", False, [])
    assert task.Run(server.known, "job", NOON, Termination()).claim() == "this cluster is a copy"
    assert fitness.hindrance(server.known, "shop") == "this cluster is a copy", "of workers"
    Path(_copy.MARK).unlink()
    assert server.at(1010).state == "new"
    server.at(1020)
    assert server.started == [1020]


def test_maintenance_is_not_lateness(server):
    server.declare(application="shop")
    Path(server.shop.maintenance_page).touch()
    assert (server.at(200).state, server.started) == ("maintenance", [])


@pytest.mark.parametrize(
    ("host", "version", "words"),
    [
        ("web2", Version("two", 9), "web1 has an older release than web2"),
        ("web2", Version("one", 0, paused=True), "shop is being migrated"),
        ("web2", Version("one", 9), ""),
        ("gone", Version("two", 9), ""),
    ],
)
def test_what_other_servers_have(server, host, version, words):
    Store(host, None).publish("shop", version)
    fitness.compare(server.known, fitness.own_versions(server.known), server.store.versions())
    assert fitness.hindrance(server.known, "shop") == words


def test_share_that_is_not_mounted(server):
    shop = replace(server.shop, mounts={"data": "/srv/shop-data"})
    known = replace(server.known, applications={"shop": shop}, shares={"/srv/shop-data": "/run/away"})
    assert fitness.hindrance(known, "shop") == "web1 lacks the share /srv/shop-data"


def test_run_has_its_release_and_tells_no_secret(server):
    server.shop = replace(server.shop, env={"API_KEY": "hunter2"})
    result = server.run(
        application="shop", command=r'seq 100; echo $API_KEY $HA_WEB_PLANNED; pwd; printf "\377"; exit 3'
    )
    assert result.problem == "ended with status 3"
    assert result.output.splitlines() == [*map(str, range(84, 101)), f"******** {NOON}", server.shop.folder("one"), "�"]


def test_run_has_the_scheme_and_the_settings_of_its_site(server):
    pool = {
        "php_value": {"date.timezone": "Asia/Tokyo", "error_reporting": "E_ERROR | E_PARSE", "memory_limit": "2M"},
        "php_admin_value": {"user_agent": 'a "b"; $c', "disable_functions": "ini_get", "open_basedir": "/none"},
        "settings": {"php_flag[short_open_tag]": False},
    }
    server.shop = replace(server.shop, url="https://shop.test:8443", php_settings=command_line.of_pool(pool))
    script = (
        "echo json_encode([...array_map('ini_get', ['date.timezone', 'error_reporting', 'user_agent']),"
        " ini_get('memory_limit'), count(explode(',', php_ini_scanned_files())) > 1,"
        " $_SERVER['HTTPS'], $_SERVER['HTTP_HOST'], $_SERVER['SERVER_NAME'], $_SERVER['SERVER_PORT']]);"
    )
    told = json.loads(server.run(application="shop", command=f"php -r {shlex.quote(script)}").output)
    assert told == ["Asia/Tokyo", "5", 'a "b"; $c', "-1", True, "on", "shop.test:8443", "shop.test", "8443"]


@pytest.mark.parametrize(
    ("url", "names", "expected"),
    [
        ("", [], ["localhost", None]),
        ("http://192.0.2.1", [], ["192.0.2.1", None]),
        ("https://[2001:db8::1]", [], ["[2001:db8::1]", "443"]),
        ("https://www.shop.test", ["shop.test", "*.Shop.test"], ["www.shop.test", "443"]),
        ("https://cdn.test", ["origin.test"], ["origin.test", "443"]),
    ],
)
def test_host_is_that_of_the_url_if_the_site_has_that_name(server, url, names, expected):
    told = replace(server.shop, url=url, server_names=names).environment("one")
    assert [told["HTTP_HOST"], told.get("SERVER_PORT")] == expected
    assert ("HTTPS" in told) == url.startswith("https")


def test_timeout_ends_what_runs_in_the_background_too(server):
    result = server.run(command="sleep 60 & echo $!", timeout=1)
    assert result.problem == "was stopped: it had not ended after 1 s"
    state = Path(f"/proc/{result.output}/cmdline")
    assert not state.exists() or not state.read_bytes()


def test_unknown_user_is_a_failed_run(server):
    assert server.run(user="nobody-here").problem == "could not be started"
    assert task.failure_mark("job").exists()


def test_running_worker_reads_the_settings_of_a_later_release(server, tmp_path):
    data = asdict(server.known) | {"all_applications": []}
    data["applications"]["shop"]["later"] = data["tasks"]["job"]["later"] = True
    (file := tmp_path / "settings.json").write_text(json.dumps(data))
    assert replace(settings.load(file), written=5) == server.known
