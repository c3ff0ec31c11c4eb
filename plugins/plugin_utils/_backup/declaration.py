# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""ha_web_backup, read key by key. No message repeats a value that may be a secret."""

from __future__ import annotations

import posixpath
import re
from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

from ...module_utils._backup.model import PROGRAM, Settings
from .._fields import Entry, Problems, quote, quote_name
from .._scheduler import declaration as scheduler

VARIABLE = "ha_web_backup"
_KEYS = (
    *("repository", "password", "environment", "environment_files", "options", "ca_certificate"),
    *("ssh_key", "ssh_host_key", "schedule", "proof_schedule", "timeout", "keep", "databases", "shares", "exclude"),
)
_REMEDIES = {
    **dict.fromkeys(("repo", "url", "address", "destination"), "Write repository."),
    **dict.fromkeys(("retention", "keep_last", "keep_daily", "keep_weekly", "keep_monthly"), "Write keep: {daily: 7}."),
    "env": "Write environment.",
    "known_hosts": "Write ssh_host_key.",
    "password_file": "Write password: \"{{ lookup('ansible.builtin.file', PATH) }}\".",
}
_KEEP = {"last": 3, "daily": 7, "weekly": 4, "monthly": 6}
_RULES = ("last", "hourly", "daily", "weekly", "monthly", "yearly")
_BACKENDS = ("ssh", "sftp", "rest", "s3", "swift", "b2", "azure", "gs", "rclone")
_USER = r"(?:(?P<user>[\w.][\w.@-]*)@)?"
_BY_SSH = ("ssh:", "sftp:")
_SERVER = (
    re.compile(rf"\w+://{_USER}(?P<host>\w[\w.-]*|\[[0-9a-fA-F:]+\])(?::(?P<port>[0-9]{{1,5}}))?/(?P<path>.+)"),
    re.compile(rf"\w+:{_USER}(?P<host>\w[\w.-]*)(?P<port>):(?![0-9]+:)(?![^/]*@)(?P<path>.+)"),
)
_HOST_KEY = re.compile(r"(?:ssh|ecdsa|sk)-[\w@.-]+ AAAA[\w+/=]+")
_NAME = re.compile(r"[A-Za-z_]\w*", re.ASCII)
_OPTION = re.compile(r"[a-z0-9]+\.[a-z0-9-]+")
_LINE = re.compile(r"[^\0\r\n]*\S[^\0\r\n]*")
_OURS = re.compile(r"RESTIC_(REPOSITORY|PASSWORD)(_FILE|_COMMAND)?")
# By job: its task, its command, and the key and the default of its schedule.
_JOBS = {
    "backup": ("backup", "backup", "schedule", "15 2 * * *"),
    "proof": ("backup-proof", "prove", "proof_schedule", "15 5 * * 0"),
}


@dataclass(frozen=True)
class Declared:
    """``settings`` lacks what the topology knows. Without a list of databases or shares, all are meant."""

    settings: Settings
    # By job.
    tasks: dict[str, dict[str, Any]]
    databases: list[str] | None
    shares: list[str] | None

    @property
    def server(self) -> dict[str, str]:
        """The user, host, port and path of a repository by ssh or sftp."""
        return _server(self.settings.repository)

    @property
    def folder(self) -> str:
        """The repository, if it is a folder of the web servers."""
        return self.settings.repository if self.settings.repository.startswith("/") else ""


def read(problems: Problems, value: Any) -> Declared | None:
    """False stands for none. An empty value does not: a template that gives nothing must not end the backups."""
    if value is None or str(value).strip().lower() in ("false", "no", "off"):
        return None
    if not isinstance(value, dict):
        problems.add(VARIABLE, "is not a mapping.", "Write {repository: ..., password: ...}.")
        return None
    entry = Entry(problems, VARIABLE, _without_pieces(problems, value), _KEYS, _REMEDIES)
    repository, timeout = _repository(entry), entry.integer("timeout", (60, 7 * 86400), 6 * 3600)
    tasks = {job: _task(entry, timeout, *one) for job, one in _JOBS.items()}
    settings = Settings(
        repository,
        _password(entry),
        shown=repository if repository.startswith(_BY_SSH) else re.sub(r"://.*@", "://", repository),
        environment=_texts(entry, "environment", _NAME),
        environment_files=_texts(entry, "environment_files", _NAME),
        options=_texts(entry, "options", _OPTION),
        ca_certificate=_pem(entry, "ca_certificate", "CERTIFICATE"),
        **_ssh(entry, repository),
        append_only=repository.startswith("ssh:"),
        keep=_keep(entry),
        calendars={job: task.get("calendars", []) for job, task in tasks.items()},
        timeout=timeout,
        exclude=entry.words("exclude", _LINE, "a pattern", "Write it in quotes: '*.tmp'."),
    )
    return Declared(settings, tasks, _names(entry, "databases"), _names(entry, "shares"))


def _without_pieces(problems: Problems, value: Mapping[Any, Any]) -> dict[Any, Any]:
    """In braces YAML takes what follows a comma for a key, also in a password."""
    if pieces := [key for key, one in value.items() if one is None and key not in _KEYS]:
        problems.add(
            VARIABLE, "has a key without a value.", "Write the password in quotes, and a space after each colon."
        )
    return {key: one for key, one in value.items() if key not in pieces}


