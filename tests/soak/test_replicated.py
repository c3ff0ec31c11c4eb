# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The life of replicated storage on hosts of its own, of both Debian releases."""

from __future__ import annotations

import re
from collections.abc import Iterator
from contextlib import contextmanager
from functools import partial
from pathlib import Path

import pytest
from lab import playbook
from lab.cluster import Cluster
from lab.edited_site import EditedSite
from lab.measure.monitor import OPERATOR, Monitor, codes
from lab.measure.storage import BRICKS, Storage
from lab.measure.visitors import SHARE, counters, visitors
from lab.on_call import SHARED
from lab.report import wait_for
from lab.settings import REPO

GROUP = "replicated_storage"
NFS = "--tags=nfs"
BRICK = f"{BRICKS}/ha-web-shared"
REINSTALL = "apt-get install --reinstall --yes --quiet glusterfs-server glusterfs-common"
PIDS = "pgrep --exact glusterfsd"
HEALER = "--full '^/usr/sbin/glusterfs .*glustershd'"
OPEN_PID_FILES = "for one in /run/gluster/shd/*/*.pid; do find /proc/$(cat $one)/fd -lname $one -print -quit; done"


@pytest.fixture(scope="module")
def site() -> Iterator[EditedSite]:
    made = EditedSite("replicated", REPO / "tests/soak/replicated/hosts.yml")
    with made.nodes():
        yield made


def storage(site: EditedSite) -> Storage:
    return Storage(Cluster(site.inventory))


def has_three_equal_copies(site: EditedSite, **roots: str) -> None:
    now = storage(site)
    now.wait_until_whole()
    first, *others = (now.digests(host, "shared", roots.get(host, BRICKS)) for host in now.hosts)
    assert "upload-1" in first
    assert others == [first] * 2
    # Each replaced host would have to get all that visitors have ever left.
    site.cluster.run("web1", f"rm -f {SHARE}/upload-??*")


@contextmanager
def unnoticed(site: EditedSite) -> Iterator[None]:
    with visitors(site.cluster) as seen:
        yield
    assert [one for one in seen if not one["result"]] == []


def power_loss(site: EditedSite, host: str) -> None:
    site.cluster.unplug(host)
    site.cluster.kill(host)


def changes_nothing(site: EditedSite, *arguments: str) -> str:
    said = site.refused("site", *arguments)
    assert not any(playbook.recap(said).values()), said
    return said


@pytest.mark.step
def test_storage_host_has_no_stand_in(site: EditedSite) -> None:
    assert "store1 has no stand-in as storage of shared." in site.run()
    site.cluster.run("web1", f"runuser -u www-data -- sh -c 'echo 1 >{SHARE}/upload-1'")
    assert "Its loss would be an outage" in site.refused("rehearse_failover", rehearse_node="store1")


@pytest.mark.step
def test_site_moves_from_nfs(site: EditedSite) -> None:
    site.move(GROUP, "store2", "store3")
    site.groups[GROUP]["hosts"]["store1"] = None
    assert "volume create ha-web-shared" in site.run("site", NFS, "--check", "--diff")
    with visitors(site.cluster):
        assert "store1 has no stand-in" not in site.run()
    site.groups[GROUP]["hosts"]["store1"] = site.groups.pop("storage")["hosts"]["store1"]
    has_three_equal_copies(site)
    # Each host has the list of groups, for `ha-web status`.
    changed = {task.split("]")[0] for task in site.run().split("TASK [") if "\nchanged: " in task}
    assert changed == {"lvs.ha_web.node : Configure ha-web status, updates, time and logs"}
    assert "No finding." in site.run("audit")


def test_counters(site: EditedSite) -> None:
    assert counters(site.cluster, 300) == {"session": 300, "flock": 300, "fcntl": 600}


