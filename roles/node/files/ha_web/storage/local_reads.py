# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Links to this host's bricks while they are up to date, so that nginx reads uploads from the local disk.

    ha-web local-reads VOLUMES PORT ADDRESS ALL,ADDRESSES [VOLUME:MOUNT-POINT:LINK ...]

A write is confirmed by two bricks of three, and both record that the third has missed it. So the word of one other
host is enough, and nobody waits for a dead one.
"""

from __future__ import annotations

import errno
import json
import os
import re
import socket
import stat
import threading
import time
from collections.abc import Iterable, Sequence
from contextlib import suppress
from functools import lru_cache
from itertools import islice
from pathlib import Path
from typing import NamedTuple

from ansible_collections.lvs.ha_web.plugins.module_utils._bounded import message, stream, yielding

from ..systemd import Notifier
from .mend import copy_of

_PAUSE_S = 1
# For so long after the question an answer holds.
LEASE_S = 3
# Files that wait for healing. More take too long to look at each second.
_MOST = 10000
_LARGEST_HTACCESS = 16384
# Any user of a host can call.
_MOST_CALLERS, _LONGEST_LINE, _IDLE_S = 32, 1 << 20, 60
_HANDLE_OF_FOLDER = re.compile(r"\.\./\.\./(\.\.|\w\w/\w\w/[\w-]{36}/[^/]+)")
_SCRIPT = r"(ph(p|ar|t|tml?)(s|\d|\\d|\[[\ds-]+\])?[?*]?|pl|py|cgi|sh|jsp|aspx?|s?html?|exe)"
_FOR_SCRIPTS = re.compile(
    rf"""(?im)^[ \t]*<files(match)? +(~ +)?["']?(\(\?i\))?(\*|(\^?\.[*+])?\\(?=\S*\$))\."""
    rf"""({_SCRIPT}|\((\?i?:)?{_SCRIPT}(\|{_SCRIPT})*\))\$?["']? *>(?s:.*?)</files"""
)
# Access rules, redirects, and rewrite rules that ask for the visitor, refuse, redirect, or lead to a script.
_PROTECTS = re.compile(
    r"(?im)\\\r?$|^[ \t]*[\"']?(require|deny|allow|order|auth|redirect"
    r"|rewritecond[ \t]+(\S*(cookie|remote_|authorization)|expr)|rewriterule.*(log|sign)[_-]?(in|on)"
    r"|rewriterule[ \t]+\S+[ \t]+(\S*\.php|\S*://|.*[\[,][ \t]*(f|forbidden|g|gone|r|redirect)\b))"
)


class Share(NamedTuple):
    volume: str
    mount_point: str
    link: str


class Pool(NamedTuple):
    """``volumes`` is glusterd's folder."""

    volumes: str
    port: int
    address: str
    addresses: list[str]

    def brick(self, volume: str, address: str) -> tuple[str, str]:
        """Return the path of a host's brick, and the attribute that says what it has missed. Raises OSError."""
        info = f"{self.volumes}/{os.path.basename(volume)}/info"
        return _brick(info, os.stat(info).st_mtime_ns, address)


@lru_cache(1024)
def _brick(info: str, _changed: int, address: str) -> tuple[str, str]:
    for name in re.findall(rf"(?m)^brick-\d+=({re.escape(address)}:.*)", Path(info).read_text(encoding="utf-8")):
        text = (Path(info).with_name("bricks") / name).read_text(encoding="utf-8")
        keys = dict(re.findall(r"(?m)^([^=\n]+)=(.*)", text))
        return keys["path"], f"trusted.afr.{keys['brick-id']}"
    raise FileNotFoundError(info)


def has_missed(own: str, attribute: str) -> bool:
    """Tell whether our brick knows of a write that another lacks. Healing a folder adds its files, so look again."""
    seen: set[str] = set()
    for _attempt in range(5):
        with os.scandir(f"{own}/.glusterfs/indices/xattrop") as entries:
            listed = {one.name for one in islice(entries, 2 * _MOST) if not one.name.startswith("xattrop")}
        if listed <= seen:
            return False
        handles = (f"{own}/.glusterfs/{gfid[:2]}/{gfid[2:4]}/{gfid}" for gfid in listed - seen)
        if len(listed) > _MOST or any(_is_pending(one, attribute) for one in handles):
            break
        seen |= listed
    return True


def _is_pending(handle: str, attribute: str) -> bool:
    try:
        folder = os.path.islink(handle) and bool(_HANDLE_OF_FOLDER.fullmatch(os.readlink(handle)))
        return any(os.getxattr(handle, attribute, follow_symlinks=folder))
    except OSError as error:
        return error.errno not in (errno.ENODATA, errno.ENOENT)


def answer(pool: Pool, connection: socket.socket, asker: str) -> None:
    """To each line of volumes: whether the asker's bricks are up to date, by their paths.

    A volume may be followed by a slash and a folder: then what this host's copy of that is.
    """
    with suppress(OSError, ValueError), connection:
        while line := stream(connection, 1 << 16, _IDLE_S).readline().decode():
            found: dict[str, object] = {}
            for word in dict.fromkeys(line.split()):
                with suppress(OSError):
                    volume, _slash, folder = word.partition("/")
                    own = pool.brick(volume, pool.address)[0]
                    if folder:
                        found[word] = copy_of(Path(own), folder)._asdict()
                    else:
                        path, attribute = pool.brick(volume, asker)
                        found[path] = not has_missed(own, attribute)
            connection.sendall(f"{json.dumps(found)}\n".encode())


