# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Which units and files have the logs of a tier or an application."""

from __future__ import annotations

import os
import re
from collections.abc import Callable, Mapping
from fnmatch import fnmatchcase
from typing import Any, NamedTuple


class File(NamedTuple):
    """``untrusted`` ones lie where PHP writes."""

    source: str
    pattern: str
    wanted: Callable[[str], bool] = bool
    untrusted: bool = False


class Sources(NamedTuple):
    units: list[str]
    files: list[File]


def _ours(*names: str) -> list[str]:
    return [f"ha-web-{name}" for name in names]


def _is_trouble(line: str) -> bool:
    return line.startswith(("W [", "E [", "C [", "A [", "M ["))


_NGINX, _APACHE = File("nginx", "/var/log/nginx/error.log"), File("apache2", "/var/log/apache2/error.log")
_REQUESTS = File("request", "/var/log/nginx/access.log")
_STORAGE = Sources(
    ["nfs-*", "glusterd", "srv-ha*.mount", *_ours("storage", "glusterfs-*", "local-reads", "quarantine")],
    [File("glusterfs", f"/var/log/glusterfs/{one}.log", _is_trouble) for one in ("gluster*d", "srv-*", "bricks/*")],
)
TIERS = {
    "directors": Sources(
        [
            "keepalived",
            *_ours("reset", "handover", "vrrp-guard", "drain@*", "shutdown", "keep", "overlay*", "floating-*"),
        ],
        [],
    ),
    "web": Sources(
        [
            "nginx",
            "apache2",
            "php*-fpm.service",
            *_ours("queue", "cache-lock", "purge", "acme*", "backup-*", "scheduler", "task@*", "worker@*"),
            *_ours("releases", "trim-logs"),
        ],
        [_NGINX, _APACHE, File("php-fpm", "/var/log/php*-fpm.log"), File("php-slow", "/var/log/ha-web-php-*.slow.log")],
    ),
    "servers": Sources(_ours("vip@*", "nat@*", "tunnel@*", "keep"), []),
    "routers": Sources(["keepalived"], []),
    "arbitrator": Sources(_ours("garbd"), []),
    "database": Sources(["mariadb", *_ours("database-*", "garbd", "quarantine")], []),
    "storage": _STORAGE,
    "replicated_storage": _STORAGE,
    "monitor": Sources(
        ["prometheus*", *_ours("monitor*", "notify", "ipvs-reader", "sites", "disks", "report*")],
        [File("monitor", "/var/log/ha-web-monitor/error.log")],
    ),
}
# The name that a visitor has asked for: in nginx's errors, and in both formats of its requests.
_HOST = re.compile(r'.*(?:, host: "|,"host":")([^":]*)|(?:[^"]*"){6} (\S+)')
Applications = Mapping[str, Mapping[str, Any]]


def application_of(line: str, applications: Applications) -> str:
    """Return the one whose name fits best, or else the one that answers to all names."""
    if not (found := _HOST.match(line)):
        return ""
    host = (found[1] or found[2] or "").lower()
    names = [(its.lower(), name) for name, one in applications.items() for its in one["server_names"] or ["*"]]
    fitting = [("*" not in its, len(its), name) for its, name in names if fnmatchcase(host, its)]
    return max(fitting)[2] if fitting else ""


def _of_application(name: str, applications: Applications, requests: bool) -> Sources:
    def is_its(line: str) -> bool:
        return application_of(line, applications) == name

    local = os.path.realpath(applications[name]["local"])
    files = [File(name, f"{local}/{one}/*.log", untrusted=True) for one in applications[name]["log_folders"]]
    files += [one._replace(wanted=is_its) for one in (_NGINX, *[_REQUESTS] * requests)]
    files.append(_APACHE._replace(wanted=lambda line: f"[site {name}]" in line))
    return Sources(_ours(f"task@{name}:*", f"worker@{name}:*"), files)


def sources(name: str, applications: Applications, requests: bool) -> Sources:
    """Without a name, those of all tiers. An application may have a tier's name. Raises LookupError."""
    chosen = [one for tier, one in TIERS.items() if name.lower() in ("", tier)]
    if chosen and requests:
        chosen.append(Sources([], [_REQUESTS._replace(wanted=lambda line: '"KeepAliveClient"' not in line)]))
    chosen += [_of_application(one, applications, requests) for one in applications if one.lower() == name.lower()]
    if not chosen:
        raise LookupError(f"this host has no application or tier {name!r}. Use: {', '.join([*applications, *TIERS])}")
    files = {file.pattern: file for one in reversed(chosen) for file in one.files}
    return Sources(sorted({unit for one in chosen for unit in one.units}), list(files.values()))
