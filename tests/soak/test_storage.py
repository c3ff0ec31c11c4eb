# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The applications of scenario web move from the storage host to a filer, on to GlusterFS, and back."""

from __future__ import annotations

import json
import re
import shutil

import pytest
import yaml
from lab import playbook
from lab.measure import locks
from lab.measure.monitor import OPERATOR
from lab.measure.visitors import counters, visitors
from lab.on_call import Desk
from lab.report import wait_for
from lab.settings import BUILD, REPO

HERE = REPO / "tests/soak/storage"
FOLDER = BUILD / "storage"
SHARE = "/srv/ha-web/shared"
UPLOADS = {"name": "blog-wp-content-uploads", "mount": "/srv/ha-web/uploads"}
EDITOR = (REPO / "molecule/web/files/editor.py", "https://blog.example.test", "of the editor")
BRICKS = {"brick-a": "10.89.4.61", "brick-b": "10.89.4.62", "brick-c": "10.89.4.63"}
FILER = {"server": "10.89.4.60"}
VERSION3 = {**FILER, "mount_options": ["vers=3"]}
GLUSTER = {"type": "glusterfs", "server": list(BRICKS.values())}
ON_FILER = ({**FILER, "path": "/shared"}, {**VERSION3, "path": "/export/uploads"})
ON_GLUSTER = ({**GLUSTER, "path": "/web/shared"}, {**GLUSTER, "path": "/web/uploads"})
# With their numbers, which a new mount changes.
MOUNTS = "grep -E ' /srv/|ha-web-share' /proc/self/mountinfo; cat /etc/systemd/system/srv-*.mount"
WWW = {"name": "www", **FILER, "path": "/www", "mount": "/srv/www"}
NFS = "--tags=nfs"
LIMIT = "--limit=web:storage"
MOVE = ("--tags=nfs,php,firewall", LIMIT)


def declare(shared, uploads, *more, **variables):
    variables["ha_web_shares"] = [{"name": "shared", **shared}, {**UPLOADS, **uploads}, *more]
    scenario = yaml.safe_load((FOLDER / "inventory/group_vars/all/blog.yml").read_text())
    variables["ha_web_applications"] = scenario["ha_web_applications"][:1]
    (FOLDER / "inventory/group_vars/all/storage.json").write_text(json.dumps(variables))
    pools = [{"name": name} for name in ("www", "api", "blog")]
    php = {"php_sessions": {"store": "shared"}, "php_pools": pools}
    (FOLDER / "inventory/group_vars/web/storage.json").write_text(json.dumps(php))


@pytest.fixture(scope="module")
def desk():
    shutil.rmtree(FOLDER, ignore_errors=True)
    shutil.copytree(REPO / "molecule/web/inventory", FOLDER / "inventory")
    shutil.copy(HERE / "hosts.yml", FOLDER / "inventory")
    declare({}, {})
    made = Desk(FOLDER)
    destroy, create = (REPO / f"molecule/shared/{name}.yml" for name in ("destroy", "create"))
    for one in (destroy, create, HERE / "others.yml", REPO / "molecule/web/prepare.yml", "lvs.ha_web.site"):
        playbook.output(made.cluster.engine, made.inventory, one)
    yield made
    playbook.output(made.cluster.engine, made.inventory, destroy)


def on_web(desk, script):
    return [desk.cluster.run(node, script).strip() for node in desk.cluster.web]


def wait_for_status(desk, node, words):
    status = "systemctl show --property=StatusText --value ha-web-storage 2>&1; true"
    wait_for(f"{node} to say {words!r}", lambda: words in desk.cluster.run(node, status), 120, every=1)


def power_loss(desk, node):
    desk.cluster.run(node, "ip link set eth0 down")
    desk.cluster.kill(node)


def wait_until_healed(desk):
    info = "gluster volume heal web info 2>&1; true"
    wait_for("three copies", lambda: desk.cluster.run("brick-b", info).count("entries: 0\n") == 3, 300, every=3)


def move(desk, shared, uploads, kinds):
    """One change and one run. WordPress serves from all web servers what it was given before, and afterwards."""
    files = [desk.cluster.python("client", *EDITOR, "upload", "before.pdf", 2)]
    declare(shared, uploads)
    with visitors(desk.cluster) as seen:
        desk.run("site", *MOVE)
    # But for the newest upload, while one web server has switched and the other has not.
    assert len([one for one in seen if one["what"] == "download" and not one["result"]]) <= 5
    for path, kind in zip((SHARE, UPLOADS["mount"]), kinds):
        assert on_web(desk, f"awk '$2 == \"{path}\" {{print $3}}' /proc/mounts") == [kind] * 2
    files.append(desk.cluster.python("client", *EDITOR, "upload", "after.pdf", 2))
    for file in files:
        url = file.strip().replace(EDITOR[1], "http://127.0.0.1:8080")
        assert min(map(int, on_web(desk, f"curl -sS -H 'Host: blog.example.test' {url} | wc -c"))) > 2 << 20


