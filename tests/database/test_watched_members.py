# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Three members, started and watched by the nodes' programs. Programs crash, and all disks fill."""

from __future__ import annotations

import json
import os
import shutil
import signal
import subprocess
import sys
import threading
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager, suppress
from itertools import count
from pathlib import Path

import pymysql
import pytest
from ansible_collections.lvs.ha_web.plugins.module_utils._galera import layout
from ansible_collections.lvs.ha_web.plugins.plugin_utils._fields import Problems
from ansible_collections.lvs.ha_web.plugins.plugin_utils._mariadb.settings import settings
from ha_web.database.member import serves, status
from ha_web.database.start import takes_connections
from lab.report import wait_for

HOME, VIP = Path("/tmp/disks"), "198.51.100.9"
MEMBERS = {f"full{one}": f"198.51.100.{one}" for one in (1, 2, 3)}
SMALL = {"innodb_buffer_pool_size": "32M", "innodb_log_file_size": "16M", "innodb_autoextend_increment": "4"}
# The loop stands for systemd's Restart=always, and the VIP is on the first member.
HOST = """mount --bind {home}/my.cnf /etc/mysql/my.cnf
as='setpriv --reuid=mysql --regid=mysql --clear-groups --inh-caps=+net_admin --ambient-caps=+net_admin'
again() {{ while :; do $as {python} -m ha_web $1 {home}/member.json; sleep 2; done; }}
again database-watcher & again database-start"""


def sh(script):
    subprocess.run(["sh", "-ec", script], stdout=subprocess.DEVNULL, check=True)


def connect(name):
    return pymysql.connect(unix_socket=f"{HOME}/{name}/socket", user="root", autocommit=True, read_timeout=20)


def ask(name, *statements):
    with connect(name) as connection, connection.cursor() as cursor:
        for one in statements:
            cursor.execute(one)
        return cursor.fetchall()


def votes(name):
    with suppress(pymysql.MySQLError), connect(name) as connection:
        found = status(connection)
        return int(found["cluster_size"]) if serves(found) and found["local_state_comment"] == "Synced" else 0
    return 0


def prepare(name):
    home, address = HOME / name, MEMBERS[name]
    sh(f"""install -d -o mysql {home} {home}/data; mount -t tmpfs -o size=300m,uid=$(id -u mysql) none {home}/data
        ip netns add {name}; ip link add {name} master disks up type veth peer eth0 netns {name}
        ip -n {name} address add {address}/24 dev eth0; ip -n {name} link set eth0 up; ip -n {name} link set lo up""")
    role = {"suspect_timeout": 10, "galera_options": {"gcache.size": "16M"}, "settings": {}}
    own = settings(Problems(), role, name, address, SMALL) | {"datadir": f"{home}/data", "pid_file": f"{home}/pid"}
    own |= {"socket": f"{home}/socket", "wsrep_cluster_address": f"gcomm://{','.join(MEMBERS.values())}"}
    (home / "my.cnf").write_text("\n".join(["[mysqld]", *map(" = ".join, own.items()), ""]))
    files = ("data", "socket", "bootstrap", "waiting", "standby", "track_file", "figures")
    member = {one: f"{home}/{one}" for one in files} | {"vip": VIP, "arbitrators": [], "reserve_mib": 32}
    member |= {"peers": {x: one for x, one in MEMBERS.items() if x != name}, "login": {"user": "m", "password": "m"}}
    (home / "member.json").write_text(json.dumps(member))


def start(name):
    script = HOST.format(home=HOME / name, python=sys.executable)
    with open(HOME / name / "log", "wb") as log:
        command = ["ip", "netns", "exec", name, "sh", "-c", script]
        return subprocess.Popen(command, stdout=log, stderr=log, cwd="/", start_new_session=True)