def serve(pool: Pool) -> None:
    callers: dict[socket.socket, str] = {}
    while True:
        # At boot the address may not be there yet.
        with suppress(OSError), socket.create_server((pool.address, pool.port)) as server:
            while True:
                connection, (asker, _port) = server.accept()
                callers = {one: address for one, address in callers.items() if one.fileno() >= 0} | {connection: asker}
                if len(callers) > _MOST_CALLERS:
                    callers.pop(dropped := yielding(callers))
                    with suppress(OSError):
                        dropped.shutdown(socket.SHUT_RDWR)
                threading.Thread(target=answer, args=(pool, connection, asker), daemon=True).start()
        time.sleep(_PAUSE_S)


def _now() -> float:
    return time.clock_gettime(time.CLOCK_BOOTTIME)


class Leases:
    """When other hosts last said of a brick that it is up to date, and when that it is not."""

    def __init__(self) -> None:
        self._started = _now()
        self._said: dict[tuple[str, bool], float] = {}

    def ask(self, pool: Pool, peer: str, shares: Sequence[Share]) -> None:
        question = f"{' '.join(one.volume for one in shares)}\n".encode()
        own = pool.address, 0
        while True:
            with suppress(OSError, ValueError), socket.create_connection((peer, pool.port), LEASE_S, own) as connection:
                while True:
                    asked = _now()
                    connection.sendall(question)
                    said = message(stream(connection, _LONGEST_LINE, LEASE_S).readline(), {str: bool})
                    self._note(pool, shares, said, asked)
                    time.sleep(_PAUSE_S)
            time.sleep(_PAUSE_S)

    def _note(self, pool: Pool, shares: Iterable[Share], said: dict[str, bool], asked: float) -> None:
        for share in shares:
            with suppress(OSError, KeyError):
                brick = pool.brick(share.volume, pool.address)[0]
                self._said[brick, said[brick]] = max(asked, self._said.get((brick, said[brick]), 0))

    def objection(self, brick: str) -> str:
        since = _now() - LEASE_S
        if self._said.get((brick, False), 0) > since:
            return "its brick waits for healing"
        # After a start both get the time to object.
        vouched = self._said.get((brick, True), 0) > since > self._started
        return "" if vouched else "no other host confirms that its brick is up to date"


def protects(htaccess: str) -> bool:
    """Tell whether a file may keep somebody from a picture. Many plugins write one that only denies scripts."""
    try:
        with open(htaccess, "rb", opener=lambda path, _flags: os.open(path, os.O_NOFOLLOW | os.O_NONBLOCK)) as file:
            found = os.stat(file.fileno())
            if not stat.S_ISREG(found.st_mode) or found.st_size > _LARGEST_HTACCESS:
                return True
            return _has_rules(file.read(_LARGEST_HTACCESS).decode("utf-8-sig", "replace"))
    except OSError as error:
        return error.errno != errno.ENOENT


@lru_cache(256)
def _has_rules(text: str) -> bool:
    """Long runs of blanks would take the expressions longer than the watchdog waits."""
    return bool(_PROTECTS.search(_FOR_SCRIPTS.sub("", re.sub(r"[ \t]{2,}", " ", text))))


def judge(pool: Pool, share: Share, leases: Leases, mounts: Sequence[str]) -> tuple[str, str]:
    """Return the brick that may be read, or why none."""
    # A share that has moved leaves its volume behind.
    sources = [line.split()[0] for line in mounts if f" {share.mount_point} " in line]
    if "".join(sources[-1:]).replace(":/", ":") not in [f"{one}:{share.volume}" for one in pool.addresses]:
        return "", "its volume is not mounted"
    try:
        brick = pool.brick(share.volume, pool.address)[0]
    except OSError:
        return "", "it has no brick here"
    behind = leases.objection(brick) if len(pool.addresses) > 1 else ""
    reason = behind or ("its .htaccess may protect files" if protects(f"{brick}/.htaccess") else "")
    return "" if reason else brick, reason


def publish(share: Share, brick: str, reason: str) -> None:
    Path(share.link).unlink(missing_ok=True)
    if brick:
        os.symlink(brick, share.link)
    print(f"{share.mount_point} is read", f"from {brick}." if brick else f"through the mount: {reason}.", flush=True)


def main(volumes: str, port: str, address: str, addresses: str, *listed: str) -> None:
    systemd = Notifier()
    pool, leases = Pool(volumes, int(port), address, addresses.split(",")), Leases()
    shares = [Share(*one.split(":")) for one in listed]
    threading.Thread(target=serve, args=(pool,), daemon=True).start()
    for peer in set(pool.addresses) - {address} if shares else ():
        threading.Thread(target=leases.ask, args=(pool, peer, shares), daemon=True).start()
    published: dict[Share, tuple[str, str]] = {}
    while True:
        mounts = os.fsdecode(Path("/proc/self/mounts").read_bytes()).splitlines()
        for share in shares:
            if (verdict := judge(pool, share, leases, mounts)) != published.get(share):
                publish(share, *verdict)
                published[share] = verdict
        systemd.alive()
        time.sleep(_PAUSE_S)
