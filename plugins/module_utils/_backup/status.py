# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What the monitor is told: what this server has last seen in the repository, and what has failed here."""

from __future__ import annotations

import fcntl
import json
import os
import time
from collections.abc import Iterator, Mapping
from contextlib import contextmanager, suppress
from typing import Any

from .._atomic_write import replace
from .._metrics import metric, publish
from .._timetable import Timetable
from .catalogue import COMPLETE, PROOF, Catalogue
from .model import BackupError, Settings


def seen(settings: Settings, found: Catalogue) -> None:
    backups, proofs = (found.of(settings.read("site"), kind) for kind in (COMPLETE, PROOF))
    with _status(settings) as status:
        status["failures"].pop("repository", None)
        status["last"] = {job: made[-1].time for job, made in (("backup", backups), ("proof", proofs)) if made}
        status["first"], status["kept"] = backups[0].time if backups else 0, len(backups)
        status["gaps"] = found.choose(backups[-1].id).gaps if backups else []


def ended(settings: Settings, job: str, error: BackupError | None) -> None:
    """``job`` is backup, proof, or repository for a look into it."""
    with _status(settings) as status:
        status["failures"].pop(job, None)
        if error:
            said = {"cause": error.cause, "text": error.text, "remedy": error.remedy}
            status["failures"][job] = {"at": int(time.time()), **said}


def last(settings: Settings) -> dict[str, int]:
    """Return when the last backup and the last proof were made, as far as this server knows."""
    return dict(json.loads(settings.read("status") or "{}").get("last", {}))


def problems(settings: Settings) -> Iterator[dict[str, Any]]:
    """Yield what the monitor would say, for the audit. Each is over if its ``job`` has succeeded after ``at``."""
    if status := json.loads(settings.read("status") or "{}"):
        for job, one in status["failures"].items():
            yield {"job": job, "at": one["at"], "words": one["text"].rstrip("."), "remedy": one["remedy"]}
        for one in status.get("gaps", ()):
            words = one["text"].rstrip(".")
            yield {"job": "backup", "at": status["last"]["backup"], "words": words, "remedy": one["remedy"]}
        for job in (job for job, at in _due(settings, status).items() if at < time.time()):
            words, remedy = f"the next {job} is overdue", "Look at the scheduled task's journal on the web servers."
            yield {"job": job, "at": status["last"].get(job, 0), "words": words, "remedy": remedy}


@contextmanager
def _status(settings: Settings) -> Iterator[dict[str, Any]]:
    """A disk that takes nothing must not hide the error that is being reported."""
    folder = os.open(settings.state, os.O_RDONLY)
    try:
        fcntl.flock(folder, fcntl.LOCK_EX)
        status = json.loads(settings.read("status") or "{}")
        if status.get("of") != [settings.fingerprint, settings.read("site")]:
            status = {"of": [settings.fingerprint, settings.read("site")], "since": int(time.time())}
            status |= {"last": {}, "first": 0, "kept": 0, "failures": {}}
        yield status
        with suppress(OSError):
            replace(str(settings.path("status")), json.dumps(status), 0o600)
        publish(settings.figures, "".join(_figures(settings, status)))
    finally:
        os.close(folder)


def _figures(settings: Settings, status: Mapping[str, Any]) -> Iterator[str]:
    failures = [
        ({"kind": job, **{key: one[key] for key in ("cause", "text", "remedy")}}, one["at"])
        for job, one in status["failures"].items()
    ]
    for name, meaning, samples in (
        ("kept", "Complete backups of this cluster in the repository.", [({}, status["kept"])]),
        ("success_timestamp_seconds", "When the last backup or proof was made.", _by_kind(status["last"])),
        ("due_timestamp_seconds", "When the next one must have ended.", _by_kind(_due(settings, status))),
        ("failure_timestamp_seconds", "When the last attempt on this server failed, if it did.", failures),
        ("gap", "What the last backup lacks.", [(one, 1) for one in status.get("gaps", ())]),
    ):
        yield metric(f"ha_web_backup_{name}", "gauge", meaning, samples)


def _due(settings: Settings, status: Mapping[str, Any]) -> dict[str, int]:
    """There is nothing to prove before the first backup."""
    since = {"backup": status["since"], "proof": status["first"], **status["last"]}
    planned = {job: Timetable(settings.calendars[job]).after(at) for job, at in since.items() if at}
    return {job: at + settings.timeout for job, at in planned.items() if at}


def _by_kind(times: Mapping[str, int]) -> list[tuple[dict[str, Any], Any]]:
    return [({"kind": job}, at) for job, at in times.items()]
