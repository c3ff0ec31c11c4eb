# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What a web server knows of backups, and where it keeps that."""

from __future__ import annotations

import hashlib
import json
import os
import secrets
import time
from contextlib import suppress
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from .. import _copy

SETTINGS = "/etc/ha-web-backup/settings.json"
STATE = "/var/lib/ha-web-backup"
FIGURES = "/var/lib/prometheus/node-exporter/ha_web_backup.prom"
PROGRAM = "/usr/local/sbin/ha-web-backup"
# The server that a proof loads dumps into runs as this user.
USER = "ha-web-backup"
PLAYBOOK = "lvs.ha_web.backups"
PRUNE = f"{PLAYBOOK} -e prune_now=true"
REPAIR = "Check its disk, and run ha-web-backup repair on a web server."


class BackupError(Exception):
    """What has gone wrong, on one line with its remedy. ``cause`` is one word, for programs, as ``details`` are."""

    def __init__(self, text: str, remedy: str, cause: str = "other", details: str = "") -> None:
        self.text, self.remedy, self.cause, self.details = " ".join(text.split()), remedy, cause, details
        super().__init__(f"{self.text} {remedy}")


@dataclass(frozen=True)
class Settings:
    """From the inventory. ``shown`` is the repository's address without a login."""

    repository: str = field(repr=False)
    password: str = field(repr=False)
    shown: str = ""
    environment: dict[str, str] = field(default_factory=dict, repr=False)
    # By the variable that is to hold its path, the content of a file.
    environment_files: dict[str, str] = field(default_factory=dict, repr=False)
    options: dict[str, str] = field(default_factory=dict, repr=False)
    ca_certificate: str = ""
    # Of one by ssh: its server lets the hosts add to it and take locks, and nothing else.
    append_only: bool = False
    # The arguments of ssh that name the server of a repository by ssh or sftp.
    ssh_server: list[str] = field(default_factory=list)
    ssh_key: str = field(default="", repr=False)
    ssh_host_key: str = ""
    # By restic's name of a rule, how many. Without a rule nothing is removed.
    keep: dict[str, int] = field(default_factory=dict)
    # By job, systemd's calendars.
    calendars: dict[str, list[str]] = field(default_factory=dict)
    timeout: int = 0
    # Where all servers are started at once, how long this one lets the others go first.
    wait: int | None = None
    vip: str = ""
    # Options of MariaDB's clients.
    login: dict[str, str] = field(default_factory=dict, repr=False)
    databases: list[str] = field(default_factory=list)
    # By name, the mount points of shares and the homes of applications.
    shares: dict[str, str] = field(default_factory=dict)
    applications: dict[str, str] = field(default_factory=dict)
    # What else the servers have made, and each has a copy of.
    generated: list[str] = field(default_factory=list)
    exclude: list[str] = field(default_factory=list)
    state: str = STATE
    figures: str = FIGURES
    user: str = USER

    @classmethod
    def stored(cls, file: str = SETTINGS) -> Settings:
        try:
            return cls(**json.loads(Path(file).read_bytes()))
        except FileNotFoundError:
            raise not_set_up() from None

    @property
    def fingerprint(self) -> str:
        """Of the repository's address."""
        return hashlib.sha256(self.shown.rstrip("/").encode()).hexdigest()

    @property
    def access(self) -> tuple[Any, ...]:
        """All that opening the repository depends on."""
        ssh = (self.ssh_key, self.ssh_host_key)
        given = (self.environment, self.environment_files, self.options, self.ca_certificate)
        return (self.repository, self.password, *ssh, *given)

    def path(self, name: str) -> Path:
        """Of a file of the server's state.

        site        the name under which the cluster's backups are in the repository
        repository  the fingerprint of the last one that was found, written at that time
        attempt     when this server has last begun a backup
        original    site has looked whether the cluster is a copy from before copies were marked
        restoring   a restore has begun and not ended
        status      what the monitor is told
        """
        return Path(self.state, name)

    def read(self, name: str) -> str:
        with suppress(FileNotFoundError):
            return self.path(name).read_text(encoding="utf-8").strip()
        return ""

    def live_release(self, application: str) -> str:
        with suppress(OSError):
            return os.path.basename(os.readlink(f"{self.applications[application]}/current"))
        return ""


def of_copy() -> BackupError:
    return BackupError(f"Nothing is written to the repository, because {_copy.REASON}.", _copy.REMEDY, "copy")


def not_set_up() -> BackupError:
    if _copy.is_copy():
        return of_copy()
    return BackupError("Backups are not set up on this server.", "Run site, and fix what it reports.")


def new_site() -> str:
    """Of two names, the older sorts first."""
    return f"site-{time.strftime('%Y%m%d-%H%M%S', time.gmtime())}-{secrets.token_hex(2)}"


def count(number: int, noun: str) -> str:
    return f"{number:,} {noun}{'' if number == 1 else 's'}"
