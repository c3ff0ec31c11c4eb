# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Scheduled tasks and workers on three hosts that do everything."""

from __future__ import annotations

import json
import re
import shlex
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest
import yaml
from lab import playbook
from lab.edited_site import EditedSite
from lab.faults.cut_off import CUT, MENDED
from lab.faults.hosts import now, wait_until_whole
from lab.measure import ticks
from lab.measure.monitor import OPERATOR, Monitor, alerts, codes, of
from lab.measure.monitor_page import photograph
from lab.report import wait_for
from lab.settings import BUILD
from lab.tools import applications

HERE, SOURCES = Path(__file__).parent, BUILD / "tasks/sources"
TASKS = "--tags=scheduler"
TOKEN = "the-token-of-probe"
LARAVEL_SCHEDULE = """
$app->afterResolving(Console\\Scheduling\\Schedule::class, fn ($schedule) => $schedule
    ->call(fn () => file_put_contents('/var/tmp/laravel', 'x', FILE_APPEND))->everyMinute());
return $app;
"""


def note(what: str, planned: str = "${HA_WEB_PLANNED:-$(date +%s)}") -> str:
    return f"echo {what} {planned} $(date +%s) $(whoami) $PWD >>/var/tmp/ticks-$(whoami)"


# Asked to stop, it finishes its job, which takes longer than the shell lives.
WORKER = f"""
test ! -e data/broken || {{ echo no queue; exit 7; }}
{note("worker")}
sh -c 'trap ok=no TERM; until [ $ok ]; do sleep 1; done; sleep 2; {note("stopped")}' &
wait
"""
PROBE = {
    "name": "probe",
    "source": str(SOURCES / "probe"),
    "shared": ["data"],
    "sessions": False,
    "hold": [],
    "files": {"motto": "first"},
    "once": f"{note('migrating')}; sh -e migrate; {note('migrated')}",
    "tasks": [
        {"name": "minute", "schedule": "* * * * *", "command": f"{note('minute')}; sleep 8; {note('minute-ended')}"},
        {"name": "long", "schedule": "@yearly", "command": f"{note('long')}; sleep 600"},
        {"name": "talk", "schedule": "@yearly", "command": 'echo "<b>Zwölf</b> 100% $API_TOKEN"; test -e data/fixed'},
    ],
    "workers": [{"name": "queue", "command": WORKER}],
}


def kinds() -> Iterator[dict]:
    administrator = {"name": "editor", "password": "the editor's own", "email": "editor@example.test"}
    own = {
        "wordpress": {"administrator": administrator, "settings": {"WP_HTTP_BLOCK_EXTERNAL": True}},
        "mediawiki": {"administrator": administrator},
        "laravel": {},
    }
    for kind, keys in own.items():
        applications.unpacked(kind, SOURCES / kind)
        # Each share is a volume, which the nodes' one processor pays for.
        local = {
            "wordpress": ["wp-content/uploads"],
            "mediawiki": ["images"],
            "laravel": ["storage/app", "storage/framework/sessions", "storage/framework/cache"],
        }
        yield {
            **{"name": kind, "kind": kind, "source": str(SOURCES / kind), "server_names": [f"{kind}.example.test"]},
            **{"local": local[kind], "shared": [], **keys},
        }
    files = yaml.safe_load((HERE / "kinds/laravel.yml").read_text())
    files["bootstrap/app.php"] = files["bootstrap/app.php"].replace("return $app;", LARAVEL_SCHEDULE)
    write("laravel", files)


def write(name: str, files: dict[str, str]) -> None:
    for path, text in files.items():
        (SOURCES / name / path).parent.mkdir(parents=True, exist_ok=True)
        (SOURCES / name / path).write_text(text)


@pytest.fixture(scope="module")
def site() -> Iterator[EditedSite]:
    made = EditedSite("tasks", HERE / "scheduler/hosts.yml")
    write("probe", {"index.php": "<?php echo 1;", "migrate": ""})
    made.variables |= {
        "ha_web_applications": [PROBE, *kinds()],
        "ha_web_tasks": [
            {"name": "sweep", "schedule": "minutely", "servers": "all", "user": "root", "command": note("sweep")}
        ],
        "apache_virtual_hosts": [{"name": "probe", "env": {"API_TOKEN": TOKEN}}],
        "monitor_users": [{"name": OPERATOR[0], "role": "operator", "password": OPERATOR[1]}],
    }
    with made.nodes():
        yield made


