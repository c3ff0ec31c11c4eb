# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Starts MariaDB as a member of its cluster, as soon as that is safe: ha-web database-start MEMBER.JSON [OPTION...]

It founds the cluster only if Ansible has just asked for that, or if this member was the last to leave it.
"""

from __future__ import annotations

import errno
import os
import re
import signal
import socket
import subprocess
import time
from collections.abc import Callable
from contextlib import suppress
from functools import cache
from pathlib import Path
from typing import NamedTuple

import pymysql
from ansible_collections.lvs.ha_web.plugins.module_utils._quarantine import standing

from .member import KEPT_VIEW, VIEW, Config, free_mib, is_full, read_config, serves, status

SERVER = "/usr/sbin/mariadbd"
FOUND = "--wsrep-new-cluster"
_GALERA_PORT = 4567
_ORDER_S = 120


class State(NamedTuple):
    """Of the data on the disk. Without a ``cluster`` there is none that Galera could use."""

    cluster: str = ""
    clean: bool = False
    last_to_leave: bool = False
    # After a power loss Galera restores the cluster by itself, when all that were in it are back.
    remembers_members: bool = False
    # Galera blanks its file while it changes a table. After a crash then, only InnoDB knows the cluster.
    former_cluster: str = ""


class Peer(NamedTuple):
    """``answer`` is serving, outside, stopped, silent, or the server's refusal."""

    name: str
    answer: str
    cluster: str = ""
    version: tuple[int, ...] = ()
    # The addresses of the members in its cluster. An arbitrator has none.
    members: tuple[str, ...] = ()


class Wait(NamedTuple):
    reason: str


def recover(check: bool) -> str:
    return subprocess.run(["/usr/bin/galera_recovery"], stdout=subprocess.PIPE, text=True, check=check).stdout


@cache
def cluster_in_innodb() -> str:
    found = re.search(r"=([-\w]+):", recover(check=False))
    return found[1] if found and found[1].strip("0-") else ""


def read_state(data: Path, ask_innodb: Callable[[], str] = cluster_in_innodb) -> State:
    saved = data / "grastate.dat"
    values = dict(re.findall(r"(?m)^(\w+): +(\S+)", saved.read_text(encoding="utf-8") if saved.exists() else ""))
    if not saved.exists() or (data / "sst_in_progress").exists():
        return State()
    if not values.get("uuid", "").strip("0-"):
        return State(former_cluster=ask_innodb())
    last = values.get("safe_to_bootstrap") == "1"
    return State(values["uuid"], values.get("seqno") != "-1", last, (data / VIEW).exists())


def release(text: str) -> tuple[int, ...]:
    """Of 5.5.5-10.11.6-MariaDB, and of what mariadbd says of itself."""
    return tuple(map(int, re.findall(r"(\d+)\.(\d+)\.\d+-MariaDB", text)[0]))


def ask(config: Config, name: str, address: str) -> Peer:
    """Without a ``name`` the peer gets that which it tells."""
    options = {**config["login"], "ssl": {"check_hostname": False}, "connect_timeout": 2, "read_timeout": 5}
    try:
        with pymysql.connect(host=address, **options) as connection:
            found = status(connection)
            with connection.cursor() as cursor:
                cursor.execute("SHOW GLOBAL VARIABLES WHERE Variable_name IN ('version', 'wsrep_node_name')")
                values = dict(cursor.fetchall())
    except pymysql.MySQLError as error:
        cause = getattr(error, "original_exception", None)
        if cause is None:
            return Peer(name, str(error))
        return Peer(name, "stopped" if getattr(cause, "errno", 0) == errno.ECONNREFUSED else "silent")
    answer = "serving" if serves(found) else "outside" if found["cluster_status"] != "Primary" else "catching up"
    members = tuple(one.partition(":")[0] for one in found.get("incoming_addresses", "").split(","))
    name = name or values["wsrep_node_name"]
    return Peer(name, answer, found["cluster_state_uuid"], release(values["version"]), members)


def join(state: State, serving: list[Peer], writer: str, version: tuple[int, ...]) -> list[str] | Wait:
    if (state.cluster or state.former_cluster) not in ("", serving[0].cluster):
        return Wait(
            "the cluster was founded anew without this member, whose data may be newer. Save what you need of it."
            " To have it overwritten, remove grastate.dat from the data directory"
        )
    able = [one.name for one in serving if one.version <= version]
    # Among themselves they have changed to a newer protocol, and Galera never goes back.
    if not able:
        return Wait("all members that serve have a newer MariaDB. Upgrade this one, or replace it")
    donors = ",".join([name for name in able if name != writer] or able)
    # The comma allows others: missed transactions can come from any member.
    return [f"--wsrep-sst-donor={donors}{',' if state.cluster else ''}"]