@pytest.fixture(scope="module")
def hosts(cluster):
    """The other cluster has made the certificate."""
    assert os.path.exists(layout.SECRETS["certificate"]), cluster
    sh("ip link add disks up type bridge")
    for name in MEMBERS:
        prepare(name)
    first, started = min(MEMBERS), []
    sh(f"""mariadb-install-db --defaults-file={HOME}/{first}/my.cnf --user=mysql --force --wsrep-on=0 2>&1
        runuser -u mysql touch {HOME}/{first}/bootstrap""")
    try:
        for name in MEMBERS:
            started.append(start(name))
            wait_for(f"{name} to serve", lambda name=name: votes(name), 300)
            ask(first, "CREATE USER IF NOT EXISTS m IDENTIFIED BY 'm'", "CREATE DATABASE IF NOT EXISTS shop")
        yield
    finally:
        for one in started:
            os.killpg(one.pid, signal.SIGKILL)
            one.wait()
        for name in MEMBERS:
            print(name, *(x for x in (HOME / name / "log").read_text().splitlines() if "[Note]" not in x), sep="\n")
            sh(f"umount --lazy {HOME}/{name}/data")


@contextmanager
def writing(confirmed):
    """On the member that its watcher finds fit, which gets the VIP as from keepalived."""
    ended = threading.Event()

    def fit(name):
        return (HOME / name / "track_file").read_text() == "0\n"

    def write():
        writer = ""
        for number in count():
            if ended.wait(0.02):
                return
            if writer and not fit(writer):
                sh(f"ip -n {writer} address delete {VIP}/32 dev eth0")
                writer = ""
            if not writer and (writer := next(filter(fit, MEMBERS), "")):
                sh(f"ip -n {writer} address replace {VIP}/32 dev eth0")
            with suppress(pymysql.MySQLError):
                ask(writer, f"INSERT INTO shop.t VALUES ({number}, SPACE(6000))")
                confirmed.append(number)

    sh("".join(f"ip -n {name} address flush to {VIP}/32;" for name in MEMBERS))
    with ThreadPoolExecutor() as beside:
        done = beside.submit(write)
        try:
            yield
        finally:
            ended.set()
        done.result()


def fill(name, left_mib):
    with open(HOME / name / "data/.full", "ab") as file:
        while (size := shutil.disk_usage(file.name).free - (left_mib << 20)) > 0:
            # The server may have taken some meanwhile.
            with suppress(OSError):
                os.posix_fallocate(file.fileno(), os.path.getsize(file.name), size)


def overfill(name):
    with suppress(pymysql.MySQLError):
        ask(name, "INSERT INTO shop.ballast VALUES (NULL, SPACE(500000))")


def waits(name):
    return (HOME / name / "waiting").exists()


def holder():
    def holders():
        return [x for x in MEMBERS if "writer 1" in (HOME / x / "figures").read_text()]

    wait_for("a writer", holders, 60)
    return holders()[0]


def overfill_until_gone(name, at):
    """InnoDB ends its server when it cannot undo a row for lack of room. One that cannot apply a row is voted out."""
    fill(name, 0)
    wait_for(f"{name} to fall", lambda: overfill(at) or not votes(name), 120)


def pass_the_reserve():
    """The watchers wait by their rank, so this makes them act together."""
    for name in MEMBERS:
        rank = int(ask(name, "SHOW STATUS LIKE 'wsrep_local_index'")[0][1])
        threading.Timer((2 - rank) / 2, fill, (name, 20)).start()
    wait_for("one to leave", lambda: sorted(map(votes, MEMBERS)) == [0, 2, 2] and any(map(waits, MEMBERS)), 60)


def writer_falls():
    pass_the_reserve()
    overfill_until_gone(holder(), holder())


def all_fall():
    pass_the_reserve()
    last = holder()
    [other] = (x for x in MEMBERS if votes(x) and x != last)
    overfill_until_gone(other, last)
    wait_for(f"{other} to wait", lambda: waits(other), 60)
    # The last one serves alone if the other was voted out, and not if that has crashed.
    overfill_until_gone(last, last)


def all_crash():
    """MariaDB's report of a crash begins a shutdown when a client connects, which forgets who was in the cluster."""
    left = [*filter(votes, MEMBERS)]
    threads = [ask(x, "SELECT tid FROM information_schema.processlist WHERE user = 'mysql'")[0][0] for x in left]
    # Linux hands a signal for a process to the thread that is named.
    for one in threads:
        os.kill(one, signal.SIGABRT)
    wait_for("their end", lambda: not sum(takes_connections(f"{HOME}/{x}/socket") for x in left), 30, every=0.01)
    assert not [x for x in left if "(initiated by: unknown)" in (HOME / x / "log").read_text()]


