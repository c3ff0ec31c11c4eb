# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The role's one call. The topology has checked ha_web_backup."""

from __future__ import annotations

import json
from collections.abc import Mapping, Sequence
from dataclasses import asdict, replace
from typing import Any

from ...module_utils._acme_paths import STATE as ACME_STATE
from ...module_utils._backup import model
from ...module_utils._galera.layout import BACKUP_USER
from .._fields import Problems
from .._mariadb.accounts import derived_password
from .._php.pools import SHARED_SESSIONS
from .._role import Role
from . import arguments, declaration

# Without a database, how long each web server lets the one before it go first.
_TURN_S = 30
Answers = Sequence[Mapping[str, Any]]


def configure(role: Role, *, of_playbook: bool = False, answers: Answers | None = None) -> dict[str, Any]:
    """``settings`` is JSON for the program on the node, and holds secrets.

    ``of_playbook`` checks its arguments instead. With the servers' ``answers`` it returns what they know together.
    """
    if answers is not None:
        return _together(role, [one for one in answers if "site" in one])
    if of_playbook:
        return {"errors": arguments.errors(role)}
    declared = declaration.read(Problems(), role.variable(declaration.VARIABLE))
    if not declared:
        return {"errors": f"{declaration.VARIABLE} is not set for {role.host}. Set it for all web servers."}
    topology, given = role.topology, declared.settings
    vip, secrets = topology["database"]["vip"], role.variable("__mariadb_secrets", {})
    login = {"host": vip, "user": BACKUP_USER, "password": derived_password(secrets, BACKUP_USER)}
    sessions = role.variable("php_sessions") if role.defines("php_sessions") else None
    settings = replace(
        given,
        wait=None if vip else _TURN_S * list(topology["groups"]["web"]).index(role.host),
        vip=_known_as(topology),
        # The members' certificate is their own authority.
        login={**login, "ssl": "1", "ssl-verify-server-cert": "0"} if vip else {},
        databases=list(topology["backup"]["databases"]),
        shares=_shares(role),
        applications={one.name: one.home for one in role.applications},
        generated=[ACME_STATE] if "acme" in role.node["roles"] else [],
        exclude=[(sessions or {}).get("path", SHARED_SESSIONS), ".nfs????????????????*", *given.exclude],
    )
    packages = {
        "python3": True,
        "restic": True,
        "ca-certificates": not declared.folder,
        "openssh-client": given.ssh_key,
        "rclone": given.repository.startswith("rclone:"),
        "mariadb-client": vip,
        "mariadb-server-core": settings.databases,
        "galera-4": settings.databases,
    }
    return {
        "errors": "",
        "settings": json.dumps(asdict(settings), indent=1),
        **(_at_server(declared) if given.append_only else {}),
        "packages": [name for name, needed in packages.items() if needed],
        "repository": given.shown,
        "fingerprint": given.fingerprint,
        "secrets": [key for key in ("password", "ssh_key", "environment", "environment_files") if getattr(given, key)],
    }


def _at_server(declared: declaration.Declared) -> dict[str, Any]:
    """The repository's server learns no other secret than the password."""
    given, server = declared.settings, declared.server
    settings = model.Settings(server["path"], given.password, shown=given.shown, keep=given.keep)
    return {"server": server, "server_settings": json.dumps(asdict(settings))}


def _together(role: Role, answers: Answers) -> dict[str, Any]:
    """A new cluster gets a new site, so that its backups never take the place of another's."""
    problems = [
        {"subject": "backups", "words": one["words"], "remedy": one["remedy"], "aspect": "services"}
        for one in role.variable("__backup_seen")["problems"]
        # Another server may have made up for it since this one last looked into the repository.
        if all(answer["last"].get(one["job"], 0) <= one["at"] for answer in answers)
    ]
    return {
        "site": min((one["site"] for one in answers if one["site"]), default=model.new_site()),
        "knows_repository": any(one["knows_repository"] for one in answers),
        "problems": problems,
    }


def scheduled_tasks(role: Role) -> list[dict[str, Any]]:
    """Without the database no server would stand in for another, so all are started, and agree by the repository."""
    declared = declaration.read(Problems(), role.variable(declaration.VARIABLE))
    if not declared:
        return []
    servers = "one" if role.topology["database"]["vip"] else "all"
    backup = {**declared.tasks["backup"], "backs_up": list(_shares(role).values())}
    return [{**task, "servers": servers} for task in (backup, declared.tasks["proof"])]


def _known_as(topology: Mapping[str, Any]) -> str:
    """Return the address that tells a site from its copy. All overlays have the same VIP."""
    if (overlay := topology["overlay"])["network"]:
        return str(overlay["floating_address"] or "+".join(sorted(overlay["entrances"])))
    return str(min((one for router in topology["virtual_routers"] for one in router["vips"]), default=""))


def _shares(role: Role) -> dict[str, str]:
    chosen = role.topology["backup"]["shares"]
    return {one["name"]: one["mount"] for one in role.topology["shares"] if one["name"] in chosen}
