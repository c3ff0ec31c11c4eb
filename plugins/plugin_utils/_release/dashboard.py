# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Changes from the dashboard and the source: what a deploy keeps of them, and how they get into the source."""

from __future__ import annotations

import json
import os
import shutil
import tarfile
from collections.abc import Collection, Mapping
from pathlib import Path
from tempfile import TemporaryDirectory

from ...module_utils._application import changes
from ...module_utils._application.changes import Changes
from ...module_utils._application.disk import remove
from ...module_utils._application.model import CHANGES, Application, ReleaseError
from .source import Packed


def carried_over(
    application: Application, live: Changes, packed: Packed, policy: str, outdated: Collection[str] = ()
) -> tuple[Changes, list[str]]:
    """Return the changes of the next release, and words for the operator.

    The source has caught up with the items that are ``outdated``, so its files win without a question.
    """
    if not live.paths or policy == "discard":
        return Changes(packed.name, {}), _words("discarded, of the dashboard's changes", live)
    if packed.name == live.source:
        return live, []
    if not packed.archive:
        return live._replace(source=packed.name), _words("compared after the build, of the dashboard's changes", live)
    with packed.archive.open("rb") as archive:
        source = changes.digests(changes.in_archive(archive, live.paths), live.paths, application.paths)
    differing = {one.item for path, one in live.paths.items() if source[path] != one.now}
    both = sorted(_changed_in_both(live, source))
    if policy == "keep":
        differing, both = differing - set(outdated), [item for item in both if item not in outdated]
    if both and policy == "keep":
        raise ReleaseError(
            f"the source has changed what the dashboard or a security release has changed too: {', '.join(both)}. "
            "Say which wins: -e dashboard_changes=prefer_source, or prefer_dashboard for what is live. To compare "
            "them, fetch that into an empty folder: lvs.ha_web.releases -e fetch_into=FOLDER."
        )
    items = differing - set(both if policy == "prefer_source" else ())
    paths = {path: one._replace(was=source[path]) for path, one in live.paths.items() if one.item in items}
    kept = Changes(packed.name, {path: one for path, one in paths.items() if one.was != one.now})
    ceded = live._replace(paths={path: one for path, one in live.paths.items() if one.item not in items})
    return kept, [*_words("kept from the dashboard", kept), *_words("now as in the source", ceded)]


def export(application: Application, archive: Path, into: Path) -> list[str]:
    """Write the changes of a release into a folder, and return what was written. Nothing of the user's is lost."""
    try:
        with tarfile.open(archive) as members:
            made = changes.parse(json.load(members.extractfile(CHANGES)))  # type: ignore[arg-type]
            if any(".." in path.split("/") or path.startswith("/") for path in made.paths):
                raise ReleaseError("the release names a path outside itself. Nothing was written.")
            there = changes.digests(changes.in_folder(into, made.paths), made.paths, application.paths)
            due = made._replace(paths={path: one for path, one in made.paths.items() if there[path] != one.now})
            if own := sorted({one.item for path, one in due.paths.items() if there[path] not in ("", one.was)}):
                raise ReleaseError(
                    f"{into} has another version of {', '.join(own)} than the one that the dashboard has replaced. "
                    "Nothing was written. Move that away, or fetch into an empty folder."
                )
            _write(members, due, into)
    except OSError as error:
        raise ReleaseError(f"cannot write into {into}: {error.strerror}. Name another folder.") from None
    return [*_words(f"written into {into}", due)]


def _write(members: tarfile.TarFile, due: Changes, into: Path) -> None:
    into.mkdir(parents=True, exist_ok=True)
    with TemporaryDirectory(dir=into, prefix=".ha-web-") as stage:
        for one in members:
            wanted = one.isfile() and changes.holder(one.name, due.paths) and ".." not in one.name.split("/")
            if wanted and (content := members.extractfile(one)):
                Path(stage, one.name).parent.mkdir(parents=True, exist_ok=True)
                with Path(stage, one.name).open("wb") as file:
                    shutil.copyfileobj(content, file)
        for path in due.paths:
            remove(into / path)
            if os.path.exists(f"{stage}/{path}"):
                (into / path).parent.mkdir(parents=True, exist_ok=True)
                shutil.move(f"{stage}/{path}", into / path)


def _changed_in_both(live: Changes, source: Mapping[str, str]) -> set[str]:
    return {one.item for path, one in live.paths.items() if source[path] not in (one.was, one.now)}


def _words(fate: str, made: Changes) -> list[str]:
    return [f"{fate}: {', '.join(made.items())}"] if made.paths else []
