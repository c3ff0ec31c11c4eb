# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""A WordPress of 0.5.0 with 20,000 pictures is upgraded, and gets real traffic."""

from __future__ import annotations

import json
import re
import shlex
from contextlib import contextmanager

import pytest
from lab.cluster import Cluster
from lab.faults.hosts import RECOVERS_S, now, wait_until_whole
from lab.measure import people
from lab.measure.crowd import Crowd
from lab.measure.database import Database
from lab.measure.monitor import Monitor, codes
from lab.measure.people import Habits, People
from lab.measure.storage import Storage
from lab.measure.visitors import counters
from lab.report import wait_for
from lab.tools.browser import chromium
from lab.visited_site import FOLDER, MONTH, MOUNT, VisitedSite

NAME, UPLOADS = "blog.example.test", "/wp-content/uploads"
RELEASE = "/srv/applications/blog/current"
CURL = f"curl --silent --max-time 90 --header 'Host: {NAME}'"
# The firewall lets only directors ask a server by its own address.
INSIDE = "host1"
SHOWS_S = 5
SESSIONS = Habits(NAME, "private", {"session": 1})
QUIET = Habits(NAME, "private", {"download": 4, "session": 4, "post": 60})


@pytest.fixture(scope="module")
def site():
    made = VisitedSite()
    del made.groups["outside"]["hosts"]["plain"]
    # It comes with the overload: until then it would only slow the one processor down.
    made.variables["ha_web_monitor"] = False
    with made.nodes():
        made.deploy("0.5.0")
        made.seed()
        yield made


@pytest.fixture
def cluster(site):
    site.cluster.mend()
    wait_until_whole(site.cluster)
    return site.cluster


def everywhere(cluster, path, hosts=(), curl=CURL):
    """Status, state of the cache and content, by each server. Without a state it is from the brick."""
    urls = " ".join(shlex.quote(f"http://{cluster.address(host)}{path}") for host in hosts or cluster.web)
    said = cluster.run(INSIDE, f"{curl} --write-out '<<%{{http_code}} %header{{x-cache}}>>' {urls}")
    return {(int(status), cache, text) for text, status, cache in re.findall(r"(?s)(.*?)<<(\d+) (\w*)>>", said)}


def shows(cluster, what, since, condition):
    """No request that is sent SHOWS_S after a change gets what was before."""
    last = since
    while (asked := now(cluster)) and not condition():
        last = asked
        assert last - since < SHOWS_S, what
    print(f"{what}: last seen as before after {last - since:.1f} s")


def as_php(cluster, script, host="host1"):
    """Return when it had ended."""
    return float(
        cluster.run(host, f"cd {MOUNT}; runuser --user app-blog -- sh -ec {shlex.quote(script)} && date +%s.%N")
    )


def wait_for_local_reads(cluster):
    picture = f"{FOLDER}/picture1.gif"
    wait_for("local reads", lambda: {one[:2] for one in everywhere(cluster, picture)} == {(200, "")}, 60)


@contextmanager
def through_apache(cluster, hosts=()):
    as_php(cluster, "echo 'Require all granted' >.htaccess")
    try:
        wait_for("the mount", lambda: all(one[1] for one in everywhere(cluster, f"{FOLDER}/picture1.gif", hosts)), 20)
        yield
    finally:
        as_php(cluster, "rm .htaccess")


def log_in(cluster):
    return cluster.python(cluster.client, people.PROGRAM, "login", cluster.vip)


@pytest.mark.step
def test_upgrade_fails_no_request_and_logs_nobody_out(site, cluster):
    with People(cluster, people.first_upload(cluster, NAME), QUIET) as users:
        site.run()
    print(f"{len(users.requests)} requests")
    assert users.failed() + users.losses({}, ()) == []
    wait_for_local_reads(cluster)
    for host in cluster.web:
        assert max(map(int, cluster.run(host, "ps -C apache2 -o nlwp=").split())) > 300
        assert "use-readdirp=no" in cluster.run(host, "pgrep --list-full glusterfs")


