# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Repairs a repository whose storage has lost or changed data. Nothing that can still be read is deleted."""

from __future__ import annotations

import hashlib
import re
from collections.abc import Iterator
from contextlib import suppress
from functools import partial

from . import scratch
from .catalogue import Catalogue, words
from .model import BackupError
from .restic import PACK_LOST, Restic

_AGAIN = "and run ha-web-backup repair again."


def drop_packs(restic: Restic) -> None:
    """While the index has their data, a backup takes that for saved."""
    # First those that are missing or cut, which restic 0.14 would try to read for a minute each.
    for check in ([], ["--read-data"]):
        if (packs := _damaged_packs(restic, check)) is not None:
            _drop(restic, packs)


def _drop(restic: Restic, packs: list[str]) -> None:
    if packs and (restic.settings.append_only or "packs" not in _repairs(restic)):
        files = ", ".join(f"data/{one[:2]}/{one}" for one in packs)
        text = f"These files of the repository {restic.settings.shown} are damaged: {files}."
        raise BackupError(text, f"This restic cannot remove them. Move them out of the repository, {_AGAIN}", "damaged")
    if restic.settings.append_only:
        return
    if packs:
        # It saves what is sound in them, and leaves copies where it runs.
        with scratch.folder(restic.settings) as folder:
            restic.run("repair", "packs", *packs, through=["env", f"--chdir={folder}"])
    restic.run("rebuild-index", "--quiet")


def _repairs(restic: Restic) -> list[str]:
    """restic 0.14 has no such command."""
    with suppress(BackupError):
        return restic.once("repair", "--help").output.split()
    return []


def _damaged_packs(restic: Restic, check: list[str]) -> list[str] | None:
    """None if all is well. restic only names suspects, also when the network fails: a pack's name is its hash."""
    try:
        restic.run("check", "--quiet", *check)
    except BackupError as error:
        if error.cause != "damaged":
            raise
        if restic.settings.append_only and PACK_LOST.search(error.details):
            raise BackupError(error.text, f"Run restic rebuild-index on its server, {_AGAIN}", "damaged") from None
        named = set(re.findall(r"\b[0-9a-f]{8}", error.details))
        suspects = [one for one in restic.run("list", "packs").output.split() if one[:8] in named]
        return [one for one in suspects if restic.patiently(partial(_hash, restic, one)) != one]
    return None


def _hash(restic: Restic, pack: str) -> str:
    found = hashlib.sha256()
    with restic.stream("cat", "--no-cache", "pack", pack) as content:
        for chunk in iter(partial(content.read, 1 << 20), b""):
            found.update(chunk)
    return found.hexdigest()


def refuse_losses(restic: Restic, found: Catalogue) -> None:
    """After a new backup, which has put back all that the site still has. The rest is the operator's to give up."""
    if lost := list(_incomplete(restic)):
        ours = {one.id: f"{words(one.tags.get('part', 'the rest'))} of {one.date} UTC" for one in found.snapshots}
        listed = ", ".join(f"{one[:8]} ({ours.get(one, 'not made by ha-web-backup')})" for one in lost)
        text = f"A new backup was made, but older snapshots have lost data that the site no longer has: {listed}."
        forget = f"restic forget {' '.join(one[:8] for one in lost)}"
        forget = f"{forget} on its server" if restic.settings.append_only else f"ha-web-backup {forget}"
        remedy = f"Restore from them what you still need, then run {forget}, and ha-web-backup prove."
        raise BackupError(text, remedy, "damaged")


def _incomplete(restic: Restic) -> Iterator[str]:
    for snapshot in (one["id"] for one in restic.json("snapshots") or ()):
        try:
            restic.run("stats", "--mode=raw-data", snapshot)
        except BackupError as error:
            if error.cause != "damaged":
                raise
            yield snapshot
