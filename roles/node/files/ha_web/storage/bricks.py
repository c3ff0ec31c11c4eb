# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Watches this host's bricks: ha-web glusterfs-watcher ADDRESS FIRST-PORT LAST-PORT PATTERN

It starts bricks and self-heal daemons that have ended, which glusterd does not, makes clients reconnect, and
mends what would never heal. For monitor and audit it writes which bricks run, which files do not heal, and how much
room is left.
"""

from __future__ import annotations

import glob
import json
import os
import re
import signal
import socket
import subprocess
import threading
import time
from collections.abc import Callable, Iterator
from contextlib import ExitStack, suppress
from itertools import islice
from pathlib import Path
from typing import Any

from ansible_collections.lvs.ha_web.plugins.module_utils._atomic_write import replace
from ansible_collections.lvs.ha_web.plugins.module_utils._glusterfs.layout import PENDING_PORT
from ansible_collections.lvs.ha_web.plugins.module_utils._metrics import gauge, metric
from ansible_collections.lvs.ha_web.plugins.module_utils._quarantine import FENCE, standing

from ..systemd import Notifier
from . import mend

_PAUSE_S = 2
_BRICK, _HEALER = "brick", "self-heal daemon"
# glusterd itself restarts the self-heal daemon whenever a volume changes.
_DOWN_S = {_BRICK: 10, _HEALER: 30}
_OFF = ("off", "disable", "no", "false", "0")
_STANDSTILL_S = 45
# A client tries every 3 s.
_LISTEN_S = 4
# For a client that was cut off while the bricks started.
_AGAIN_S = 600
# Between questions about folders that only wait for a host.
_JOIN_S = 10
_COUNTED = 10000
_NAMED = 5
# Of the disk, besides the reserve.
_FILLING = 0.05
_MEANINGS = {
    "brick_up": "Whether this host's brick runs, and is not fenced.",
    "pending_files": "Files that another brick lacks.",
    "room_bytes": "What is left until writes are refused.",
    "filling": "Whether little is left.",
}
_INODES = 100
_TOP = "00000000-0000-0000-0000-000000000001"


def pairs(file: Path) -> dict[str, str]:
    return dict(re.findall(r"(?m)^([^=\n]+)=(.*)", file.read_text(encoding="utf-8")))


def path_of(brick: Path, gfid: str) -> str:
    """Return a file's path in the share. Folders have a link by their ID, and files name their folder's ID."""
    handle = mend.handle(brick, gfid)
    with suppress(OSError, StopIteration, ValueError):
        if gfid == _TOP:
            return "/"
        if handle.is_symlink() and handle.is_dir():
            return f"/{handle.resolve().relative_to(brick.resolve())}"
        keys = os.listxattr(handle, follow_symlinks=False)
        key = next(one for one in keys if one.startswith("trusted.gfid2path."))
        folder, name = os.getxattr(handle, key, follow_symlinks=False).decode(errors="replace").split("/", 1)
        return f"{path_of(brick, folder).rstrip('/')}/{name}"
    return f"<gfid:{gfid}>"


def pending(brick: Path) -> set[str]:
    """Return the IDs of files that another brick lacks."""
    with suppress(OSError), os.scandir(brick / ".glusterfs/indices/xattrop") as entries:
        return {one.name for one in islice(entries, _COUNTED) if not one.name.startswith("xattrop")}
    return set()


def running(folder: str, argument: bytes) -> set[int]:
    """Return the processes of a folder's PID files that still run with an argument."""
    pids = set()
    for file in glob.glob(f"/run/gluster/{folder}/*.pid"):
        with suppress(OSError, ValueError):
            pid = int(Path(file).read_bytes())
            if argument in Path(f"/proc/{pid}/cmdline").read_bytes():
                pids.add(pid)
    return pids


def brick_pids(volume: str = "*") -> set[int]:
    return running(f"vols/{volume}", b"--brick-name")


def healer_pids(volume: str) -> set[int]:
    return running(f"shd/{volume}", b"glustershd")


def has_healer(volume: str) -> bool:
    """One daemon heals all volumes, and may drop one whose bricks change. It then closes a PID file, which may stay."""
    for pid in healer_pids(volume):
        for descriptor in glob.glob(f"/proc/{pid}/fd/*"):
            with suppress(OSError):
                if os.readlink(descriptor) == f"/run/gluster/shd/{volume}/{volume}-shd.pid":
                    return True
    return False