def test_mount_that_hangs_is_replaced_once(site: EditedSite) -> None:
    cluster = site.cluster
    since = cluster.run("web2", "date +%s; pkill -STOP --exact glusterfs").strip()
    journal = f"journalctl --identifier=watch-storage --output=cat --since=@{since}"
    wait_for("a new mount", lambda: "All shares are there" in cluster.run("web2", journal), 180, every=1)
    cluster.run("web2", "pkill -CONT --exact glusterfs")
    assert counters(cluster, 50) == {"session": 50, "flock": 50, "fcntl": 100}
    assert cluster.run("web2", journal).count("All shares are there") == 1


def test_strangers_neither_mount_nor_list(site: EditedSite) -> None:
    """There is no firewall."""
    cluster, address = site.cluster, site.cluster.address("store1")
    listing = f"timeout 5 gluster --remote-host={address} volume list 2>&1; true"
    connects = f"runuser -u www-data -- timeout 3 bash -c '>/dev/tcp/{address}/24007' 2>/dev/null && echo yes; true"
    assert "ha-web-shared" in cluster.run("web1", listing)
    assert "ha-web-shared" not in cluster.run("client", listing)
    assert not cluster.run("store1", connects) + cluster.run("store2", connects)
    # Without the packet filter the volume itself refuses.
    cluster.run("store1", "systemctl stop ha-web-glusterfs-filter")
    mount = f"timeout 40 mount -t glusterfs {address}:/ha-web-shared /mnt 2>&1; timeout 5 ls /mnt 2>&1; true"
    assert "upload-1" not in cluster.run("client", mount)
    cluster.run("store1", "systemctl start ha-web-glusterfs-filter; nft flush ruleset")
    wait_for("the packet filter", lambda: "ha_web_glusterfs" in cluster.run("store1", "nft list tables"), 30)


@pytest.mark.step
def test_shares_and_settings_change(site: EditedSite) -> None:
    """Among hosts of both releases, which must still accept each other after a restart."""
    media = {"name": "media.v2", "mode": "0755", "clients": ["web1"]}
    with unnoticed(site):
        site.variables |= {"ha_web_shares": [{"name": "shared", "mode": "0751"}, media], "glusterfs_disk_reserve": 7}
        site.run("site", NFS)
    assert site.cluster.run("web1", f"stat --format=%U:%a {SHARE} /srv/ha-web/media.v2").split() == [
        "www-data:751",
        "www-data:755",
    ]
    # A watcher that misses a share takes its server out of the pool.
    since = "systemctl show --value --property={}TimestampMonotonic {}"
    mounted = site.cluster.run("web1", since.format("ActiveEnter", "/srv/ha-web/media.v2"))
    assert 0 < int(mounted) < int(site.cluster.run("web1", since.format("InactiveExit", "ha-web-storage")))
    site.cluster.run("web1", "echo kept >/srv/ha-web/media.v2/file")
    site.variables["ha_web_shares"] = [{"name": "shared", "mount_options": ["log-level=WARNING"]}]
    site.run("site", NFS)
    assert "--log-level=WARNING" in site.cluster.run("web2", "pgrep --list-full glusterfs")
    assert site.cluster.address("web1") not in site.cluster.run("store2", "gluster volume info ha-web-media_v2")
    for host in ("store2", "store3"):
        with unnoticed(site):
            site.cluster.shut_down(host)
            site.cluster.power_on(host)
            storage(site).wait_until_whole()
    assert "No finding." in site.run("audit")


def test_brick_that_has_crashed_starts_again(site: EditedSite) -> None:
    with unnoticed(site):
        site.cluster.run("store2", "pkill -KILL --exact glusterfsd")
        wait_for("the bricks", lambda: len(site.cluster.run("store2", f"{PIDS}; true").split()) == 2, 120, every=1)
    has_three_equal_copies(site)