def without_cluster(state: State, peers: list[Peer], arbitrator: bool = False) -> list[str] | Wait:
    """A member that hears no majority may be cut off from a cluster that serves.

    An ``arbitrator`` that answers may be in that cluster, so its vote counts only where Galera decides.
    """
    without = [one for one in peers if one.answer in ("stopped", "outside")]
    unclear = [one for one in peers if one.answer not in ("stopped", "outside", "silent")]
    unclear += [one for one in without if one.cluster.strip("0-") and one.cluster != state.cluster]
    majority = 2 * (len(without) + 1) > len(peers) + 1
    # First, since on a full disk Galera still sets this mark, and keeps an outdated list of members.
    if state.last_to_leave and not unclear and majority:
        return [FOUND]
    if state.remembers_members and not unclear and (majority or arbitrator):
        return []
    answers = "; ".join(f"{one.name}: {one.answer}" for one in peers) or "it has none"
    return Wait(f"no member serves ({answers}). If that lasts, run the playbook lvs.ha_web.database_recover")


def listens(address: str) -> bool:
    with suppress(OSError), socket.create_connection((address, _GALERA_PORT), 2):
        return True
    return False


def out_of_reach(config: Config, serving: Peer, reaches: Callable[[str], bool] = listens) -> list[str]:
    """Return the voters of a cluster that do not answer. To join only the others can cost it its quorum."""
    members = [name for name, one in config["peers"].items() if one in serving.members and not reaches(one)]
    return members + [one for one in config["arbitrators"] if "" in serving.members and not reaches(one)]


def is_ordered(order: Path) -> bool:
    """An order counts once, and only while it is new: the run that gave it may have died."""
    with suppress(FileNotFoundError):
        age = time.time() - order.stat().st_mtime
        order.unlink()
        return age < _ORDER_S
    return False


def forget_cluster(data: Path) -> None:
    """A cluster serves without this member, so it is not the last of any. It must never found one from that mark."""
    saved = data / "grastate.dat"
    saved.write_text(saved.read_text("utf-8").replace("safe_to_bootstrap: 1", "safe_to_bootstrap: 0"), "utf-8")
    (data / VIEW).unlink(missing_ok=True)


def decide(config: Config, state: State, version: tuple[int, ...]) -> list[str] | Wait:
    peers = [ask(config, name, address) for name, address in config["peers"].items()]
    serving, ordered = [one for one in peers if one.answer == "serving"], is_ordered(Path(config["bootstrap"]))
    if not serving and not ordered and (doubt := standing().doubt):
        return Wait(f"no member serves, and this host {doubt}. If that lasts, see docs/sick-hosts.md")
    # A start that fails halfway can forget who was in the cluster.
    if not serving and is_full(config):
        return Wait(f"{config['data']} has only {free_mib(config)} MiB free")
    if not serving:
        return [FOUND] if ordered else without_cluster(state, peers, any(map(listens, config["arbitrators"])))
    if (state.last_to_leave or state.remembers_members) and state.cluster != serving[0].cluster:
        forget_cluster(Path(config["data"]))
    # Twice the reserve, or it would leave again at once.
    if free_mib(config) < 2 * config["reserve_mib"]:
        return Wait(f"{config['data']} has less than {2 * config['reserve_mib']} MiB free")
    if missed := out_of_reach(config, serving[0]):
        return Wait(f"it cannot reach {' and '.join(missed)} at port {_GALERA_PORT}. See ha-web status")
    return join(state, serving, ask(config, "", config["vip"]).name if config["vip"] else "", version)


def takes_connections(path: str) -> bool:
    with suppress(OSError), socket.socket(socket.AF_UNIX) as line:
        line.connect(path)
        return True
    return False


def stay_stoppable(path: str) -> None:
    """While Galera waits for the others, the server ignores SIGTERM. It has no client yet, and may be killed.

    A process of the unit does that, and ends when the server takes connections.
    """
    server = os.pidfd_open(os.getpid())
    if child := os.fork():
        os.waitpid(child, 0)
        return
    signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGTERM])
    # The server would not collect a child.
    if not os.fork():
        while not takes_connections(path):
            if signal.sigtimedwait([signal.SIGTERM], 0.5):
                with suppress(ProcessLookupError):
                    signal.pidfd_send_signal(server, signal.SIGKILL)
                break
    os._exit(0)


def main(path: str, *more: str) -> None:
    # With our environment it would report to systemd.
    version = release(subprocess.check_output([SERVER, "--version"], text=True, env={}))
    data, said = Path(read_config(path)["data"]), None
    with suppress(FileNotFoundError):
        (data / KEPT_VIEW).replace(data / VIEW)
    while True:
        config = read_config(path)
        state = read_state(data)
        options = decide(config, state, version)
        if not isinstance(options, Wait):
            break
        if options != said:
            print(f"<4>Waiting: {options.reason}.", flush=True)
            Path(config["waiting"]).write_text(options.reason, encoding="utf-8")
            said = options
        time.sleep(1)
    Path(config["waiting"]).unlink(missing_ok=True)
    if state.cluster and not state.clean:
        options += recover(check=True).split()
    if FOUND not in options:
        stay_stoppable(config["socket"])
    os.execv(SERVER, [SERVER, *more, *options])