class Volume:
    def __init__(self, folder: Path) -> None:
        self._folder, self._name = folder, folder.name
        self._healed_at = time.monotonic()
        self._ran_at = dict.fromkeys(_DOWN_S, self._healed_at)
        self._pending: set[str] = set()
        self._standstills = self._looked_up_at = self._healer_starts = 0
        self._asking: subprocess.Popen[str] | None = None
        self._starting: subprocess.Popen[str] | None = None
        # Since when the disk has room. It may have been full before this process started.
        self._room_since: float | None = time.monotonic()
        self._waiting: set[str] = set()
        self._searching = self._joining = threading.Thread(target=None)

    def look(self, address: str) -> dict[str, Any]:
        info = pairs(self._folder / "info")
        brick = Path(pairs(next(self._folder.glob(f"bricks/{address}:*")))["path"])
        up = bool(brick_pids(self._name))
        self._keep_running(_BRICK, up or info["status"] != "1" or not (brick / ".glusterfs").is_dir())
        heals = info.get("count") == "1" or has_healer(self._name)
        if heals:
            self._healer_starts = 0
        self._keep_running(_HEALER, heals or not up or info.get("cluster.self-heal-daemon", "").lower() in _OFF)
        self._follow_healing(pending(brick))
        disk = os.statvfs(brick if brick.exists() else brick.parent)
        size = disk.f_blocks * disk.f_frsize
        room = disk.f_bavail * disk.f_frsize - size * float(info.get("storage.reserve", 1)) / 100
        if up:
            self._mend(address, brick, has_room=room > 0 and (disk.f_favail > _INODES or not disk.f_files))
        unhealed = islice(sorted(self._pending), _NAMED) if self._standstills > 1 else ()
        fenced = "replicated_storage" in (own := standing()).tiers or self._name in own.outdated_disks
        return {
            "brick_up": up and not fenced,
            "pending_files": len(self._pending),
            "room_bytes": max(0, int(room)),
            "filling": room < size * _FILLING or disk.f_favail < disk.f_files * _FILLING,
            "unhealed": sorted(printable(path_of(brick, gfid)) for gfid in unhealed),
        }

    def _mend(self, address: str, brick: Path, has_room: bool) -> None:
        """In threads: a search may take minutes, and a host may be silent."""
        if not has_room:
            self._room_since = time.monotonic()
            return
        due = self._room_since is not None and time.monotonic() - self._room_since > 2 * mend.SETTLED_S
        if due and not self._searching.is_alive():
            self._room_since, self._searching = None, _started(self._give_handles, address, brick)
        if self._standstills not in (0, self._looked_up_at) and not self._searching.is_alive():
            paths = (path_of(brick, gfid) for gfid in sorted(self._pending))
            self._searching = _started(mend.look_up, address, self._name, paths)
        self._looked_up_at = self._standstills
        if not self._joining.is_alive():
            before, self._waiting = self._waiting, mend.waiting(brick)
            if lasting := sorted(before & self._waiting):
                self._joining = _started(self._join, brick, lasting)

    def _give_handles(self, address: str, brick: Path) -> None:
        with suppress(OSError):
            paths = list(mend.give_handles(brick))
            for path in paths:
                print(f"<5>{printable(path)} in {self._name} was half made, and can heal now.", flush=True)
            if paths:
                mend.look_up(address, self._name, paths)

    def _join(self, brick: Path, folders: list[str]) -> None:
        """Make one of each folder that was made twice. That takes the word of all hosts."""
        with suppress(OSError, KeyError, ValueError):
            bricks = [pairs(file) for file in self._folder.glob("bricks/*")]
            said = {
                f"{one['hostname']}:{one['path']}": mend.copies_on(one["hostname"], PENDING_PORT, self._name, folders)
                for one in bricks
            }
            for folder in (one for one in folders if all(one in copies for copies in said.values())):
                if source := mend.source({name: copies[folder] for name, copies in said.items()}):
                    parent, name = mend.name_of(folder)
                    path = f"{path_of(brick, parent).rstrip('/')}/{name}"
                    print(f"<4>{printable(path)} in {self._name} was made twice. Keeping that of {source}.", flush=True)
                    self._gluster("heal", self._name, "split-brain", "source-brick", source, path).communicate()
                    # What the hosts have said of the others is old by now.
                    return
        time.sleep(_JOIN_S)

    def _keep_running(self, part: str, as_it_should: bool) -> None:
        if as_it_should or (self._starting and self._starting.poll() is None):
            self._ran_at[part] = time.monotonic()
        elif time.monotonic() - self._ran_at[part] > _DOWN_S[part]:
            self._ran_at[part] = time.monotonic()
            # Not if somebody has stopped them.
            units = ["glusterd", "ha-web-glusterfs-bricks"]
            if not any(subprocess.call(["systemctl", "is-active", "--quiet", unit]) for unit in units):
                print(f"<4>The {part} of {self._name} does not run. Starting it.", flush=True)
                if part == _HEALER:
                    self._end_healer()
                self._starting = self._gluster("start", self._name, "force")

    def _end_healer(self) -> None:
        """A daemon that has lost a volume's PID file would not open a new one.

        Without that file only other volumes name it. They need it, so it ends only once, at the second start.
        """
        self._healer_starts += 1
        for pid in healer_pids("*" if self._healer_starts == 2 else self._name):
            with suppress(ProcessLookupError):
                os.kill(pid, signal.SIGKILL)

    def _follow_healing(self, files: set[str]) -> None:
        """Count how often in a row no file has healed for a while, although all bricks were there."""
        if not files or self._pending - files:
            self._healed_at, self._standstills = time.monotonic(), 0
        self._pending = files
        if self._asking and self._asking.poll() is not None:
            connected = self._asking.communicate()[0].count("Status: Connected") == 3
            self._asking, self._healed_at = None, time.monotonic()
            self._standstills = self._standstills + 1 if connected else 0
        elif not self._asking and time.monotonic() - self._healed_at > _STANDSTILL_S:
            self._asking = self._gluster("heal", self._name, "info", "summary")

    @staticmethod
    def _gluster(*words: str) -> subprocess.Popen[str]:
        """It can hang for minutes, so nobody waits for it."""
        command = ["timeout", "600", "gluster", "--mode=script", "volume", *words]
        return subprocess.Popen(command, stdout=subprocess.PIPE, text=True)


