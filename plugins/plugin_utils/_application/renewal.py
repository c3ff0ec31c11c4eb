# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What the playbook renew_secrets renews, and what it leaves to the operator."""

from __future__ import annotations

import json
import secrets
from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from ...module_utils._application.model import Application
from ...module_utils._application.secret import FORMER
from ...module_utils._galera.layout import BACKUP_USER, SCHEDULER_DATABASE, SESSIONS_DATABASE
from ...module_utils._galera.renewals import Record
from .._mariadb.accounts import derived_password, password_hash, renewals
from .._role import Role

_OWN_USERS = (SCHEDULER_DATABASE, BACKUP_USER)


class Renewal:
    """Of the applications that are ``named``; without any, of the cluster. ``php`` is that role's configuration."""

    def __init__(
        self, role: Role, applications: Sequence[Application], named: Sequence[str], php: Mapping[str, Any]
    ) -> None:
        self._role, self._applications, self._php = role, applications, php
        self._chosen = [one for one in applications if not named or one.name in named]
        self._pools = [one for one in php["pools"] if not named or one["name"] in [x.pool for x in self._chosen]]
        self._scripts = [one for one in php["session_scripts"] if one["pool"] in [x["name"] for x in self._pools]]
        self._declared_users = [one["name"] for one in role.topology["database"]["users"]]
        self._databases = sorted({one.database for one in self._chosen} - {""})
        self._users = [
            *self._databases,
            *([SESSIONS_DATABASE] if self._scripts else []),
            *(one for one in _OWN_USERS if one in self._declared_users and not named),
        ]

    def plan(self) -> dict[str, Any]:
        """Each call has other ``passwords``."""
        folders = {one["pool"]: one["former_files"] for one in self._scripts}
        return {
            "users": self._users,
            "passwords": self._passwords(),
            "written": [x.name for x in self._applications if x in self._chosen or x.database in self._databases],
            "with_secrets": [one.name for one in self._chosen if one.secrets],
            "logging_out": [one.name for one in self._chosen if one.log_out],
            "sessions": [
                {"user": one["user"], "group": one["group"], "folder": folder}
                for one in self._pools
                if (folder := one["session_path"] or folders.get(one["name"]))
            ],
            "renewed": [f"  - {one}" for one in self._renewed()],
            "left": [f"  - {one}" for one in self._left()],
        }

    def _passwords(self) -> str:
        salts = {name: secrets.token_hex(16) for name in [*self._users, *(one["key_name"] for one in self._scripts)]}
        kept = self._role.variable("__mariadb_secrets", {})
        if SCHEDULER_DATABASE in salts and SCHEDULER_DATABASE in renewals(kept).unfinished:
            # PyMySQL gets only as far as an account's second password. PHP has never seen this one.
            salts[SCHEDULER_DATABASE] = renewals(kept).salts[SCHEDULER_DATABASE]
        renewed = {**kept, "renewals": Record(serial=1, salts=salts).text}
        hashes = {name: password_hash(derived_password(renewed, name)) for name in self._users}
        return json.dumps({"salts": salts, "hashes": hashes})

    def _renewed(self) -> Iterator[str]:
        if self._users:
            yield f"the passwords of these users of the database: {', '.join(self._users)}"
        for one in self._chosen:
            if one.secrets:
                yield f"{one.name}: {', '.join(one.secrets)}. Root finds the former ones in {one.home}/{FORMER}"
            if one.log_out:
                yield f"{one.name}: its users must log in again"
        if self._pools and self._has_own_sessions:
            yield f"PHP's sessions begin anew in these pools: {', '.join(one['name'] for one in self._pools)}"

    @property
    def _has_own_sessions(self) -> bool:
        return self._php["store"] in ("files", "shared", "database")

    def _left(self) -> Iterator[str]:
        role, users = self._role, {one.user for one in self._chosen}
        if beside := [one.name for one in self._applications if one not in self._chosen and one.user in users]:
            yield f"{', '.join(beside)}: PHP runs as the same user, and could read these secrets too. Renew them."
        for one in self._chosen:
            yield f"{one.name}: change its administrators' passwords, in the application. {one.after_renewal}".strip()
            if not one.database:
                yield f"{one.name}: if it has a database elsewhere, change that password."
        yield "In your vault, change the keys and passwords of files, settings and PHP's env. Then run site."
        made = {*_OWN_USERS, SESSIONS_DATABASE, *(one.database for one in self._applications)}
        if given := [one for one in self._declared_users if one not in made]:
            yield f"The same for these of ha_web_database_users: {', '.join(given)}."
        if not self._has_own_sessions:
            yield f"Empty the {self._php['store']} that has PHP's sessions, and change its password."
        if "acme" in role.node["roles"]:
            generation = int(role.other("acme")["key_generation"]) + 1
            yield f"For a new key of the certificates, set acme_key_generation: {generation}, and run site."
        yield "Replace certificates of your own, with new keys."
        yield f"If the intruder was root: {', '.join(self._of_root())}. See docs/break-in.md."

    def _of_root(self) -> Iterator[str]:
        yield "install the hosts anew"
        for variable, words in (
            ("ha_web_mail_relay", "change the mail relay's password"),
            ("ha_web_backup", "change the backups' password and login"),
            ("ha_web_floating_address", "replace the provider's token"),
            ("acme_environment", "replace the login for DNS"),
            ("monitor_users", "change the passwords of monitor_users"),
        ):
            if self._role.defines(variable):
                yield words
