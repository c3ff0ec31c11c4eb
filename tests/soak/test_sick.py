# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Hosts hang, limp and return from snapshots under visitors, with monitor and cron."""

import os
import random
import re
import shlex
from contextlib import ExitStack, contextmanager, nullcontext

import pytest
from lab import playbook
from lab.faults import snapshots
from lab.faults.hosts import inject, lose_power, now, wait_until_whole
from lab.faults.sickness import BOUND_S, LINKS, SICKNESSES, others, sick, wait_until_out
from lab.in_nodes.people import SITE
from lab.measure import people, quarantine, status
from lab.measure.crowd import Crowd
from lab.measure.database import Database
from lab.measure.monitor_mail import Mailbox
from lab.measure.people import LEISURELY, UPLOADS, People
from lab.measure.storage import BRICKS, Storage
from lab.report import wait_for
from lab.settings import BUILD
from lab.sick_site import NETWORKS, SickSite
from lab.visited_site import MOUNT

HOSTS = ["host1", "host2", "host3"]
OVERLOAD_S = 1800
ON_BOTH = ("brick-disk-hangs", "packet-loss", "cut-link")


def draw():
    """Return rounds of 31 faults: each sickness alone, and four pairs whose second comes while the first host heals."""
    dice = random.Random(80)
    curable = [name for name, one in SICKNESSES.items() if one.cure]
    rounds = [[(name, dice.choice(HOSTS))] for name in SICKNESSES]
    rounds += [list(zip(dice.sample(curable, 2), dice.sample(HOSTS, 2))) for _pair in range(4)]
    dice.shuffle(rounds)
    return rounds


def rounds_on(network):
    """The networks take turns. Reboots are left to the faster one."""
    for number, faults in enumerate(draw()):
        name = faults[0][0]
        drawn = "rented" if SICKNESSES[name].cure and number % 2 else "own"
        if network == drawn or (len(faults) == 1 and name in ON_BOTH):
            yield pytest.param(network, faults, id=f"{network}-{'+'.join(map('-'.join, faults))}")


def on(network):
    return pytest.mark.parametrize("site", [network], indirect=True)


@pytest.fixture(scope="module")
def site(request):
    made = SickSite(request.param)
    with made.nodes():
        made.prepare()
        if made.network == "own":
            made.mailbox = Mailbox(made.cluster)
            made.variables["monitor_mail"] = made.mailbox.declared
        made.deploy()
        made.seed()
        made.upload = people.first_upload(made.cluster, SITE)
        yield made


@pytest.fixture
def cluster(site):
    wait_until_whole(site.cluster)
    return site.cluster


def tell(site, *lines):
    (BUILD / "faults").mkdir(exist_ok=True)
    with (BUILD / f"faults/sick-{site.network}.log").open("a") as log:
        for file in (log, None):
            print(*lines, sep="\n    ", file=file)


class Files:
    """So many each are changed, made and deleted behind the back of a host."""

    def __init__(self, cluster, number):
        self.cluster, self.number, self.folder = cluster, number, os.urandom(4).hex()
        self.each("host1", "echo old >changed$n.png; echo old >deleted$n.png")

    def each(self, host, script):
        script = f"mkdir -p {MOUNT}/{self.folder}; cd $_; for n in $(seq {self.number}); do {script}; done"
        self.cluster.run(host, f"runuser --user app-blog -- bash -ec {shlex.quote(script)}")

    def change(self, host):
        self.each(host, "echo new >changed$n.png; echo new >made$n.png; rm deleted$n.png")

    def read(self, host, top=MOUNT):
        return set(self.cluster.run(host, f"cd {top}/{self.folder} && grep '' *").split())

    def check(self, *tops):
        wanted = {f"{name}{n + 1}.png:new" for name in ("changed", "made") for n in range(self.number)}
        for host in HOSTS:
            for top in tops or (MOUNT, f"{BRICKS}/ha-web-{UPLOADS}"):
                assert self.read(host, top) == wanted, host