def _started(work: Callable[..., None], *arguments: object) -> threading.Thread:
    thread = threading.Thread(target=work, args=arguments, daemon=True)
    thread.start()
    return thread


def brick_ports() -> set[int]:
    """Also of bricks that do not listen yet. It reads all processes, which is too slow for polling."""
    ports: set[int] = set()
    for file in glob.glob("/proc/[0-9]*/cmdline"):
        with suppress(OSError):
            words = Path(file).read_bytes()
            ports.update(map(int, re.findall(rb"^/usr/sbin/glusterfsd\0.*\0--brick-port\0(\d{1,5})\0", words)))
    return ports


def fence_changed() -> float:
    """Return when. A client that was fenced may have missed the start of a brick."""
    with suppress(OSError):
        return os.stat(FENCE).st_mtime
    return 0


def reconnect_clients(address: str, ports: range) -> None:
    """A brick gets a new port at each start, and GlusterFS 11 tries the former one until a connection succeeds.

    So all free ports listen for a moment: half of them at a time, since another brick may need one.
    """
    while True:
        known, due = (brick_pids(), fence_changed()), time.monotonic() + _AGAIN_S
        for half in (ports[::2], ports[1::2]):
            with ExitStack() as listeners:
                for port in set(half) - brick_ports():
                    with suppress(OSError):
                        listeners.enter_context(socket.create_server((address, port)))
                time.sleep(_LISTEN_S)
        while (brick_pids(), fence_changed()) == known and time.monotonic() < due:
            time.sleep(_PAUSE_S)


def printable(path: str) -> str:
    """Visitors choose the names of uploads."""
    return "".join(one if one.isprintable() else "?" for one in path)[:200]


def figures(status: dict[str, dict[str, Any]]) -> Iterator[str]:
    yield gauge("ha_web_glusterfs_timestamp_seconds", "When this was written.", int(time.time()))
    for name, meaning in _MEANINGS.items():
        samples = [({"volume": key}, int(one[name])) for key, one in status.items()]
        yield metric(f"ha_web_glusterfs_{name}", "gauge", meaning, samples)
    files = [({"volume": key, "path": path}, 1) for key, one in status.items() for path in sorted(set(one["unhealed"]))]
    yield metric("ha_web_glusterfs_unhealed", "gauge", "A file that does not heal.", files)


def main(address: str, first: str, last: str, pattern: str) -> None:
    """The pattern is for glusterd's folders of the volumes."""
    systemd, run = Notifier(), os.environ["RUNTIME_DIRECTORY"]
    _started(reconnect_clients, address, range(int(first), int(last) + 1))
    volumes: dict[str, Volume] = {}
    while True:
        volumes = {folder: volumes.get(folder) or Volume(Path(folder)) for folder in sorted(glob.glob(pattern))}
        status = {}
        for folder, volume in volumes.items():
            # A volume that is being made, or has no brick here yet.
            with suppress(OSError, KeyError, StopIteration):
                status[Path(folder).name] = volume.look(address)
        replace(f"{run}/status.json", json.dumps(status), durable=False)
        replace(f"{run}/glusterfs.prom", "".join(figures(status)), durable=False)
        systemd.alive()
        time.sleep(_PAUSE_S)