def test_first_uploads_of_a_month_succeed_at_once_and_are_everywhere(cluster):
    login, plugin = log_in(cluster), f"{RELEASE}/wp-content/mu-plugins/month.php"
    # All requests of a round meet just before they look for the folder.
    code = """<?php add_filter('wp_handle_sideload_prefilter', function ($file) {
        time_sleep_until($at = ceil(microtime(true) / 10) * 10);
        add_filter('upload_dir', fn ($x) => ['path' => "$x[basedir]/$at/01", 'url' => "$x[baseurl]/$at/01"] + $x);
        return $file; });"""
    for host in cluster.web:
        cluster.run(host, f"echo {shlex.quote(code)} >{plugin}")
    try:
        for _round in range(4):
            uploads = cluster.python(cluster.client, people.PROGRAM, "uploads", cluster.vip, login, 6, 6).splitlines()
            for host in cluster.web:
                script = [f"{CURL} {cluster.address(host)}{one.split()[0]} | sha256sum" for one in uploads]
                assert cluster.run(INSIDE, ";".join(script)).split()[::2] == [x.split()[1] for x in uploads]
        Storage(cluster).wait_until_whole(60)
    finally:
        for host in cluster.web:
            cluster.run(host, f"rm {plugin}")


def changes_show(cluster, folder, cache):
    as_php(cluster, f"mkdir {folder}; printf old | tee {folder}/a.png {folder}/b.png >{folder}/c.png")
    for name, change, wanted in (
        ("a", "printf new >a.png", lambda one: one[2] == "new"),
        ("b", "rm b.png", lambda one: one[2] != "old"),
        ("c", "echo 'Require ip 192.0.2.1' >.htaccess", lambda one: one[0] == 403),
    ):
        path = f"{UPLOADS}/{folder}/{name}.png"
        wait_for(f"{path} as {cache!r}", lambda path=path: everywhere(cluster, path) == {(200, cache, "old")}, 30)
        since = as_php(cluster, f"cd {folder}; {change}")
        shows(cluster, f"{folder}, {change}", since, lambda x=path, y=wanted: all(map(y, everywhere(cluster, x))))


def test_changed_deleted_and_protected_files_show_everywhere(cluster):
    changes_show(cluster, "brick", "")
    since = as_php(cluster, "echo 'Require all denied' >.htaccess")
    shows(cluster, "all denied", since, lambda: {x[0] for x in everywhere(cluster, f"{UPLOADS}/brick/a.png")} == {403})
    with through_apache(cluster):
        changes_show(cluster, "cache", "HIT")


def test_brick_that_misses_writes_is_not_read(cluster):
    """Its host stays in the pool, and nothing can heal it."""
    wait_for_local_reads(cluster)
    as_php(cluster, "printf old >missed.png")
    rule = "tcp dport 24100-24299 reject with tcp reset"
    cluster.run("host2", f"nft 'table ip lab {{ chain in {{ type filter hook input priority -9; {rule}; }}; }}'")
    try:
        since = as_php(cluster, "printf new >added.png; printf new >missed.png")
        assert {one[2] for one in everywhere(cluster, f"{UPLOADS}/added.png")} == {"new"}
        shows(cluster, "missed", since, lambda: {x[2] for x in everywhere(cluster, f"{UPLOADS}/missed.png")} == {"new"})
        assert cluster.run("host2", "cat /srv/ha-web/bricks/*uploads/missed.png") == "old"
        assert everywhere(cluster, f"{UPLOADS}/missed.png", ["host1", "host3"]) == {(200, "", "new")}
    finally:
        cluster.run("host2", "nft delete table ip lab")
    Storage(cluster).wait_until_whole()
    wait_for_local_reads(cluster)
    assert everywhere(cluster, f"{UPLOADS}/missed.png") == {(200, "", "new")}