@pytest.fixture
def monitor(site: EditedSite) -> Monitor:
    return Monitor(site.cluster, OPERATOR)


def live(site: EditedSite, host: str = "host1") -> str:
    return site.cluster.run(host, "readlink --canonicalize /srv/applications/probe/current").strip()


def as_php(site: EditedSite, name: str, script: str) -> str:
    command = shlex.join(["runuser", "-u", f"app-{name}", "--", "sh", "-ec", script])
    return site.cluster.run("host1", f"cd /srv/applications/{name}/current && {command}").strip()


def on_all(site: EditedSite, what: str, since: float, folder: str = "") -> None:
    def hosts() -> set[str]:
        return {one.host for one in ticks.read(site.cluster, what, int(since)) if folder in ("", one.folder)}

    wait_for(f"{what} on all hosts", lambda: hosts() == set(site.cluster.web), 120, every=2)


def text_of(state: dict, code: str) -> str:
    return " ".join(one["text"] for one in state["findings"] if one["code"] == code)


@pytest.mark.step
def test_one_run_deploys_them(site: EditedSite) -> None:
    site.run("site", "--check")
    site.run()
    first = ticks.wait(site.cluster, "minute", 0)
    assert (first.user, first.folder) == ("app-probe", live(site))
    on_all(site, "worker", 0, live(site))
    on_all(site, "sweep", 0, "/")
    assert {one.user for one in ticks.read(site.cluster, "sweep")} == {"root"}


def test_kinds_do_their_work_without_a_visitor(site: EditedSite, monitor: Monitor) -> None:
    post = "['post_title' => 'later', 'post_status' => 'future', 'post_date' => gmdate('Y-m-d H:i:s', time() + 65)]"
    number = as_php(site, "wordpress", f"php -r \"require 'wp-load.php'; echo wp_insert_post({post});\"")
    status = f"mariadb --skip-column-names wordpress -e 'SELECT post_status FROM wp_posts WHERE ID = {number}'"
    assert site.cluster.run("host1", status).strip() == "future"
    jobs = "mariadb --skip-column-names mediawiki -e 'SELECT COUNT(*) FROM job'"
    job = "INSERT INTO job (job_cmd, job_namespace, job_title, job_params) VALUES ('null', 0, 'A', 'a:0:{}')"
    site.cluster.run("host1", f'mariadb mediawiki -e "{job}"')
    wait_for("the post", lambda: site.cluster.run("host1", status).strip() == "publish", 240, every=5)
    wait_for("an empty queue", lambda: site.cluster.run("host1", jobs).strip() == "0", 120, every=5)
    wait_for(
        "Laravel's job", lambda: any(site.cluster.run(x, "cat /var/tmp/laravel; true") for x in site.cluster.web), 120
    )
    names = ("wordpress:cron", "laravel:schedule", "mediawiki:jobs")
    monitor.wait_until("their success", lambda seen: all(of(seen["tasks"], x)["state"] == "ok" for x in names), 120)


@pytest.mark.step
def test_second_run_and_audit_find_nothing_and_tell_no_secret(site: EditedSite) -> None:
    del site.variables["ha_web_applications"][1:]
    said = site.run("site", "--diff", "-vvv", TASKS + ",application,nginx,apache,php,exporter")
    settings = json.loads(site.cluster.run("host1", "cat /etc/ha-web-scheduler/settings.json"))
    assert settings["database"]["password"] not in said
    assert not any(playbook.recap(site.run("site", TASKS)).values())
    site.cluster.run("host2", "echo >>/etc/systemd/system/ha-web-task@.service")
    assert "ha-web-task@.service" in site.refused("audit")
    site.run("site", TASKS)