def both_crash():
    pass_the_reserve()
    all_crash()


def watcher(name):
    return int(subprocess.check_output(["pgrep", "--oldest", "--full", f"database-watcher {HOME}/{name}/"]))


@contextmanager
def waiting_client(writer, statement):
    """On another member, by the VIP."""
    client = ["ip", "netns", "exec", max(MEMBERS), "mariadb", "--no-defaults", f"--host={VIP}", "-um", "-pm"]
    sh(f"ip -n {writer} address replace {VIP}/32 dev eth0")
    with subprocess.Popen([*client, "--default-character-set=utf8mb4", "--execute", statement]) as process:
        try:
            asleep = "SELECT id FROM information_schema.processlist WHERE state = 'User sleep'"
            wait_for("its statement", lambda: ask(writer, asleep), 30)
            yield process
        finally:
            process.kill()
            sh(f"ip -n {writer} address flush to {VIP}/32")
            wait_for("its end", lambda: not ask(writer, asleep), 30)


@pytest.mark.usefixtures("hosts")
def test_watcher_outlives_a_statement_that_is_no_text():
    writer = min(MEMBERS)
    figures, before = HOME / writer / "figures", watcher(writer)
    with waiting_client(writer, b"SELECT SLEEP(99), _binary'\xb7\x81\xff'"):
        # It looks at its clients as often as it writes its figures.
        due = figures.stat().st_mtime + 11
        wait_for("two rounds", lambda: figures.stat().st_mtime > due, 30)
    assert watcher(writer) == before


@pytest.mark.usefixtures("hosts")
def test_clients_learn_that_the_vip_has_left_with_a_killed_watcher():
    writer = min(MEMBERS)
    with waiting_client(writer, "SELECT SLEEP(99)") as client:
        os.kill(watcher(writer), signal.SIGKILL)
        sh(f"ip -n {writer} address delete {VIP}/32 dev eth0")
        assert client.wait(30) == 1


@pytest.mark.usefixtures("hosts")
def test_connection_ends_whose_client_is_lost_before_its_answer():
    writer, lost = min(MEMBERS), max(MEMBERS)
    with waiting_client(writer, "SELECT SLEEP(5)"):
        [[number]] = ask(writer, "SELECT id FROM information_schema.processlist WHERE state = 'User sleep'")
        sh(f"ip -n {lost} route add blackhole {VIP}")
        try:
            wait_for("its end", lambda: number not in {one[0] for one in ask(writer, "SHOW PROCESSLIST")}, 30)
        finally:
            sh(f"ip -n {lost} route delete blackhole {VIP}")
    assert f"Ending the connection of {MEMBERS[lost]}:" in (HOME / writer / "log").read_text()


@pytest.mark.usefixtures("hosts")
@pytest.mark.parametrize("accident", [writer_falls, all_fall, both_crash, all_crash])
def test_cluster_gets_up_when_there_is_room_again(accident):
    confirmed = []
    ask(
        min(MEMBERS),
        "CREATE OR REPLACE TABLE shop.t (id INT PRIMARY KEY, a TEXT)",
        "CREATE OR REPLACE TABLE shop.ballast (id SERIAL, a LONGTEXT)",
    )
    with writing(confirmed):
        wait_for("rows", lambda: len(confirmed) > 20, 60)
        # As on a disk without a free block, Galera cannot note who has left.
        for name in MEMBERS:
            (HOME / name / "data/gvwstate.dat.tmp").mkdir()
        accident()
        for name in MEMBERS:
            (HOME / name / "data/gvwstate.dat.tmp").rmdir()
            (HOME / name / "data/.full").unlink(missing_ok=True)
        wait_for("all members", lambda: [*map(votes, MEMBERS)] == [3] * 3, 240)
        before = len(confirmed)
        wait_for("more rows", lambda: len(confirmed) > before + 20, 60)
    for name in MEMBERS:
        assert {row[0] for row in ask(name, "SET wsrep_sync_wait = 1", "SELECT id FROM shop.t")} >= {*confirmed}
