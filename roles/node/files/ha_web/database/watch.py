# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Tells keepalived whether this member may be the writer: ha-web database-watcher MEMBER.JSON

It also ends the clients' connections when the VIP has left or a client is lost, ends a server that has a full disk or
must join anew, has new tables converted to InnoDB, and writes the figures for the monitor.
It asks five times a second, so it starts no process for that.
"""

from __future__ import annotations

import os
import signal
import subprocess
import sys
import time
from contextlib import suppress
from pathlib import Path
from typing import Any, NamedTuple

import pymysql
from ansible_collections.lvs.ha_web.plugins.module_utils._atomic_write import replace
from ansible_collections.lvs.ha_web.plugins.module_utils._galera.sql import Server
from ansible_collections.lvs.ha_web.plugins.module_utils._metrics import gauge

from ..systemd import Notifier
from . import clients
from .converter import Converter
from .member import KEPT_VIEW, VIEW, Config, free_mib, is_full, read_config, serves, status
from .vip import holds, usable_as_source

_PAUSE_S = 0.2
_FINISH_S = 2
_RELEASE_S = 2
_STANDBY_S = 60
_DISCONNECTED_S = 10
_FIGURES_S = _CLIENTS_S = 5
_MEANINGS = {
    "serving": "Whether the member has all data, and a majority.",
    "writer": "Whether it serves at the VIP.",
    "donor": "Whether it sends its data to another.",
    "votes": "The votes that it counts.",
    "lag_transactions": "Those that it has received and not applied.",
    "timestamp_seconds": "When this was written.",
}


class Verdict(NamedTuple):
    """Why the member cannot be the writer, if so, and whether its server must ``restart`` or ``leave``.

    Before it leaves it must ``abstain`` from voting, which all members see. It may have to ``vote`` again.
    """

    reason: str = ""
    action: str = ""


def judge(
    found: dict[str, str],
    *,
    disconnected_s: float,
    full_s: float | None,
    reserve_mib: int,
    abstains: bool = False,
    lacked_room: bool = False,
) -> Verdict:
    """Decide by Galera's status, and by how long it has been without its network, or its disk full."""
    if disconnected_s > _DISCONNECTED_S:
        return Verdict("restarting, since Galera has closed its connection to the cluster", "restart")
    if lacked_room and found.get("local_state_comment") == "Inconsistent":
        return Verdict("restarting, since it had no room for the rows of another member", "restart")
    if not serves(found):
        return Verdict(f"{found['cluster_status']}, {found.get('local_state_comment', 'without Galera')}")
    # Two that leave at once cost the rest its quorum. So one leaves only while no other abstains.
    abstaining = int(found["cluster_size"]) - int(found["cluster_weight"])
    if abstains and full_s is not None and abstaining == 1:
        return Verdict(f"leaving the cluster with less than {reserve_mib} MiB free", "leave")
    # Those that have met try again at different times.
    due = full_s is not None and full_s >= int(found["local_index"]) / 2
    return Verdict(action="vote" if abstains else "abstain" if due and not abstaining else "")


def is_disconnected(found: dict[str, str]) -> bool:
    """After a transfer that broke off the server runs on without Galera's network, and never joins.

    So it does for a moment of each shutdown. One that was voted out is left alone: a restart overwrites its data.
    """
    return "evs_state" not in found and found.get("local_state_comment", "").startswith(("Initialized", "Joining"))


def stalls_others(found: dict[str, str], spare_mib: int) -> bool:
    """A member that cannot write would. Two votes stay all the same."""
    return spare_mib < 0 and serves(found) and int(found["cluster_size"]) >= 3


def abstains(connection: pymysql.Connection[Any]) -> bool:
    with connection.cursor() as cursor:
        cursor.execute("SELECT @@wsrep_provider_options LIKE '%pc.weight = 0;%'")
        return bool(cursor.fetchall()[0][0])


def kill(connection: pymysql.Connection[Any]) -> None:
    """A shutdown would wait for ever for a transfer that has broken off. systemd starts the server again."""
    with connection.cursor() as cursor:
        cursor.execute("SHOW GLOBAL VARIABLES LIKE 'pid_file'")
        os.kill(int(Path(cursor.fetchall()[0][1]).read_text(encoding="utf-8")), signal.SIGKILL)


def leave(connection: pymysql.Connection[Any], data: Path) -> None:
    """The others may lack the room to note that. If they crash, they wait for this member, under its present UUID."""
    with suppress(OSError):
        (data / KEPT_VIEW).hardlink_to(data / VIEW)
    connection.query("SHUTDOWN")