def nothing_is_left_to_do(desk):
    assert "changed: [" not in desk.run("site", NFS, LIMIT)
    assert "No finding." in desk.run("audit", LIMIT)


BAD = {
    "address": ({"server": "10.89.4.69", "path": "/shared"}, "does not answer on port 2049"),
    "export": ({**FILER, "path": "/nowhere"}, "has no such path"),
    "version": ({**FILER, "path": "/www", "mount_options": ["vers=4.2"]}, "speaks another version"),
    "volume": ({**GLUSTER, "path": "/nowhere"}, "has no such path"),
    "folder": ({**GLUSTER, "path": "/web/nowhere"}, "has no such path"),
    # These two let web1 in.
    "stranger": ({**VERSION3, "path": "/export/private"}, "refuses this host"),
    "rejected": ({**GLUSTER, "path": "/web/shared"}, "refuses this host"),
}


def test_bad_input_is_told_before_anything_is_changed(desk):
    before = on_web(desk, MOUNTS)
    declare(*ON_FILER, *({"name": name, **share} for name, (share, _words) in BAD.items()))
    desk.cluster.run("brick-a", f"gluster volume set web auth.reject {desk.cluster.address('web2')}")
    try:
        said = desk.refused("site")
    finally:
        desk.cluster.run("brick-a", "gluster volume reset web auth.reject")
    for name, (_share, words) in BAD.items():
        assert any(part.startswith(name) and words in part for part in said.split('share "')), f"{name}: {said}"
    assert "PLAY [Storage]" not in said
    assert on_web(desk, MOUNTS) == before


def test_no_move_in_check_mode_or_without_a_web_server(desk):
    before = on_web(desk, MOUNTS)
    declare(*ON_FILER)
    assert "+What=10.89.4.60:/shared" in desk.run("site", NFS, "--check", "--diff")
    assert "cannot move without web2" in desk.refused("site", NFS, "--limit=web1")
    assert on_web(desk, MOUNTS) == before
    assert desk.cluster.run("filer", "ls -A /export/shared") == ""


def test_move_is_given_up_for_a_program_that_keeps_writing(desk):
    declare(*ON_FILER, nfs_move_timeout=2)
    desk.cluster.run("web2", f"systemd-run --unit=writer --uid=www-data sh -c 'exec sleep 600 >{SHARE}/open'")
    with visitors(desk.cluster):
        said = desk.refused("site", NFS)
    desk.cluster.run("web2", "systemctl stop writer")
    assert f"has {SHARE}/open open" in said
    assert on_web(desk, f"awk '$2 == \"{SHARE}\" {{print $1}}' /proc/mounts") == ["10.89.4.31:/shared"] * 2
    on_web(desk, f"runuser -u www-data -- touch {SHARE}/open")


@pytest.mark.step
def test_move_to_a_filer(desk):
    move(desk, *ON_FILER, ["nfs4", "nfs"])
    assert desk.cluster.run("store1", "exportfs -s") == ""
    nothing_is_left_to_do(desk)


def test_locks_of_version_3_hold_and_its_server_can_call_back(desk):
    with locks.held(desk.cluster, f"{UPLOADS['mount']}/locks") as holders:
        assert [one.wrong() for one in holders] == [set(), set()]
        for node in desk.cluster.web:
            address = desk.cluster.address(node)
            desk.cluster.run(
                "filer", f"timeout 20 sh -ec 'rpcinfo -u {address} status; rpcinfo -t {address} nlockmgr 4'"
            )


@pytest.mark.step
def test_move_to_glusterfs(desk):
    move(desk, *ON_GLUSTER, ["fuse.glusterfs"] * 2)
    nothing_is_left_to_do(desk)


@pytest.mark.step
def test_site_says_what_to_set_so_that_no_update_under_a_lock_is_lost(desk):
    remedies = re.findall(r"gluster volume set web \S+ off", " ".join(desk.run("site", NFS).split()))
    assert len(set(remedies)) == 3
    desk.cluster.run("brick-a", " && ".join(set(remedies)))
    assert "gluster volume set" not in desk.run("site", NFS)
    assert counters(desk.cluster, 50) == {"session": 50, "flock": 50, "fcntl": 100}