@pytest.mark.parametrize(
    "fault",
    [
        f"pkill -KILL {HEALER}",
        "cd /run/gluster/shd/ha-web-shared && cp *.pid copy && mv copy *.pid",
        "rm /run/gluster/shd/ha-web-shared/*.pid",
    ],
    ids=["crashed", "stale PID file", "no PID file"],
)
def test_self_heal_daemon_starts_again(site: EditedSite, fault: str) -> None:
    """A daemon that drops a volume may leave no PID file, or one which it does not have open."""

    def heals_both_volumes(host: str, former: str) -> bool:
        """A start acts on all hosts, so one that is still under way would do the next watcher's work."""
        held = site.cluster.run(host, f"pgrep --exact gluster >/dev/null || {OPEN_PID_FILES}; true").split()
        return len(held) == 2 and not any(one.startswith(f"/proc/{former}/") for one in held)

    with unnoticed(site):
        for host in ("store1", "store2"):
            former = site.cluster.run(host, f"cat /run/gluster/shd/ha-web-shared/*.pid && {fault}").strip()
            wait_for("a new daemon", partial(heals_both_volumes, host, former), 180, every=1)
    has_three_equal_copies(site)


@pytest.mark.step
def test_site_runs_while_a_host_is_down_and_changes_no_volume(site: EditedSite) -> None:
    with unnoticed(site):
        power_loss(site, "store1")
    assert "NOT DONE: store1" in site.refused("site", NFS)
    site.variables["glusterfs_disk_reserve"] = 5
    assert "changes only with all three hosts" in changes_nothing(site, NFS)
    assert "is offline" in site.refused("rolling_update", "--limit=store2", tier=GROUP)


@pytest.mark.step
def test_dead_host_is_replaced_by_one_of_the_newer_release(site: EditedSite) -> None:
    site.move("spare", "store1")
    site.move(GROUP, "store4")
    client = site.cluster.run("web1", "pgrep --exact glusterfs")
    with unnoticed(site):
        site.run()
    assert site.cluster.run("web1", "pgrep --exact glusterfs") == client
    has_three_equal_copies(site)
    assert "No finding." in site.run("audit")


@pytest.mark.step
def test_former_host_returns_only_without_its_old_copy(site: EditedSite) -> None:
    """It is of the older release, and takes the place of a host that lives."""
    site.cluster.power_on("store1")
    site.move("retired", "store3")
    site.move(GROUP, "store1")
    assert f"{BRICK} has files, and is no brick of the pool" in changes_nothing(site, NFS)
    site.cluster.run("store1", f"systemctl stop glusterd ha-web-glusterfs-bricks; mv {BRICKS} {BRICKS}.old")
    with unnoticed(site):
        site.run("site", NFS)
    has_three_equal_copies(site)
    left = site.cluster.run("store3", f"pgrep gluster; ls /usr/sbin/glusterd {BRICK}/upload-1 2>/dev/null; true")
    assert left.split() == [f"{BRICK}/upload-1"]
    site.move("spare", "store3")


def test_host_is_installed_anew(site: EditedSite) -> None:
    cluster = site.cluster
    with unnoticed(site):
        power_loss(site, "store2")
        cluster.engine.client().containers.get(cluster.container_name("store2")).remove(v=True)
        playbook.output(cluster.engine, site.inventory, SHARED / "create.yml", "--limit=store2")
        site.run("site", NFS)
    has_three_equal_copies(site)


@pytest.mark.step
def test_bricks_move_to_another_disk_one_host_at_a_time(site: EditedSite, tmp_path: Path) -> None:
    site.variables["glusterfs_root"] = "/srv/disk"
    assert "have no copy of" in changes_nothing(site, NFS)
    del site.variables["glusterfs_root"]
    disk = {"disk_path": "/srv/disk", "disk_owner": "root", "disk_size": "200M", "disk_unit": "glusterd"}
    tasks = f"ansible.builtin.import_tasks: {SHARED}/tasks/disk.yml"
    (tmp_path / "disk.yml").write_text(f"- {{hosts: store4, gather_facts: false, vars: {disk}, tasks: [{tasks}]}}")
    playbook.output(site.cluster.engine, site.inventory, tmp_path / "disk.yml")
    site.groups[GROUP]["hosts"]["store4"]["glusterfs_root"] = "/srv/disk"
    with unnoticed(site):
        site.run("site", NFS)
    has_three_equal_copies(site, store4="/srv/disk")
    assert site.cluster.run("store4", f"cat {BRICK}/upload-1") == "1\n"