def _repository(entry: Entry) -> str:
    value = entry.get("repository")
    text = value.strip() if isinstance(value, str) else ""
    backend, colon, rest = text.partition(":")
    if not _LINE.fullmatch(text):
        if not any(key in entry for key in ("repo", "url", "address", "destination")):
            entry.problem("has no repository.", "Write the address of one: ssh:restic@192.0.2.9:cluster.")
    elif text.startswith("/") or (backend.lower() == "local" and rest.startswith("/")):
        return posixpath.normpath("/" + (text if text.startswith("/") else rest).lstrip("/"))
    elif colon and rest and backend.lower() in _BACKENDS:
        return f"{backend.lower()}:{rest}"
    else:
        remedy = f"Write an absolute path, or begin with one of: {', '.join(f'{one}:' for one in _BACKENDS)}"
        if backend.lower() in ("http", "https"):
            remedy = "Put rest: or s3: before it."
        elif backend.lower() == "scp" or "@" in backend:
            remedy = "Write ssh:USER@HOST:PATH, or sftp:USER@HOST:/PATH."
        entry.problem("its repository is no address that restic takes.", remedy)
    return ""


def _password(entry: Entry) -> str:
    """A file ends in a line break, which is no part of it."""
    value = entry.get("password")
    if isinstance(value, str) and _LINE.fullmatch(value.strip()):
        return value.strip()
    if "password_file" not in entry:
        remedy = "Write one line in quotes, best encrypted with ansible-vault. Keep a copy outside the cluster."
        entry.problem("has no password, or one that is not text.", remedy)
    return ""


def _texts(entry: Entry, key: str, names: re.Pattern[str]) -> dict[str, str]:
    found = {}
    for name, value in entry.mapping(key).items():
        if not names.fullmatch(str(name)):
            example = "s3.region" if names is _OPTION else "AWS_ACCESS_KEY_ID"
            entry.problem(f"{key} {quote_name(name)} is no usable name.", f"Write {key}: {{{example}: ...}}.")
        elif _OURS.fullmatch(name):
            entry.problem(f"{key} has {name}.", "Remove it, and use the keys repository and password.")
        elif not isinstance(value, (str, int)) or "\0" in str(value):
            entry.problem(f"{key} {name} is not text.", "Write it in quotes.")
        else:
            text = str(value).lower() if isinstance(value, bool) else str(value)
            found[name] = text if key == "environment_files" else text.rstrip("\r\n")
    return found


def _pem(entry: Entry, key: str, label: str) -> str:
    value = entry.get(key, "")
    if isinstance(value, str) and f"{label}-----\n" in (text := value.replace("\r\n", "\n").strip() + "\n"):
        return text
    if value:
        remedy = "Give the file's content with its line breaks, as by \"{{ lookup('ansible.builtin.file', PATH) }}\"."
        entry.problem(f"{key} is no {label.lower()}.", remedy)
    return ""


def _server(repository: str) -> dict[str, str]:
    address = next(filter(None, (form.fullmatch(repository) for form in _SERVER)), None)
    return {**address.groupdict(""), "host": address["host"].strip("[]")} if address else {}


def _ssh(entry: Entry, repository: str) -> dict[str, Any]:
    if not repository.startswith(_BY_SSH):
        for key in (one for one in ("ssh_key", "ssh_host_key") if one in entry and repository):
            entry.problem(f"{key} is for a repository by sftp or ssh.", "Remove it.")
        return {}
    if not (address := _server(repository)):
        way = repository.partition(":")[0]
        remedy = f"Write {way}:USER@HOST:/PATH, or with a port {way}://USER@HOST:PORT//PATH. It takes no password."
        entry.problem(f"its repository is no address of {way}.", remedy)
        return {}
    if not entry.get("ssh_key"):
        entry.problem("has no ssh_key.", "Give it a private key without a passphrase, which the server lets in.")
    host_key = _HOST_KEY.search(str(entry.get("ssh_host_key", "")))
    if "ssh_host_key" in entry and not host_key:
        entry.problem("ssh_host_key is no public key.", "Write the server's, as in /etc/ssh/ssh_host_ed25519_key.pub.")
    named = [word for flag, one in (("-l", address["user"]), ("-p", address["port"])) if one for word in (flag, one)]
    return {
        "ssh_server": [*named, address["host"]],
        "ssh_key": _pem(entry, "ssh_key", "PRIVATE KEY"),
        "ssh_host_key": host_key[0] if host_key else "",
    }


def _keep(entry: Entry) -> dict[str, int]:
    value = entry.get("keep", _KEEP)
    if str(value).strip().lower() == "all":
        return {}
    remedy = "Write keep: {daily: 7, weekly: 4}, or keep: all."
    if not isinstance(value, dict):
        entry.problem(f"keep {quote(value)} is not a mapping.", remedy)
        return {}
    before = len(entry.problems.found)
    rules = Entry(entry.problems, f"{VARIABLE}, keep", value, _RULES)
    found = {rule: number for rule in _RULES if (number := rules.integer(rule, (0, 100000), 0))}
    if not found and len(entry.problems.found) == before:
        entry.problem("keep keeps nothing.", remedy)
    return found


def _task(entry: Entry, timeout: int, name: str, command: str, key: str, default: str) -> dict[str, Any]:  # noqa: PLR0917
    written = {"name": name, "command": f"{PROGRAM} {command}", "schedule": entry.get(key, default)}
    problems = Problems()
    [task] = scheduler.tasks(
        problems,
        "",
        [{**written, "timeout": timeout, "missed": "run", "user": "root", "servers": "all"}],
        with_user=True,
    )
    for one in problems.found:
        entry.problem(one.message.replace("schedule", key, 1), one.remedy)
    return task


def _names(entry: Entry, key: str) -> list[str] | None:
    value = entry.get(key)
    return None if value is None else [value] if isinstance(value, str) else list(map(str, entry.items(key)))