def test_hosts_of_glusterfs_lose_power_in_turn(desk):
    """Visitors only wait. Locks hold through the loss of one host; what becomes of them later is printed."""
    cluster = desk.cluster
    with locks.held(cluster, f"{SHARE}/locks") as holders:
        for brick in BRICKS:
            with visitors(desk.cluster) as seen:
                power_loss(desk, brick)
            assert [one for one in seen if not one["result"] or one["took"] > 20] == []
            for holder in holders:
                holder.wait_for_round(seen[-1]["at"])
            wrong = set().union(*(one.wrong() for one in holders))
            print(f"{brick} without power: locks given twice, and errors: {wrong or 'none'}")
            assert not wrong or brick != "brick-a"
            cluster.power_on(brick)
            wait_until_healed(desk)


def test_lock_on_glusterfs_of_a_web_server_that_loses_power(desk):
    with locks.held(desk.cluster, f"{SHARE}/more-locks") as (first, _second):
        lost_at = desk.cluster.command_at("web2", "true")
        power_loss(desk, "web2")
        wait_for("both locks", lambda: first.wrong() == {"flock", "fcntl"}, 120)
    print(f"free after {next(one['at'] for one in first.rounds if one['given']) - lost_at:.0f} s")
    desk.cluster.power_on("web2")
    wait_for_status(desk, "web2", "All shares are there")


def test_client_of_glusterfs_that_has_died_is_replaced(desk):
    unit = f"$(systemd-escape --path --suffix=mount {SHARE})"
    desk.cluster.run("web2", f'systemctl kill --signal=KILL "{unit}"')
    wait_for("the share", lambda: desk.cluster.run("web2", f"ls {SHARE} 2>/dev/null; true"), 60, every=1)


def test_glusterfs_is_mounted_while_its_first_server_is_silent(desk):
    """As in a cloud, where nothing tells that a host is gone."""
    cluster, neighbour = desk.cluster, f"{BRICKS['brick-a']} dev eth0"
    cluster.run("web2", f"systemctl stop ha-web-storage {SHARE} {UPLOADS['mount']}")
    cluster.run("web2", f"ip neighbour replace {neighbour} lladdr 02:00:00:00:00:99")
    try:
        assert "goes on without storage" not in desk.run("site", NFS)
        assert "sessions" in cluster.run("web2", f"ls {SHARE}")
    finally:
        cluster.run("web2", f"ip neighbour delete {neighbour}")


def test_web_server_boots_without_glusterfs(desk):
    cluster = desk.cluster
    for node in (*BRICKS, "web2"):
        power_loss(desk, node)
    on_at = cluster.power_on("web2")
    page = f"curl --silent --max-time 2 {cluster.vip}/static.txt; true"
    wait_for("web2 to serve", lambda: "web2" in cluster.run("client", page), 120)
    print(f"web2 served {cluster.command_at('client', 'true') - on_at:.0f} s after power on")
    wait_for_status(desk, "web2", "is not there")
    # Without the first, which the source names.
    for brick in ("brick-b", "brick-c"):
        cluster.power_on(brick)
    for node in cluster.web:
        wait_for_status(desk, node, "All shares are there")
    cluster.power_on("brick-a")
    wait_until_healed(desk)


@pytest.mark.step
def test_move_back_once_the_files_of_before_are_gone(desk):
    declare({}, {})
    assert "is not empty, and lacks" in desk.refused("site", *MOVE)
    desk.cluster.run("store1", "find /srv/ha-web/exports -mindepth 2 -delete")
    move(desk, {}, {}, ["nfs4"] * 2)


@pytest.mark.step
def test_document_root_on_a_filer(desk):
    desk.cluster.run("filer", "cd /export/www; echo '<?php echo 6 * 7;' >index.php; echo filer >static.txt")
    users = [{"name": OPERATOR[0], "password": OPERATOR[1], "role": "operator"}]
    declare({}, {}, WWW, ha_web_document_root="/srv/www", ha_web_monitor=True, monitor_users=users)
    desk.run("site")
    assert desk.cluster.run("client", f"curl -sS {desk.cluster.vip}/ {desk.cluster.vip}/static.txt") == "42filer\n"


def test_monitor_audit_and_site_tell_of_a_filer_that_is_gone(desk):
    # A container's NFS server of version 3 would call its dead rpcbind for five minutes.
    desk.cluster.run("filer", "ip link set eth0 down && systemctl stop nfs-server")
    desk.cluster.kill("filer")
    Desk(FOLDER).monitor_says("web2", "/srv/www is not mounted on web1, web2")
    assert "web2 /srv/www: not mounted" in desk.findings("--limit=web2")
    assert "goes on without storage" in desk.run("site", NFS, "--limit=web2")