def test_links_go_when_their_keeper_hangs(cluster):
    pid = cluster.run("host3", "systemctl show --value --property=MainPID ha-web-local-reads")
    cluster.run("host3", f"kill -STOP {pid}")
    # systemd removes the whole folder.
    links = "ls /run/ha-web-local-reads 2>/dev/null || true"
    wait_for("no link", lambda: not cluster.run("host3", links), 10)
    wait_for_local_reads(cluster)


def test_ranges_of_a_large_video_take_no_memory(cluster):
    as_php(cluster, "truncate --size=1G film.mp4; printf end >>film.mp4")
    url = f"{cluster.address('host1')}{UPLOADS}/film.mp4"
    peaks = "for pid in $(pidof nginx apache2); do awk '/VmHWM/ {print $2}' /proc/$pid/status; done"

    def watch():
        assert cluster.run(INSIDE, f"{CURL} --range -3 {url}") == "end"
        ask = f"{CURL} --range 500000000-649999999 --output /dev/null --write-out '%{{http_code}} %{{size_download}}'"
        assert cluster.run(INSIDE, f"{ask} {url}") == "206 150000000"

    before = sum(map(int, cluster.run("host1", peaks).split()))
    watch()
    with through_apache(cluster):
        watch()
    grown = sum(map(int, cluster.run("host1", peaks).split())) - before
    as_php(cluster, "rm film.mp4")
    print(f"nginx and Apache grew by {grown} KiB")
    assert grown < 20 << 10


def test_galleries_load_whole_in_chromium(cluster):
    show = """urls => Promise.all(urls.map(url => new Promise(done => {
        const picture = Object.assign(new Image(), {src: url, onerror: () => done('failed')});
        picture.onload = () => done(performance.getEntriesByName(picture.src)[0]?.nextHopProtocol);
    })))"""
    wait_for_local_reads(cluster)
    with chromium({NAME: cluster.vip}) as browser:
        page = browser.new_page(ignore_https_errors=True)
        page.goto(f"https://{NAME}/readme.html")
        pictures = [f"{FOLDER}/picture{number}.gif" for number in range(1000, 1240)]
        assert page.evaluate(show, pictures[:120]) == ["h2"] * 120
        with through_apache(cluster):
            assert page.evaluate(show, pictures[120:]) == ["h2"] * 120


def test_edits_show_on_all_servers_and_drafts_purge_nothing(cluster):
    cookies, nonce = json.loads(log_in(cluster))
    editor = f"{CURL} --fail --cookie '{'; '.join(map('='.join, cookies.items()))}' --header 'X-WP-Nonce: {nonce}'"

    def edit(what, data):
        script = f"{editor} --output /dev/null --data '{data}' '{cluster.vip}/?rest_route=/wp/v2/{what}' && date +%s.%N"
        return float(cluster.run(cluster.client, script))

    for what, data, wanted in (
        ("posts/1", "title=Edited&status=publish", lambda page: "Edited" in page),
        ("settings", "title=Renamed", lambda page: "Renamed" in page),
        ("posts/1", "status=private", lambda page: "Edited" not in page),
    ):
        wait_for("cached pages", lambda: {one[1] for one in everywhere(cluster, "/?utm_source=a")} == {"HIT"}, 60)
        shows(cluster, data, edit(what, data), lambda x=wanted: all(x(one[2]) for one in everywhere(cluster, "/")))
    stamp = f"stat --format=%y {MOUNT}/.ha-web-purge"
    before = cluster.run("host1", stamp)
    edit("posts", "title=Draft&status=draft")
    cluster.run(cluster.client, f"{editor} {cluster.vip}/wp-admin/edit.php {cluster.vip}/ {cluster.vip}/wp-cron.php")
    assert cluster.run("host1", stamp) == before
    edit("posts/1", "status=publish")