@contextmanager
def visited(site):
    """Yield people and crowd."""
    cluster = site.cluster
    with People(cluster, site.upload, LEISURELY) as users, Crowd(cluster, "visit", 2, 10, site.pictures) as crowd:
        yield users, crowd


def wait_until_healed(users):
    wait_until_whole(users.cluster)
    users.wait_until_served(now(users.cluster), kinds=users.quick)


def losses(users):
    """Return what was confirmed, and is not on all hosts in the end."""
    wait_until_whole(users.cluster)
    return users.losses({host: Storage(users.cluster).digests(host, UPLOADS) for host in HOSTS}, users.interruptions())


def late_failures(site, title, at, users, crowd):
    requests = [*users.requests, *crowd.requests]
    failed = sorted(round(one.at - at, 1) for one in requests if one.error)
    late = [one for one in requests if one.at > at + BOUND_S]
    slowest = max(one.end - one.at for one in late)
    tell(
        site,
        f"{title}: {len(requests)} requests, failed {failed}; {len(late)} after the bound, slowest {slowest:.1f} s",
    )
    return [one for one in late if one.error]


@pytest.mark.parametrize(
    ("site", "faults"), [x for one in NETWORKS for x in rounds_on(one)], indirect=["site"], scope="module"
)
def test_sickness(site, cluster, faults):
    files, (name, host) = Files(cluster, 3 if len(faults) == 1 else 10), faults[0]
    witness = others(cluster, host)[1]
    with (
        ExitStack() as repair,
        visited(site) as (users, crowd),
        quarantine.two_writers(cluster) if name in LINKS else nullcontext([]) as twice,
    ):
        at = repair.enter_context(sick(cluster, name, host))
        gone = wait_until_out(cluster, name, host)
        users.wait_until_served(at + BOUND_S + 8, kinds=users.quick)
        files.change(witness)
        out = quarantine.out(cluster, witness)
        # A reboot comes when the visitors have left: it takes the processor of the other hosts for minutes.
        if SICKNESSES[name].cure:
            repair.close()
            quarantine.wait_until_empty(cluster)
            for second in faults[1:]:
                with sick(cluster, *second):
                    wait_until_out(cluster, *second, 180)
            wait_until_healed(users)
    lost = losses(users)
    said = quarantine.log(cluster, witness, at - 5)
    failures = late_failures(site, str(faults), at, users, crowd)
    tell(
        site,
        f"    two writers: {twice}",
        *(f"{after - 5:.1f} s: {words}" for after, words in dict(said).items()),
        *failures,
    )
    files.check()
    assert lost == []
    assert {tier: one[0] for tier, one in out.items()} == dict.fromkeys(SICKNESSES[name].tiers, gone)
    assert all(SICKNESSES[name].words in one[1] for one in out.values())
    if len(faults) == 1:
        assert failures == twice == []
        assert all(next(x for x, words in said if f"tier {tier}" in words) - 5 < BOUND_S for tier in out)
        assert [words for _after, words in said if not words.startswith(gone)] == ["No host is in quarantine."]


@on("rented")
def test_master_that_wakes_stays_out(site, cluster):
    with visited(site) as (users, crowd):
        with sick(cluster, "stalled", "host1") as at:
            users.wait_until_served(at + 60, 120, users.quick)
        woke = now(cluster)
        wait_until_healed(users)
    failures = late_failures(site, f"a master wakes after {woke - at:.0f} s", at, users, crowd)
    assert [one for one in failures if not (one.at < woke + 3 and one.end > woke - 1)] == []
    assert losses(users) == []


@on("own")
def test_sickness_of_all_takes_nobody_out(cluster):
    for name in ("brick-disk-hangs", "php-hangs"):
        with sick(cluster, name, "host1") as at, sick(cluster, name, "host2"), sick(cluster, name, "host3"):
            wait_for("the bound", lambda: now(cluster) > at + BOUND_S, 60, every=1)
        wait_until_whole(cluster)
        assert quarantine.log(cluster, "host1", at) == []