def test_upgrade_of_the_packages_stops_no_brick_and_site_restarts_them_in_turn(site: EditedSite) -> None:
    cluster, hosts = site.cluster, storage(site).hosts
    before = {host: cluster.run(host, PIDS) for host in hosts}
    with unnoticed(site):
        for host in hosts:
            cluster.run(host, f"apt-get update --quiet && {REINSTALL}")
        assert {host: cluster.run(host, PIDS) for host in hosts} == before
        assert "replaced on disk" in site.refused("audit")
        site.run("rolling_update", f"--limit={hosts[0]}", tier=GROUP)
        assert [cluster.run(host, PIDS) == before[host] for host in hosts] == [False, True, True]
        site.run("site", NFS)
    assert not any(cluster.run(host, PIDS) == before[host] for host in hosts)


def test_any_host_is_rehearsed(site: EditedSite) -> None:
    # All nodes work off their queues on one processor.
    options = {
        "rehearse_confirm": True,
        "rehearse_rate": 10,
        "rehearse_tolerance": 3,
        "rehearse_out": str(site.inventory.parent / "reports"),
    }
    for node, path in (("store2", "/file.php?n=1"), ("web2", "/static.txt")):
        said = site.run("rehearse_failover", rehearse_node=node, rehearse_path=path, **options)
        print(node, re.findall(r"(?m)^ +((?:outage|bound|failed) .*)", said))
        assert "of tolerance: held" in said


@pytest.mark.step
def test_monitor_tells_when_the_next_loss_is_one_too_many(site: EditedSite) -> None:
    site.variables["ha_web_monitor"] = True
    site.variables["monitor_users"] = [{"name": OPERATOR[0], "role": "operator", "password": OPERATOR[1]}]
    site.run(keepalived_restart=True)
    monitor = Monitor(site.cluster, OPERATOR)
    state = monitor.wait_until("no finding", lambda seen: not seen["findings"] and seen, 90)
    assert [one["text"] for one in state["single_points"]] == ["lvs1 has no stand-in as director."]
    site.cluster.shut_down("store2")
    state = monitor.wait_until("the lost copy", lambda seen: "storage_degraded" in codes(seen) and seen, 60)
    assert [one["node"] for one in state["single_points"] if one["now"]] == ["store1", "store4"]
    site.cluster.power_on("store2")
    monitor.wait_until("no finding", lambda seen: not seen["findings"], 180)


def test_disk_that_fills_is_named(site: EditedSite) -> None:
    monitor = Monitor(site.cluster, OPERATOR)
    free = "$(df --output=avail --block-size=1M /srv/disk | tail -1)"
    site.cluster.run("store4", f"fallocate --length=$(({free} - 14))M /srv/disk/filler")
    state = monitor.wait_until("the disk", lambda seen: codes(seen) == {"storage_filling"} and seen, 60)
    assert "store4 fills" in state["findings"][0]["text"]
    assert "is filling its disk" in site.refused("audit", "--limit=store4")
    site.cluster.run("store4", "rm /srv/disk/filler")
    monitor.wait_until("no finding", lambda seen: not seen["findings"], 60)