def test_another_application_purges_and_its_ignored_names_change(site, cluster, tmp_path):
    (tmp_path / "index.php").write_text("<?php @readfile('data/note');")
    save = "<?php file_put_contents('data/note', $_POST['text']); touch('${HA_WEB_PURGE}');"
    notes = {"name": "notes", "source": str(tmp_path), "server_names": ["notes.example.test"], "cache": "1h"}
    notes |= {"shared": ["data"], "files": {"save.php": save}}
    notes |= {"ignored_cookies": ["a_*"], "ignored_parameters": ["a_*"]}
    curl = CURL.replace(NAME, "notes.example.test")

    def ignored():
        cluster.run(cluster.client, f"{curl} --fail --data text=old {cluster.vip}/save.php")
        wait_for("the page", lambda: everywhere(cluster, "/", (), curl) == {(200, "HIT", "old")}, 20)
        since = float(cluster.run(cluster.client, f"{curl} --data text=new {cluster.vip}/save.php; date +%s.%N"))
        shows(cluster, "purge", since, lambda: everywhere(cluster, "/", (), curl) == {(200, "HIT", "new")})
        asked = {f"?{x}": (f"/?{x}=1", (), curl) for x in ("a_1", "b")}
        asked |= {x: ("/", (), f"{curl} --cookie {x}=1") for x in ("a_1", "b")}
        return [name for name, how in asked.items() if "HIT" in {one[1] for one in everywhere(cluster, *how)}]

    site.variables["ha_web_applications"].append(notes)
    try:
        site.run()
        assert ignored() == ["?a_1", "a_1"]
        del notes["ignored_cookies"]
        notes["ignored_parameters"] = ["b"]
        site.run("site", "--tags=nginx")
        assert ignored() == ["?b"]
    finally:
        site.variables["ha_web_applications"].remove(notes)


def refused(users):
    """Of two requests that have one session open while the writer changes, the later is told that it cannot write."""
    return [one for one in users.failed() if re.match("RefusedError(?!.*not written)", one.error)]


@pytest.mark.step
def test_sessions_in_the_database_outlast_a_run_and_a_switchover(site, cluster):
    count = f"{CURL} --cookie /tmp/jar --cookie-jar /tmp/jar '{cluster.vip}/count.php?in=session'"
    first = int(cluster.run(cluster.client, count))
    site.variables["ha_web_monitor"] = True
    # The overload meets the default health checks. The lab's one processor needs more than 80 s for 200 requests.
    site.variables["ha_web_request_time"] = 180
    for service in site.variables["ha_web_virtual_services"]:
        del service["check"]["interval"], service["check"]["timeout"]
    said = site.run("site", "--diff")
    secrets = re.findall("[0-9a-f]{32}", cluster.run("host1", "cat /etc/ha-web-php-sessions/pool-app-blog.json"))
    assert [one in said for one in secrets] == [False, False]
    # The application of the test before has left in this run.
    assert [cluster.run(host, "find /etc/ha-web-php-sessions -name '*notes*'") for host in cluster.web] == [""] * 3
    assert [int(cluster.run(cluster.client, count)) - first for _one in "abc"] == [1, 2, 3]
    assert Database(cluster).sql("host1", "SELECT COUNT(*) > 0 FROM ha_web_sessions.sessions") == [["1"]]
    assert counters(cluster, 50) == {"session": 50, "flock": 50, "fcntl": 150}
    site.run("audit")
    with People(cluster, "", SESSIONS) as users:
        site.run("database_switchover", writer="host3")
    assert refused(users) + users.losses({}, ()) == []