@on("own")
def test_reload_of_php_that_waits_for_a_long_request_takes_nobody_out(cluster):
    page, at = "/srv/applications/blog/current/long.php", now(cluster)
    # The signal of the reload ends a sleep.
    script = "<?php for ($end = time() + 20; time() < $end;) sleep(1); echo 'ended';"
    said = cluster.run(
        "host2",
        f"echo {shlex.quote(script)} >{page}; (sleep 3; systemctl reload 'php*-fpm.service') & "
        f"curl --silent --header 'Host: {SITE}' localhost/long.php; rm {page}",
    )
    wait_until_whole(cluster)
    assert (said, quarantine.log(cluster, "host1", at)) == ("ended", [])


@on("own")
def test_client_that_is_lost_before_an_answer_leaves_no_lock(cluster):
    writer, vip = Database(cluster).wait_until_whole(), cluster.topology["database"]["vip"]
    client, login = others(cluster, writer)[0], "lost@'%' IDENTIFIED BY 'lost'"
    drop = f"chain in {{ type filter hook input priority -500; ip saddr {vip} tcp dport 999 drop; }}"
    program = (
        "import os, pymysql, socket\n"
        "line = pymysql.connect(user='lost', password='lost', defer_connect=True)\n"
        f"line.connect(socket.create_connection(('{vip}', 3306), source_address=('', 999)))\n"
        "line.query('DO GET_LOCK(\"lost\", 0)')\n"
        f"os.system('nft \"table ip lab {{ {drop}; }}\"')\n"
        "line.query('DO SLEEP(1)')"
    )

    def is_free():
        return Database(cluster).sql(writer, "SELECT IS_FREE_LOCK('lost')") == [["1"]]

    Database(cluster).sql(writer, f"CREATE OR REPLACE USER {login}")
    try:
        cluster.run(client, f"systemd-run --quiet --collect --unit=lab-lost python3 -c {shlex.quote(program)}")
        wait_for("the lock", lambda: not is_free(), 30)
        at = now(cluster)
        wait_for("its end", is_free, 30, every=1)
        print(f"free after {now(cluster) - at:.0f} s")
        assert ":999, which has not" in cluster.run(writer, "journalctl --unit=ha-web-database-watcher --lines=9")
    finally:
        cluster.run(client, "systemctl stop lab-lost; nft delete table ip lab; true")
        Database(cluster).sql(writer, "DROP USER lost@'%'")


@on("own")
def test_second_sick_host_stays(cluster):
    with sick(cluster, "brick-disk-hangs", "host2"):
        wait_until_out(cluster, "brick-disk-hangs", "host2")
        with sick(cluster, "brick-disk-crawls", "host3") as at:
            wait_for("the bound", lambda: now(cluster) > at + BOUND_S + 5, 60, every=1)
            assert quarantine.log(cluster, "host1", at) == []


@on("own")
def test_sick_host_is_taken_back_when_another_dies(site, cluster):
    with visited(site) as (users, _crowd), sick(cluster, "delay", "host2"):
        wait_until_out(cluster, "delay", "host2")
        users.wait_until_served(now(cluster), kinds=users.quick)
        at = lose_power(cluster, ["host3"])
        data = {"database", "replicated_storage"}
        wait_for("its return", lambda: not data & quarantine.out(cluster, "host1").keys(), 60, every=1)
        tell(site, f"a death during a quarantine: taken back after {now(cluster) - at:.0f} s")
    cluster.power_cycle("host3")
    # For seconds the shares have no quorum, and PHP then begins a new session.
    assert [one for one in losses(users) if not one.startswith("session")] == []


