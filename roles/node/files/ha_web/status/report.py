# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What a node answers ha-web status: the metrics by which the monitor judges it.

What an exporter has just written is taken as it is. All else is read now, so no exporter is needed.
"""

from __future__ import annotations

import os
import sys
import time
from collections.abc import Iterator
from contextlib import suppress

from ansible_collections.lvs.ha_web.plugins.module_utils._copy import is_copy
from ansible_collections.lvs.ha_web.plugins.module_utils._galera import layout as database
from ansible_collections.lvs.ha_web.plugins.module_utils._glusterfs import layout as bricks
from ansible_collections.lvs.ha_web.plugins.module_utils._metrics import TEXTFILES, UNEXPORTED, gauge, metric, publish
from ansible_collections.lvs.ha_web.plugins.module_utils._quarantine import FIGURES as QUARANTINE

from ..exporter import clock, disks, notify, restarts
from ..exporter.states import PARTS, Known, RouterLine
from ..exporter.units import Units, looping_in
from ..settings import Settings, load

_FRESH_S = 8
# Only root sends from lower ports.
_ANYBODY = 1024
_TEXTFILES = {
    "nfs": "storage",
    "exporter": "htaccess",
    "mail": "mail_queue",
    "releases": "wordpress",
    **{x: x for x in ("scheduler", "backup", "acme", "floating_address")},
}


def _read(*paths: str, since: float = 0) -> str:
    """Return the first of these files that was written since then."""
    for path in paths:
        with suppress(OSError), open(path, encoding="utf-8", errors="replace") as file:
            if os.fstat(file.fileno()).st_mtime >= since:
                return file.read()
    return ""


def _textfile(name: str, since: float = 0) -> str:
    return _read(*(f"{folder}/ha_web_{name}.prom" for folder in (TEXTFILES, UNEXPORTED)), since=since)


def _file_systems() -> Iterator[str]:
    """Only those of local disks, each once: a share may hang."""
    lines = map(str.split, reversed(_read("/proc/self/mounts").splitlines()))
    mounts = {line[0]: line[1] for line in lines if line[0].startswith("/dev/") and not line[2].startswith("fuse")}
    for device, path in mounts.items():
        with suppress(OSError):
            disk = os.statvfs(path)
            sizes = {"size_bytes": disk.f_blocks * disk.f_frsize, "avail_bytes": disk.f_bavail * disk.f_frsize}
            for name, value in {**sizes, "readonly": disk.f_flag & os.ST_RDONLY}.items():
                yield metric(
                    f"node_filesystem_{name}", "gauge", name, [({"device": device, "mountpoint": path}, value)]
                )


def _units(patterns: list[str]) -> str:
    """To look for loops is dearer than all else in a report."""
    recent = _textfile("disks", time.time() - 2 * disks.EVERY_S)
    known = recent or not restarts.any_frequent()
    return Units(patterns).metrics(time.monotonic(), grace_s=0, looping=looping_in(recent) if known else None)


def _keepalived(director: Settings, addresses: dict[str, str]) -> str:
    """By its processes and the kernel's addresses. A router in the state FAULT looks like a backup."""
    known = Known(director, {"up": {part: bool(notify.teller(part)) for part in PARTS}})
    for name, vips in director["routers"].items():
        known.take(RouterLine(name, "master" if any(one["address"] in addresses for one in vips) else "backup"), 0)
    return notify.figures(director, known, addresses, time.time())


# Each of these imports takes longer than all that the report reads.


def _table(director: Settings) -> str:
    from ..exporter import ipvs  # noqa: PLC0415

    return ipvs.once(director)


def _sites() -> str:
    from ..exporter import sites  # noqa: PLC0415

    return sites.text(sites.Sites(), ())


def _certificates() -> str:
    """openssl starts for each, so the result is kept until they change."""
    folders = filter(os.path.isdir, ("/etc/nginx/tls", "/etc/ha-web-monitor/tls"))
    changed = [os.stat(one).st_mtime for one in folders if os.listdir(one)]
    if not changed:
        return ""
    if not (text := _textfile("certificates", max(changed))):
        from ..exporter import certificates  # noqa: PLC0415

        text = certificates.text()
        publish(f"{UNEXPORTED}/ha_web_certificates.prom", text)
    return text


def report(settings: Settings) -> Iterator[str]:
    yield _units(settings["units"])
    yield disks.read_only() + clock.text()
    yield from _file_systems()
    yield _certificates()
    yield gauge("ha_web_copy", "Whether this host is one of a copy of another site.", int(is_copy()))
    vips = [vip for vip, hosts in settings["vips"].items() if settings["host"] in hosts]
    addresses, fresh = notify.addresses() if vips else {}, time.time() - _FRESH_S
    yield metric("ha_web_holds", "gauge", "A VIP of this host.", [({"vip": x}, 1) for x in vips if x in addresses])
    if director := settings["director"]:
        yield _textfile("keepalived", fresh) or _keepalived(director, addresses)
        yield _textfile("ipvs", fresh) or _table(director)
    if "nginx" in settings["roles"]:
        yield _textfile("sites", fresh) or _sites()
    yield from (_textfile(name) for role, name in _TEXTFILES.items() if role in settings["roles"])
    yield _textfile("updates") + _textfile("update_turn")
    yield _read(database.FIGURES) + _read(f"{bricks.RUN}/glusterfs.prom") + _read(QUARANTINE)
    if reason := _read(database.WAITING):
        yield metric("ha_web_database_waiting", "gauge", "Why MariaDB has not started.", [({"reason": reason}, 1)])
    # Last, so a report with it is whole.
    yield gauge("node_time_seconds", "The host's clock.", time.time())


def main() -> None:
    """The socket refuses strangers too, where the kernel has the means."""
    settings = load()
    if int(os.environ.get("REMOTE_PORT", _ANYBODY)) < _ANYBODY and "updates" in settings:
        import socket  # noqa: PLC0415

        from ..updates import orders  # noqa: PLC0415

        orders.accept(settings, socket.socket(fileno=os.dup(1)), os.environ["REMOTE_ADDR"])
    elif os.environ.get("REMOTE_ADDR") in (None, *settings["allowed"]):
        with suppress(BrokenPipeError, ConnectionResetError), sys.stdout.buffer as output:
            output.write("".join(report(settings)).encode(errors="replace"))