def overload(cluster, kind, hosts):
    since = now(cluster)
    with Crowd(cluster, kind, 200) as crowd:
        crowd.wait_until(since + 15)
    print(f"{kind} by 200 clients on {len(hosts)} hosts: {crowd}")
    assert crowd.failed[:5] == []
    addresses = "|".join(map(cluster.address, hosts))
    for host in hosts:
        said = cluster.run(host, f"journalctl --quiet --unit=keepalived --since=@{since:.0f}")
        assert re.findall(rf".*(?:Entering|\[(?:{addresses})\]).*", said) == []
        memory = cluster.run(host, "cd /sys/fs/cgroup; cat memory.events memory.stat")
        print(host, sum(map(int, re.findall(r"(?m)^(?:anon|shmem) (\d+)", memory))) >> 20, "MiB")
        assert "oom_kill 0\n" in memory


def test_two_hundred_clients(cluster):
    wait_for_local_reads(cluster)
    overload(cluster, "visit", cluster.web)


def test_power_loss_at_half_of_the_capacity_and_overload_without_that_host(cluster):
    with Crowd(cluster, "visit", 6) as full:
        full.wait_until(now(cluster) + 20)
    capacity = len(full.requests) / 31 / full.seconds
    survivors = ["host1", "host2"]
    with (
        Crowd(cluster, "visit", 6, 12 / capacity) as crowd,
        Crowd(cluster, "popular", 6, 1) as steady,
        People(cluster, "", SESSIONS) as users,
    ):
        at = cluster.unplug("host3")
        as_php(cluster, f"printf new >{MONTH}/while-away.png")
        waited = now(cluster) - at
        crowd.wait_until(at + 25)
    cluster.kill("host3")
    counted = users.confirmed("session")
    assert len(counted) == len(set(counted))
    assert refused(users) == []
    # A connection that was sent to the dead host is tried again by TCP, so only servers know their own time.
    times = """awk '/picture[0-9]+.gif/ {print $(NF-3), $(NF-1)}' /var/log/nginx/access.log | tail --lines="""
    served = [one for one in crowd.requests + steady.requests if one.end > at and one.path != "/"]
    counts = {host: sum(one.server == host for one in served) for host in survivors}
    logged = [x.split() for host, n in counts.items() for x in cluster.run(host, f"{times}{n}").splitlines()]
    longest = max(float(seconds) for _upstream, seconds in logged)
    print(f"capacity {capacity:.2f} visits a second; {crowd}; a write waited {waited:.1f} s;")
    print(f"{len(logged)} pictures, the longest in {longest:.2f} s")
    assert {upstream for upstream, _seconds in logged} == {'"-"'}
    assert [one for one in crowd.failed + steady.failed if one.at > at + RECOVERS_S] == []
    overload(cluster, "visit", survivors)
    with through_apache(cluster, survivors):
        overload(cluster, "rare", survivors)


def test_full_opcache_is_a_finding(site, cluster):
    fill = """<?php for ($n = 0; $n < 400; $n++) {
        $text = str_repeat('x', $n < 150 ? 1 << 20 : 20000);
        file_put_contents($file = "/tmp/large$n.php", "<?php return '$text$n';");
        touch($file, 1); include $file; unlink($file); }"""
    script = f"{RELEASE}/fill.php"
    cluster.run(INSIDE, f"echo {shlex.quote(fill)} >{script}; {CURL} localhost/fill.php; rm {script}")
    site.variables["ha_web_monitor"] = True
    monitor = Monitor(Cluster(site.inventory), ("operator", "of the lab's operator"))
    monitor.wait_until("a full OPcache", lambda state: "opcache_full" in codes(state), 90)


def test_all_is_turned_off_again(site, cluster):
    site.variables["php_sessions"] = {"store": "shared"}
    site.blog |= {"cache": False, "fast_uploads": False}
    with Crowd(cluster, "popular", 1, 4) as pictures, Crowd(cluster, "page", 1, 20) as pages:
        site.run()
    assert pictures.failed + pages.failed == []
    assert counters(cluster, 10)["session"] == 10
    for host in cluster.web:
        assert not cluster.run(host, "pgrep --full 'ha-we[b] (cache-lock|purge)'; ls /run/ha-web-local-reads")