@pytest.mark.step
def test_monitor_shows_output_failures_and_workers(site: EditedSite, monitor: Monitor) -> None:
    cluster = site.cluster
    as_php(site, "probe", "touch data/broken")
    cluster.run("host2", "systemctl start ha-web-task@probe:talk; systemctl restart ha-web-worker@probe:queue:1")

    def both(seen: dict) -> dict | None:
        outputs = [one["output"] for one in of(seen["workers"], "probe:queue")["processes"]]
        return seen if (of(seen["tasks"], "probe:talk")["last"] or {}).get("output") and any(outputs) else None

    state = monitor.wait_until("both outputs", both, 90)
    assert of(state["tasks"], "probe:talk")["last"]["output"] == "<b>Zwölf</b> 100% ********"
    assert text_of(state, "task_failed") == "On host2, the task probe:talk ended with status 1."
    assert text_of(state, "worker_down") == "The worker probe:queue fails again and again on host2."
    photograph(monitor, "", "monitor-tasks")
    wait_for("the alert", lambda: ("HaWebTaskFailed", "probe:talk") in alerts(cluster, "host1", "task"), 60)
    asked = f"curl --silent {cluster.address('host2')}:9100/metrics {cluster.address('host2')}:9145/output"
    assert "Zwölf" in cluster.run("host2", asked)
    assert cluster.run(cluster.client, f"{asked} --max-time 3; true") == ""
    assert as_php(site, "probe", f"{asked} || true") == ""
    as_php(site, "probe", "rm data/broken; touch data/fixed")
    cluster.run("host3", "systemctl start ha-web-task@probe:talk")
    monitor.wait_until("no such finding", lambda seen: not {"task_failed", "worker_down"} & codes(seen), 120)


@pytest.mark.step
def test_power_loss_costs_only_the_run_under_way(site: EditedSite) -> None:
    cluster = site.cluster
    run = ticks.wait(cluster, "minute", now(cluster))
    cluster.unplug(run.host)
    cluster.kill(run.host)
    ticks.wait(cluster, "minute", run.planned)
    returned = cluster.power_on(run.host)
    wait_until_whole(cluster)
    assert run.planned not in [one.planned for one in ticks.read(cluster, "minute-ended")]
    wait_for("its worker", lambda: run.host in [one.host for one in ticks.read(cluster, "worker", returned)], 120)


def test_host_that_is_cut_off_stops_its_run_before_another_may_start(site: EditedSite) -> None:
    cluster, start = site.cluster, "systemctl start ha-web-task@probe:long"
    running = "pgrep --exact --full 'sleep 600'; true"
    cluster.run("host1", start)
    ticks.wait(cluster, "long", 0)
    # Not over a run of the task that is counted.
    ticks.wait(cluster, "minute-ended", now(cluster))
    cut = cluster.command_at("host1", CUT)
    try:

        def taken_over() -> bool:
            cluster.run("host2", start)
            return "host2" in [one.host for one in ticks.read(cluster, "long")]

        wait_for("a run on another host", taken_over, 120, every=3)
        assert not cluster.run("host1", running)
        assert ticks.wait(cluster, "minute", cut).host != "host1"
    finally:
        cluster.run("host1", MENDED)
        cluster.run("host2", "systemctl stop ha-web-task@probe:long")
    wait_until_whole(cluster)


@pytest.mark.step
def test_release_waits_for_tasks_and_workers_and_none_starts_in_its_migration(
    site: EditedSite, monitor: Monitor
) -> None:
    cluster, old = site.cluster, live(site)
    write("probe", {"migrate": "until [ -e data/go ]; do sleep 1; done"})
    began = ticks.wait(cluster, "minute", now(cluster)).at
    with ThreadPoolExecutor() as pool:
        deployment = pool.submit(site.run, "deploy")
        try:
            state = monitor.wait_until("a late task", lambda seen: "minute" in text_of(seen, "task_late") and seen, 300)
        finally:
            as_php(site, "probe", "touch data/go")
        deployment.result()
    assert re.search("probe:minute is late: .* UTC, because probe is being migrated", text_of(state, "task_late"))
    on_all(site, "worker", began, live(site))
    ticks.wait(cluster, "minute", now(cluster) - 60)
    start, end = (ticks.read(cluster, what, began)[0].at for what in ("migrating", "migrated"))
    others = [one for what in ("minute", "minute-ended", "worker", "sweep") for one in ticks.read(cluster, what, began)]
    assert [one for one in others if start < one.at < end] == []
    assert {one.host for one in ticks.read(cluster, "stopped", began) if one.at <= start} == set(cluster.web)
    assert {one.folder for one in others if one.at >= end and one.what != "sweep"} == {live(site)} != {old}


