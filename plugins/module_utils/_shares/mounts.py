# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""A share on one host: its mount unit, a test mount, making it read-only, and the switch to another source."""

from __future__ import annotations

import ctypes
import glob
import os
import re
import shutil
import socket
import stat
import tempfile
import time
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import Any

Mount = Mapping[str, Any]
Run = Callable[[list[str]], tuple[int, str, str]]

UNITS = Path("/etc/systemd/system")
# GlusterFS asks the second server when the first has been silent for 45 s.
GLUSTERFS_MOUNT_S = 75
_MOUNT_S = 40
_CONNECT_S = 5
_MNT_DETACH, _MS_BIND = 2, 4096
# Parts of GlusterFS' client, and the options that turn them off.
_CACHES = {
    "quick-read": "performance.quick-read",
    "md-cache": "performance.stat-prefetch",
    "io-cache": "performance.io-cache",
    "write-behind": "performance.write-behind",
}
# What mount or GlusterFS' log says, what that means, and the remedy.
_REASONS = (
    (
        "access denied|not permitted|Permission denied|Authentication failed|not authorized",
        "the server refuses this host",
        "Allow this host's address on the server, or correct user and key.",
    ),
    (
        "No such file|failed to fetch volume file",
        "the server has no such path, or hides it from this host",
        "Correct path, or export it to this host.",
    ),
    ("not supported", "the server speaks another version", "Set the version in mount_options: [vers=3]."),
)


class ShareError(Exception):
    """What is wrong, and the remedy."""


def deployed(mount: Mount) -> dict[str, Any]:
    """Return what the unit of a mount says now; nothing where there is none."""
    try:
        said = dict(re.findall(r"(?m)^(\w+)=(.*)", (UNITS / mount["unit"]).read_text(encoding="utf-8")))
        return {"source": said["What"], "type": said["Type"], "options": said["Options"].split(",")}
    except (FileNotFoundError, KeyError):
        return {}


def is_same_share(source: str, mount: Mount) -> bool:
    """Replicated storage stays the same while its hosts are replaced one by one."""
    servers, _colon, path = source.partition(":")
    if mount.get("replicated") and set(servers.split(",")) & set(mount["servers"]):
        return bool(path == mount["source"].partition(":")[2])
    return bool(source == mount["source"])


def only_a_host_differs(mount: Mount) -> bool:
    """Tell that of what is declared and what the unit says."""
    before = deployed(mount)
    same_options = before.get("options") == mount["options"]
    return same_options and before["source"] != mount["source"] and is_same_share(before["source"], mount)


def cache_remedies(run: Run, mount: Mount, folder: str) -> list[str]:
    """Return the commands that turn off those caches of a GlusterFS volume that ignore locks.

    Its client lists what it is made of. One that does not answer tells nothing.
    """
    if mount["type"] != "glusterfs" or "ro" in mount["options"]:
        return []
    volume = mount["source"].partition(":")[2].strip("/").partition("/")[0]
    listing = 'ls "$0" >"$1" 2>&1 & for _ in $(seq 30); do kill -0 $! 2>/dev/null || break; sleep 0.1; done'
    with tempfile.NamedTemporaryFile("w+", dir="/run") as file:
        run(["sh", "-c", listing, f"{folder}/.meta/graphs/active", file.name])
        parts = file.read().split()
    return [f"gluster volume set {volume} {key} off" for part, key in _CACHES.items() if f"{volume}-{part}" in parts]


def is_mounted(path: str) -> bool:
    """The file system is not asked: it may not answer."""
    return f" {path} ".encode() in Path("/proc/self/mounts").read_bytes()


def reach(mount: Mount) -> None:
    """Raise ShareError unless one of the servers takes a connection."""
    errors = []
    for server in mount["servers"]:
        try:
            socket.create_connection((server, mount["port"]), _CONNECT_S).close()
            return
        except OSError as error:
            errors.append(f"{server}: {error.strerror or error}")
    raise ShareError(
        f"{mount['source']} does not answer on port {mount['port']} ({'; '.join(errors)})."
        " Correct server, or check routes and firewalls."
    )


def has_client(mount: Mount) -> bool:
    return bool(shutil.which(f"mount.{mount['type']}", path="/usr/sbin:/sbin"))


@contextmanager
def _mount_point(run: Run) -> Iterator[str]:
    folder = tempfile.mkdtemp(prefix="ha-web-share-", dir="/run")
    try:
        yield folder
    finally:
        run(["umount", "--internal-only", "--no-canonicalize", "--lazy", folder])
        os.rmdir(folder)


def _is_dead(folder: str) -> bool:
    """A client of GlusterFS that has failed may leave its mount behind, and mount may end well all the same."""
    try:
        os.statvfs(folder)
    except OSError as error:
        return not isinstance(error, PermissionError)
    return False


