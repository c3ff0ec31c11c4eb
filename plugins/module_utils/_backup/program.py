# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The command ha-web-backup. Its last line is its result, or its one error."""

from __future__ import annotations

import argparse
import os
import signal
import subprocess
import sys
from collections.abc import Callable, Sequence
from functools import partial

from . import jobs
from .model import PLAYBOOK, SETTINGS, BackupError, Settings
from .restic import opened

_COMMANDS = {
    "backup": "back up now, and remove old backups",
    "prove": "restore the last backup on trial",
    "repair": "find damaged data in the repository, back up anew, and prove that",
    "list": "list the backups in the repository",
    "refresh": "tell the monitor what the repository has",
    "prune": "remove old backups, also from a repository that is full",
    "forget": "remove all backups of a former site",
    "restic": "run restic on the repository, with the arguments that follow",
}


def _parser() -> argparse.ArgumentParser:
    parser = argparse.ArgumentParser("ha-web-backup", description=f"The cluster's backups. {PLAYBOOK} restores them.")
    commands = parser.add_subparsers(dest="command", required=True, metavar="COMMAND")
    each = {name: commands.add_parser(name, help=words) for name, words in _COMMANDS.items()}
    each["forget"].add_argument("site", help="as list shows it")
    return parser


def _stopped(_number: int, _frame: object) -> None:
    signal.signal(signal.SIGTERM, signal.SIG_IGN)
    raise BackupError(
        "It was stopped before its end.", "If it needs longer, raise timeout in ha_web_backup.", "stopped"
    )


def _restic(settings: Settings, arguments: Sequence[str]) -> int:
    with opened(settings) as restic:
        return subprocess.run([*restic.command, *arguments], env=restic.environment, check=False).returncode


def main(arguments: Sequence[str], file: str = SETTINGS) -> int:
    given = _parser().parse_args(arguments[:1] if arguments[:1] == ["restic"] else arguments)
    os.umask(0o077)
    signal.signal(signal.SIGTERM, _stopped)
    signal.signal(signal.SIGINT, _stopped)
    say, planned = partial(print, flush=True), os.environ.get("HA_WEB_PLANNED", "")
    try:
        settings = Settings.stored(file)
        if given.command == "restic":
            return _restic(settings, arguments[1:])
        work: dict[str, Callable[[], str]] = {
            "backup": lambda: jobs.back_up(settings, say, planned),
            "prove": lambda: jobs.prove(settings, say, planned),
            "repair": lambda: jobs.repair(settings, say),
            "list": lambda: jobs.listing(settings),
            "refresh": lambda: jobs.refresh(settings),
            "prune": lambda: jobs.prune(settings),
            "forget": lambda: jobs.forget(settings, given.site),
        }
        say(work[given.command]())
    except (BackupError, OSError) as error:
        say(f"{error}. Run it as root." if isinstance(error, PermissionError) else error, file=sys.stderr)
        return 1
    return 0