def test_no_minute_was_started_twice_or_missed(site: EditedSite) -> None:
    runs = ticks.read(site.cluster, "minute")
    print(f"{len(runs)} minutes; seconds late:", [(one.host, one.at - one.planned) for one in runs])
    assert (ticks.twice(runs), ticks.missed(runs, 60)) == ([], [])


@pytest.mark.step
def test_workers_return_after_a_failed_release_new_files_and_maintenance(site: EditedSite) -> None:
    cluster, old = site.cluster, live(site)
    write("probe", {"migrate": "false"})
    assert "no server was switched" in site.refused("deploy")
    on_all(site, "worker", ticks.read(cluster, "migrating")[-1].at, old)
    write("probe", {"migrate": "true"})
    began = now(cluster)
    PROBE["files"] = {"motto": "second"}
    site.run("site", "--tags=application")
    on_all(site, "worker", began)
    began = now(cluster)
    site.run("maintenance", state="on")
    on_all(site, "stopped", began)
    cluster.run("host1", "systemctl start ha-web-task@probe:long")
    journal = "journalctl --unit=ha-web-task@probe:long --lines=5"
    wait_for("the refusal", lambda: "is in maintenance" in cluster.run("host1", journal), 30)
    began = now(cluster)
    site.run("maintenance", state="off")
    on_all(site, "worker", began)


@pytest.mark.step
def test_server_that_missed_a_release_and_a_change_runs_nothing_old(site: EditedSite, monitor: Monitor) -> None:
    cluster = site.cluster
    PROBE["tasks"] = [{"name": "renamed", "schedule": "*:*:0/10", "command": note("renamed")}]
    PROBE["workers"] = [{**PROBE["workers"][0], "processes": 2}]
    site.variables["ha_web_tasks"] = []
    cluster.shut_down("host3")
    site.run("site", TASKS, "--limit=!host3")
    site.refused("deploy", return_timeout=0)
    returned = cluster.power_on("host3")
    state = monitor.wait_until("the finding", lambda seen: "tasks_outdated" in codes(seen) and seen, 240)
    assert "on host3 are older" in text_of(state, "tasks_outdated")
    ticks.wait(cluster, "renamed", now(cluster) + 60)
    assert ticks.read(cluster, "minute", returned) == ticks.read(cluster, "worker", returned) == []
    site.run("site", "--tags=application")
    on_all(site, "worker", ticks.read(cluster, "migrated")[-1].at, live(site))
    monitor.wait_until(
        "six processes", lambda seen: [x["state"] for x in seen["workers"][0]["processes"]] == ["running"] * 6, 60
    )
    assert [one["name"] for one in monitor.state()["tasks"]] == ["probe:renamed"]
    wait_until_whole(cluster)


def test_bad_user_leaves_the_tasks_as_they_are(site: EditedSite) -> None:
    tasks = [{"name": "report", "schedule": "daily", "command": "true", "user": "nobody-here"}]
    assert "there is no user nobody-here" in site.refused("site", TASKS, ha_web_tasks=tasks)
    ticks.wait(site.cluster, "renamed", now(site.cluster))