def _mount(run: Run, mount: Mount, folder: str, log: Callable[[], str] = str) -> None:
    options = ",".join(one for one in mount["options"] if one != "nofail")
    command = ["mount", "-t", mount["type"], "-o", options, mount["source"], folder]
    seconds = GLUSTERFS_MOUNT_S if mount["type"] == "glusterfs" else _MOUNT_S
    code, output, errors = run(["timeout", "--kill-after=1", str(seconds), *command])
    if code or _is_dead(folder) or not is_mounted(folder):
        raise ShareError(f"{mount['source']} cannot be mounted: {_why(errors + output, log(), seconds)}")


@contextmanager
def aside(run: Run, mount: Mount, secret: str = "") -> Iterator[str]:
    """Mount a share where nobody else uses it, with empty caches; yield the folder."""
    with tempfile.NamedTemporaryFile("w+", dir="/run") as key, tempfile.NamedTemporaryFile("w+", dir="/run") as log:
        added = {"nfs4": ["nosharecache"], "nfs": ["nosharecache", "nolock"], "glusterfs": [f"log-file={log.name}"]}
        options = [*mount["options"], *added.get(mount["type"], ())]
        if secret:
            key.write(f"{secret}\n")
            key.flush()
            options = [re.sub("^secretfile=.*", f"secretfile={key.name}", one) for one in options]
        with _mount_point(run) as folder:
            _mount(run, {**mount, "options": options}, folder, log.read)
            yield folder


def _why(said: str, log: str, seconds: int) -> str:
    """Return reason and remedy for a mount that has failed."""
    errors = "\n".join([said, *re.findall(r"\] E \[.*", log)])
    for pattern, reason, remedy in _REASONS:
        if found := re.search(pattern, errors):
            return f"{reason} ({found[0]}). {remedy}"
    words = " ".join(errors.split())[:600].rstrip(".") or f"no answer in {seconds} s"
    return f"{words}. Check the server and mount_options."


def seal(run: Run, mount: Mount) -> None:
    """Cover a share with itself, read-only: readers go on, and who has a file open may finish.

    The cover goes when the unit stops. Its file is touched, so that the audit tells of a cover that a run has left
    behind, and the next run mounts anew.
    """
    if not is_mounted(mount["path"]):
        return
    (UNITS / mount["unit"]).touch()
    with _mount_point(run) as folder:
        # Services with mounts of their own get the cover as it is when it is laid.
        for words in (
            ["--bind", "--make-private", mount["path"], folder],
            ["-o", "remount,bind,ro", folder],
            ["--bind", folder, mount["path"]],
        ):
            code, _output, errors = run(["mount", "--internal-only", "--no-canonicalize", *words])
            if code:
                raise ShareError(f"{mount['path']} cannot be made read-only: {errors.strip()}")


def switch(run: Run, mount: Mount) -> None:
    """Put what the unit says in the place of what is mounted, in an instant.

    A restart of the unit would leave an empty folder for a while, and PHP ends a session whose file it does not find.
    """
    libc, path = ctypes.CDLL(None, use_errno=True), mount["path"].encode()
    # GlusterFS' client is a process, which must live as long as the mount.
    scope = ["systemd-run", "--quiet", "--scope", "--property=DefaultDependencies=no"]
    # As in its unit.
    scope += ["nice", "--adjustment=-5", "choom", "--adjust=-500", "--"] if mount.get("replicated") else []
    new = deployed(mount)
    if new["type"] == "glusterfs":
        # Or it would be named after the temporary folder.
        new["options"].insert(0, f"log-file=/var/log/glusterfs/{mount['path'].strip('/').replace('/', '-')}.log")
    with _mount_point(run) as folder:
        _mount(lambda command: run(scope + command), new, folder)
        # Else the unmount would wait while the kernel takes leave of the old server.
        old = os.open(path, os.O_PATH)
        try:
            while not libc.umount2(path, _MNT_DETACH):
                pass
            if libc.mount(folder.encode(), path, None, ctypes.c_ulong(_MS_BIND), None):
                raise OSError(ctypes.get_errno(), os.strerror(ctypes.get_errno()), mount["path"])
        finally:
            os.close(old)
    # A unit that is older than its files would be mounted anew.
    for file in filter(os.path.exists, (UNITS / mount["unit"], mount["key_file"])):
        os.utime(file, (1, 1))


def _writers(path: str) -> Iterator[str]:
    """Who has a file open for writing, or works in a folder below the cover."""
    for link in glob.glob("/proc/[0-9]*/fd/*") + glob.glob("/proc/[0-9]*/cwd"):
        with suppress(OSError):
            target, process = os.readlink(link), link.split("/")[2]
            writes = f"{target}/".startswith(f"{path}/") and os.lstat(link).st_mode & stat.S_IWUSR
            if writes and not os.statvfs(link).f_flag & os.ST_RDONLY:
                name = Path(f"/proc/{process}/comm").read_text(encoding="utf-8", errors="replace").strip()
                yield f"{name} ({process}) has {target} open"


def wait_for_writers(path: str, seconds: float) -> None:
    """Raise ShareError unless all who can still write have finished in time."""
    end = time.monotonic() + seconds
    while writers := sorted(set(_writers(path))):
        if time.monotonic() > end:
            raise ShareError(f"{', '.join(writers[:5])}. Stop these processes, or raise nfs_move_timeout.")
        time.sleep(0.1)