class Watcher:
    def __init__(self, config: Config, systemd: Notifier) -> None:
        self._config, self._systemd = config, systemd
        self._reason: str | None = None
        # A watcher that was killed has cost the member its VIP, and has left the clients waiting.
        self._writer = bool(config["vip"]) and clients.any_at(config["vip"])
        self._stopping = 0.0
        self._full_since = 0.0
        self._connected_at = self._clients_due = 0.0
        self._abstains = self._served = self._lacked_room = False
        self._figures: tuple[object, float] = (None, 0.0)
        self._converter = Converter(Server((*Server.local(config["socket"]).login, "--user=mysql")))

    def stop(self) -> None:
        """End when the VIP has left."""
        self._stopping = time.monotonic()

    def run(self) -> None:
        while not self._stopping:
            try:
                with pymysql.connect(unix_socket=self._config["socket"], user="mysql", read_timeout=3) as connection:
                    # The list of clients quotes statements and names of users, which can be any bytes.
                    connection.encoding = "latin-1"
                    self._connected_at, self._abstains = time.monotonic(), abstains(connection)
                    self._look(connection)
                    while not self._stopping or (self._writer and time.monotonic() < self._stopping + _RELEASE_S):
                        # A VIP that is about to leave is followed closely.
                        time.sleep(_PAUSE_S / 10 if self._writer and self._reason else _PAUSE_S)
                        self._look(connection)
            except pymysql.MySQLError as error:
                self._tell(f"MariaDB does not answer: {error}")
                self._show({})
                time.sleep(1)

    def _look(self, connection: pymysql.Connection[Any]) -> None:
        found = status(connection)
        if self._stopping and self._writer and not self._reason and int(found.get("cluster_size", 0)) > 1:
            self._let_clients_finish(connection)
        reason, action = self._judge(found)
        self._tell(reason or ("stopping" if self._stopping else "on standby" if self._on_standby() else ""))
        if action == "restart":
            kill(connection)
        elif action == "leave":
            leave(connection, Path(self._config["data"]))
        elif action:
            self._abstains, self._full_since = action == "abstain", 0.0
            connection.query(f"SET GLOBAL wsrep_provider_options = 'pc.weight={int(not self._abstains)}'")
        was_writer, self._writer = self._writer, bool(self._config["vip"]) and holds(self._config["vip"])
        if was_writer and not self._writer:
            self._disconnect_clients(connection)
        if time.monotonic() > self._clients_due:
            self._clients_due = time.monotonic() + _CLIENTS_S
            clients.end_lost(connection)
        self._show(found)
        self._converter.follow(found, serves(found) and (self._writer or not self._config["vip"]))

    def _judge(self, found: dict[str, str]) -> Verdict:
        now, reserve = time.monotonic(), self._config["reserve_mib"]
        if not is_disconnected(found):
            self._connected_at = now
        self._full_since = (self._full_since or now) if stalls_others(found, free_mib(self._config) - reserve) else 0.0
        full_s = now - self._full_since if self._full_since else None
        # Up to the first look after it was voted out. A writer then has confirmed rows that the others lack.
        if self._served:
            self._lacked_room = bool(self._config["vip"]) and not self._writer and is_full(self._config)
        self._served = serves(found)
        return judge(
            found,
            disconnected_s=now - self._connected_at,
            full_s=full_s,
            reserve_mib=reserve,
            abstains=self._abstains,
            lacked_room=self._lacked_room,
        )

    def _on_standby(self) -> bool:
        """It ends by itself, should the controller die."""
        with suppress(FileNotFoundError):
            return abs(time.time() - Path(self._config["standby"]).stat().st_mtime) < _STANDBY_S
        return False

    def _tell(self, reason: str) -> None:
        self._systemd.alive()
        if reason != self._reason:
            replace(self._config["track_file"], "1\n" if reason else "0\n", durable=False)
            print(f"<4>Cannot be the writer: {reason}." if reason else "<5>Can be the writer.", flush=True)
            self._reason = reason

    def _hold_new_connections(self, seconds: int) -> None:
        """They get no answer. TCP repeats them, and finds the next writer."""
        element = f"{{ {self._config['vip']} timeout {seconds}s }}"
        subprocess.run(["/usr/sbin/nft", "add", "element", "inet", "ha_web_database", "closing", element], check=False)

    def _let_clients_finish(self, connection: pymysql.Connection[Any]) -> None:
        self._hold_new_connections(_FINISH_S + _RELEASE_S)
        end = time.monotonic() + _FINISH_S
        while clients.connected(connection) and time.monotonic() < end:
            time.sleep(_PAUSE_S / 10)
        self._stopping = time.monotonic()

    def _disconnect_clients(self, connection: pymysql.Connection[Any]) -> None:
        """Their open transactions and locks would stay until TCP gives up, and they would wait for their answers."""
        # For a moment the VIP is a local address again, and this host's own clients would come here.
        self._hold_new_connections(1)
        with usable_as_source(self._config["vip"]):
            for client in clients.connected(connection):
                clients.end(connection, client)

    def _show(self, found: dict[str, str]) -> None:
        """At once where the state has changed."""
        state = {
            "serving": int(serves(found)),
            "writer": int(self._writer and not self._reason),
            "donor": int(found.get("local_state_comment") == "Donor/Desynced"),
            "votes": int(found["cluster_size"]) if found.get("cluster_status") == "Primary" else 0,
        }
        if state == self._figures[0] and time.monotonic() < self._figures[1]:
            return
        self._figures = state, time.monotonic() + _FIGURES_S
        figures = {
            **state,
            "lag_transactions": int(found.get("local_recv_queue", 0)),
            "timestamp_seconds": int(time.time()),
        }
        text = "".join(gauge(f"ha_web_database_{name}", _MEANINGS[name], one) for name, one in figures.items())
        replace(self._config["figures"], text, durable=False)


def main(path: str) -> None:
    systemd = Notifier()

    # A restart would move the VIP. The signal stays blocked until the new program is ready for it.
    def reload(*_signal: object) -> None:
        signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGHUP])
        os.execve(sys.executable, sys.orig_argv, systemd.environment)

    signal.signal(signal.SIGHUP, reload)
    signal.pthread_sigmask(signal.SIG_UNBLOCK, [signal.SIGHUP])
    watcher = Watcher(read_config(path), systemd)
    signal.signal(signal.SIGTERM, lambda *_signal: watcher.stop())
    watcher.run()