@on("own")
def test_site_leaves_a_sick_host_out(site, cluster):
    with sick(cluster, "brick-disk-hangs", "host1"):
        wait_until_out(cluster, "brick-disk-hangs", "host1")
        said = site.refused()
    assert "host1 is in quarantine: the disk of its bricks hangs" in said
    assert "NOT DONE: host1." in said, said[-3000:]


@on("rented")
def test_member_that_returns_to_one_other_stops_nobody(site, cluster):
    with visited(site) as (users, crowd):
        at = cluster.unplug("host1")
        users.wait_until_served(at + BOUND_S, kinds=users.quick)
        with sick(cluster, "cut-link", "host3"):
            cluster.power_cycle("host1")
            assert wait_until_out(cluster, "cut-link", "host3") == "host1"
            users.wait_until_served(now(cluster) + 20)
        # As after other reboots, its database catches up when the visitors have left.
        quarantine.wait_until_empty(cluster)
    assert losses(users) == []
    assert late_failures(site, "return over a cut link", at, users, crowd) == []


@on("own")
def test_status_and_mail_name_host_and_cause_once(site, cluster):
    status.wait_until(cluster, "host2", "no fault", lambda seen: not seen["faults"])
    wait_for(
        "the last mails", lambda: not cluster.run("host1", "grep -rs mail_told /run/ha-web-monitor-mail; true"), 120
    )
    site.mailbox.take()
    text = "host1 is in quarantine: its link to host2 and host3 loses packets."
    with sick(cluster, "packet-loss", "host1"):
        seen = status.wait_until(cluster, "host2", text, lambda seen: [x["text"] for x in seen["faults"]] == [text])
        tell(site, seen["text"], site.mailbox.expect(text))
    site.mailbox.expect(f"Resolved: {text}", 400)


@on("rented")
def test_rehearsal_of_a_lossy_link(site, cluster, tmp_path):
    options = {"rehearse_confirm": True, "rehearse_rate": 10, "rehearse_out": str(tmp_path), "rehearse_path": "/health"}
    said = site.run("rehearse_failover", rehearse_kill="loss", **options)
    tell(site, "rehearsal", *re.findall(r"(?m)^ +((?:outage|bound|failed|holder) .*)", said))
    assert "of tolerance: held" in said
    assert "rehearsal" not in cluster.run("host1", "nft list tables")


@on("own")
def test_host_from_a_snapshot_is_refilled_by_one_run(site, cluster):
    files = Files(cluster, 20)
    site.run("maintenance", state="on")
    snapshots.take(cluster, "host1")
    site.run("maintenance", state="off")
    site.blog["source"] = site.another_release()
    task = {"name": "mark", "schedule": "* * * * *", "servers": "all", "command": "logger --tag lab-mark ran"}
    site.variables["ha_web_tasks"] = [task]
    certificate = site.another_certificate()
    site.run()
    files.change("host2")
    with visited(site) as (users, crowd):
        at = snapshots.restore(cluster, "host1")
        # Until it has booted and joined, the nodes' one processor has no time for their reports.
        Database(cluster).wait_until_whole(900)
        text = "host1 was restored from a snapshot, and does not serve."
        status.wait_until(cluster, "host2", text, lambda seen: [x["text"] for x in seen["faults"]] == [text])
        cluster.run("host1", "systemctl start ha-web-storage glusterd && systemctl restart ha-web-quarantine")
        wait_for("its mount", lambda: cluster.run("host1", f"ls {MOUNT}; true"), 90, every=1)
        files.check(MOUNT)
        assert "host1 was restored from a snapshot" in site.refused("run", command="true")
        assert "host1" not in {one.server for one in crowd.requests if one.at > at}
        assert cluster.run("host1", f"journalctl --quiet --unit='ha-web-task@*' --since=@{at:.0f}") == ""
    assert late_failures(site, "snapshot", at, users, crowd) == []
    # Beside those visitors the nodes' one processor heals a file in seconds.
    with Crowd(cluster, "rare", 1, 2, site.pictures) as pictures, Crowd(cluster, "page", 1, 20) as pages:
        site.run()
    tell(site, f"refill: {pictures}; {pages}")
    wait_until_whole(cluster)
    copies = {host: Storage(cluster).digests(host, UPLOADS) for host in HOSTS}
    assert copies["host1"] == copies["host2"]
    assert users.losses(copies, users.interruptions()) == pictures.failed == pages.failed == []
    files.check()
    assert "deleted1.png:old" in files.read("host1", f"{BRICKS}/outdated-*/ha-web-{UPLOADS}")
    seen = status.wait_until(cluster, "host1", "no fault", lambda seen: not seen["faults"])
    assert seen["maintenance"] == [] and len(set(seen["releases"]["blog"].values())) == 1
    presented = f"openssl s_client -connect {cluster.address('host1')}:443 -servername {SITE} </dev/null"
    assert certificate in cluster.run("host1", presented)
    marked = f"journalctl --quiet --identifier=lab-mark --since=@{at:.0f}"
    wait_for("the new task", lambda: cluster.run("host1", marked), 120, every=2)