def test_file_that_does_not_heal_is_named_and_stops_updates(site: EditedSite) -> None:
    """Each brick blames the two others, as after a split brain."""
    cluster, monitor, name = site.cluster, Monitor(site.cluster, OPERATOR), 'split "brain".txt'
    cluster.run("web1", f"echo good >'{SHARE}/{name}'")
    blame = """
import os, re, sys, uuid
brick, name, address = sys.argv[1:]
for file in os.scandir("/var/lib/glusterd/vols/ha-web-shared/bricks"):
    if not file.name.startswith(address):
        other = re.search("brick-id=(.*)", open(file).read())[1]
        os.setxattr(f"{brick}/{name}", f"trusted.afr.{other}", bytes.fromhex("00000001" + "0" * 16))
open(f"{brick}/.glusterfs/indices/xattrop/{uuid.UUID(bytes=os.getxattr(f'{brick}/{name}', 'trusted.gfid'))}", "w")
"""
    now = storage(site)
    for host in now.hosts:
        cluster.run(host, "pkill -STOP --exact glusterfs")
    for host in now.hosts:
        brick = "/srv/disk/ha-web-shared" if host == "store4" else BRICK
        "".join(cluster.stream(host, ["python3", "-c", blame, brick, name, now.cluster.address(host)]))
    for host in now.hosts:
        cluster.run(host, "pkill -CONT --exact glusterfs")
    state = monitor.wait_until("the file", lambda seen: "storage_unhealed" in codes(seen) and seen, 300)
    assert name in state["findings"][0]["text"]
    assert "has files that do not heal: /split" in site.refused("audit", f"--limit={GROUP}")
    assert "has files to heal" in site.refused("rolling_update", tier=GROUP)
    source = f"{now.cluster.address('store1')}:{BRICK}"
    cluster.run("store1", f"gluster volume heal ha-web-shared split-brain source-brick {source} '/{name}'")
    monitor.wait_until("no finding", lambda seen: not seen["findings"], 120)
    assert cluster.run("web2", f"cat '{SHARE}/{name}'") == "good\n"


@pytest.mark.step
def test_uninstall_keeps_the_bricks_and_the_next_deployment_serves_them(site: EditedSite) -> None:
    assert "needs two of its hosts" in site.refused("uninstall", "--limit=store1:store2", uninstall_confirm=True)
    site.run("uninstall", uninstall_confirm=True)
    for host in storage(site).hosts:
        left = "pgrep gluster; nft list tables | grep ha_web; ls /etc/ha-web-glusterfs 2>/dev/null; true"
        assert not site.cluster.run(host, left)
    site.variables["ha_web_monitor"] = False
    site.variables["ha_web_shares"] = [{"name": "shared"}, {"name": "media.v2"}]
    site.run()
    has_three_equal_copies(site, store4="/srv/disk")
    assert site.cluster.run("web2", "cat /srv/ha-web/media.v2/file") == "kept\n"


@pytest.mark.step
def test_files_are_got_out_of_the_last_copy(site: EditedSite) -> None:
    """By the steps of docs/storage.md."""
    cluster = site.cluster
    before = storage(site).digests("store1", "shared")
    for host in ("store2", "store4"):
        power_loss(site, host)
        site.move("spare", host)
    cluster.run("store3", f"mv {BRICKS} {BRICKS}.old")
    site.move(GROUP, "store3", "store5")
    assert "Getting the files out" in changes_nothing(site, NFS)
    cluster.run(
        "store1",
        "systemctl stop glusterd ha-web-glusterfs-bricks;"
        f" mv {BRICKS} /srv/ha-web/rescued; rm -r /var/lib/glusterd/vols/ha-web-* /var/lib/glusterd/glusterd.info",
    )
    said = changes_nothing(site, NFS)
    assert re.search("store1 has the brick [^;]*/srv/ha-web/rescued/ha-web-shared", said), said
    site.run("site", NFS, glusterfs_new_shares=True)
    cluster.run(
        "store1",
        "mount -t glusterfs localhost:/ha-web-shared /mnt &&"
        " tar -C /srv/ha-web/rescued/ha-web-shared --exclude='./.glusterfs*' -c . | tar -C /mnt -x && umount /mnt",
    )
    assert storage(site).digests("store5", "shared") == before
    has_three_equal_copies(site)
    with unnoticed(site):
        pass


def test_site_moves_back_to_nfs_and_the_bricks_stay(site: EditedSite) -> None:
    # The tests have left files of root.
    site.variables["ha_web_shares"] = [{"name": "shared", "squash": "none"}]
    site.move("storage", "store5")
    site.move("retired", "store1", "store3")
    with visitors(site.cluster):
        site.run()
    assert site.cluster.run("web2", f"findmnt --noheadings --output=FSTYPE {SHARE}") == "nfs4\n"
    for host in ("store1", "store3", "store5"):
        assert site.cluster.run(host, f"pgrep gluster; cat {BRICK}/upload-1") == "1\n"