def test_changed_keys_take_effect(site: EditedSite) -> None:
    cluster, often = site.cluster, {"schedule": "*:*:0/10"}
    slow = {"name": "slow", **often, "command": f"{note('slow')}; sleep 25; {note('slow-ended')}"}
    wide = {"name": "wide", **often, "command": note("wide")}
    late = {"name": "late", "schedule": "minutely", "command": note("late")}
    skipped = {**late, "name": "skipped", "command": note("skipped")}
    deaf = {"name": "deaf", "command": f"trap '' TERM; {note('deaf')}; sleep 900"}
    PROBE["tasks"] += [slow, wide, late, skipped]
    PROBE["workers"] = [deaf]
    site.run("site", TASKS)
    ticks.wait(cluster, "slow-ended", 0)
    assert not ticks.twice(ticks.read(cluster, "wide"))
    slow |= {"overlap": True, "timeout": 15}
    wide["servers"] = "all"
    late |= {"start_within": 10, "missed": "run"}
    skipped["start_within"] = 10
    deaf["stop_timeout"] = 2
    site.run("site", TASKS)
    changed = now(cluster)
    last = ticks.wait(cluster, "slow", changed + 50)
    assert [one.planned for one in ticks.read(cluster, "slow-ended") if one.planned > changed] == []
    assert last.at - last.planned < 15
    assert {one.host for one in ticks.read(cluster, "wide") if one.planned == last.planned - 10} == set(cluster.web)

    before = ticks.wait(cluster, "skipped", now(cluster)).planned
    for host in cluster.web:
        cluster.run(host, "systemctl stop ha-web-scheduler")
    on_all(site, "deaf", changed - 120)
    cluster.run("host1", "timeout 30 systemctl restart ha-web-worker@probe:deaf:1")
    wait_for("a missed time", lambda: now(cluster) > before + 75, 120, every=1)
    for host in cluster.web:
        cluster.run(host, "systemctl start ha-web-scheduler")
    assert [ticks.wait(cluster, one, before).planned - before for one in ("late", "skipped")] == [60, 120]
    del PROBE["tasks"][1:]


@pytest.mark.step
def test_without_a_database_one_server_runs_them(site: EditedSite, monitor: Monitor) -> None:
    cluster = site.cluster
    site.variables |= {"ha_web_database_vip": False, "ha_web_task_server": "host3"}
    PROBE["workers"] = []
    assert "only host3 runs scheduled tasks" in site.run(keepalived_restart=True)
    began = now(cluster)
    ticks.wait(cluster, "renamed", began + 30)
    assert {one.host for one in ticks.read(cluster, "renamed", began)} == {"host3"}
    assert not any(cluster.run(host, "systemctl list-units --no-legend 'ha-web-worker@*'") for host in cluster.web)
    cluster.run("host3", "systemctl stop ha-web-scheduler")
    state = monitor.wait_until("the finding", lambda seen: "tasks_stalled" in codes(seen) and seen, 90)
    assert text_of(state, "tasks_stalled") == "No server can start probe:renamed, because only host3 runs it."
    site.variables["ha_web_task_server"] = "host2"
    site.run("site", TASKS)
    began = now(cluster)
    ticks.wait(cluster, "renamed", began + 30)
    assert {one.host for one in ticks.read(cluster, "renamed", began)} == {"host2"}


def traces(site: EditedSite) -> str:
    """The units' limit of memory is PHP's, and stays with it."""
    names = "-name 'ha?web?scheduler*' -o -name 'ha-web-task*' -o -name 'ha-web-worker*'"
    find = f"find /etc /usr/lib /var/lib /run -path /var/lib/mysql -prune -o '(' {names} ')' ! -name '*.d' -print"
    return "".join(
        site.cluster.run(host, f"{find}; pgrep --full 'bin/ha-we[b] (scheduler|task|worker)'; true")
        for host in site.cluster.web
    )


@pytest.mark.step
def test_scheduler_goes_with_the_last_task(site: EditedSite, monitor: Monitor) -> None:
    PROBE["tasks"] = []
    site.run("site", TASKS + ",exporter,monitor")
    assert traces(site) == ""
    monitor.wait_until("no task and no finding", lambda seen: not seen["tasks"] and not seen["findings"], 120)
    assert "No finding." in site.run("audit")


def test_uninstall_stops_workers(site: EditedSite) -> None:
    began = now(site.cluster)
    PROBE["workers"] = [{"name": "queue", "command": WORKER}]
    site.run("site", TASKS)
    on_all(site, "worker", began)
    site.run("uninstall", uninstall_confirm=True)
    on_all(site, "stopped", began)
    assert traces(site) == ""