@on("rented")
def test_two_hosts_from_snapshots_stop(site, cluster):
    files, restored = Files(cluster, 3), ["host1", "host3"]
    for host in restored:
        snapshots.take(cluster, host)
    files.change("host2")
    for host in restored:
        Database(cluster).wait_until_whole(600)
        snapshots.restore(cluster, host)
    wait_for("both", lambda: quarantine.restored(cluster, "host2") == restored, 60, every=1)
    assert "host1 and host3 were restored from snapshots" in site.refused()
    status.wait_until(cluster, "host2", "the finding", lambda seen: "snapshots" in [x["code"] for x in seen["faults"]])
    for host in restored:
        Database(cluster).wait_until_whole(600)
        snapshots.restore(cluster, host)
    wait_until_whole(cluster)
    files.check()


@on("own")
def test_reboot_and_power_loss_are_no_snapshot(site, cluster):
    with People(cluster, site.upload) as users:
        for name, host in zip(("reboot", "power-loss", "all-power-loss"), HOSTS):
            tell(site, result := inject(users, name, host))
            assert [quarantine.log(cluster, one, result.at) for one in HOSTS] == [[]] * 3


@on("rented")
def test_overload_takes_nobody_out(site, cluster):
    at = now(cluster)
    with Crowd(cluster, "visit", 100, pictures=site.pictures) as crowd:
        for seconds in range(0, OVERLOAD_S + 1, 60):
            crowd.wait_until(at + seconds)
        load = cluster.run("host1", "cat /proc/loadavg").split()[0]
    tell(site, f"overload: {crowd}; load {load}")
    assert [quarantine.log(cluster, one, at) for one in HOSTS] == [[]] * 3


@on("own")
def test_probation_changes_under_visitors(site, cluster):
    with People(cluster, site.upload) as users:
        at = now(cluster)
        for seconds in (20, 10):
            site.run("site", "--tags=quarantine", quarantine_probation=seconds)
            assert all(f'"probation": {seconds}' in cluster.run(x, "cat /etc/ha-web/quarantine.json") for x in HOSTS)
    assert users.failed() == quarantine.log(cluster, "host1", at) == []


@on("own")
def test_turned_off_and_on_under_visitors(site, cluster):
    left = (
        "ls -d /*/ha-web-quarantine /var/lib/ha-web-quarantine; grep quarantine /etc/keepalived/keepalived.conf; true"
    )
    with People(cluster, site.upload) as users:
        site.run(ha_web_quarantine=False)
        assert [cluster.run(host, left) for host in HOSTS] == [""] * 3
        site.run()
    assert users.failed() == []
    assert not any(playbook.recap(site.run("site", "--tags=quarantine")).values())
    assert "No finding." in site.run("audit")
