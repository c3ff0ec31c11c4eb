# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The releases of an application on one web server.

current                     the link to the one that serves; to replace it is the switch
releases/NAME               whole, or not there
releases/NAME.tar.gz        for servers that lack it
releases/NAME.json          written before the switch: its serial, and which releases were before it
releases/NAME.overlay.json  what the inventory has put into it
releases/NAME.state/        its writable folders, what the command each has seen, and the key of its cached pages
local/                      what releases share on this server
moves.json                  folders whose files are being copied to another place
user.json                   the user that it serves with, and those whose files are being handed over
declared.json               what the inventory has last said of it
secret                      what its secrets are derived from
former-secrets.json         those that a renewal has replaced
installed                   the command install has succeeded here
maintenance.html, .serial   the page that visitors get in its place, and when that was last switched
restored                    the release that a backup has brought, until it is live
claim                       the run that has begun last
retired                     the inventory no longer declares the application
"""

from __future__ import annotations

import json
import os
import re
import shutil
import time
from collections.abc import Collection, Iterator, Mapping
from contextlib import suppress
from functools import partial
from pathlib import Path
from typing import Any

from .._atomic_write import flush, replace
from . import (
    account,
    changes,
    declared,
    gate,
    guarded,
    live,
    maintenance,
    page_cache,
    php,
    secret,
    store,
    trial,
    turn,
    wordpress,
)
from .commands import Commands
from .disk import remove, run
from .folders import Folders
from .model import MARK, Application, ReleaseError
from .overlay import Overlay

Plan = Mapping[str, Any]
_LATE_S = 30
_OTHER_RUN = "another run is deploying this application. Let it finish, and try again in a minute."
_REQUESTED = (
    "That request has run its code: what a plugin or an upgrade has changed in the database is not undone. Fix the "
    "release. If the page cannot work before the database is upgraded, name others in warm."
)
_EACH = "the result of each"
_HOME = "the access to its releases"
# The form of our names in the folder releases. A date fits it too: only the mark proves that a release is ours.
_OURS = re.compile(r"[\w.-]+-[0-9a-f]{8}(\.json|\.overlay\.json|\.tar\.gz|\.state)?")


class Node:
    """The steps of a release, in their order. Each may raise ReleaseError or OSError."""

    def __init__(self, application: Application, controlled: bool = True) -> None:
        """Unless ``controlled``, a task or a command may be what asks for the release: none is waited for."""
        self.folders = Folders(application)
        self._declared, self._controlled = application, controlled
        self._application = secret.filled(application)
        self._home = Path(application.home)
        self._claim = self._home / "claim"
        self._next = self._home / "next"
        self._retired = self._home / "retired"
        self._part = store.part(application)
        self._installed = self._home / "installed"
        self._restored = self._home / "restored"

    @property
    def _commands(self) -> Commands:
        return Commands(self._application, self._controlled)

    def look(self) -> dict[str, Any]:
        """``refusal`` stands against any change, ``conflict`` against keeping the release that serves."""
        release = self.serving()
        disk = next(one for one in (self._home, *self._home.parents) if one.exists())
        seen = {
            "release": release,
            **self._record(release),
            "has": self.kept(),
            "changes": {name: changes.read(self._application.folder(name)).plain() for name in self._releases()},
            "dates": {name: self._record(name)["serial"] for name in self._releases()},
            "wordpress": {name: wordpress.version(self._application, name) for name in self._releases()},
            "free": shutil.disk_usage(disk).free,
            "installed": self._installed.exists(),
            "restored": self._restored.read_text(encoding="utf-8") if self._restored.exists() else "",
            **self.in_service(),
            **{"differs": [], "refusal": "", "conflict": ""},
        }
        try:
            self._refuse_others()
            local = self.folders.differences(release)
        except ReleaseError as error:
            return {**seen, "refusal": str(error)}
        try:
            return {**seen, "differs": sorted({*self._differences(release), *local}) if release else []}
        except ReleaseError as error:
            return {**seen, "conflict": str(error)}

    def in_service(self) -> dict[str, Any]:
        """Return the links and the document root that visitors are served by, and which obsolete folders have files."""
        known = {
            "secret": secret.fingerprint(self._application.home),
            "former_secrets": secret.former_fingerprints(self._application.home),
            "maintenance": maintenance.read(self._application),
            "account": account.recorded(self._application),
        }
        if not self.serving() or self._retired.exists():
            return {**known, "links": {}, "public": None, "filled": [], "in_service": False}
        overlay = Overlay(self._application, self.serving())
        # What becomes writable is a cache, which nobody needs to copy.
        lasting = [place for path, place in overlay.links().items() if path not in self._application.writable]
        filled = self.folders.with_files(one for one in lasting if one not in self._application.links.values())
        return {**known, "links": overlay.links(), "public": overlay.public, "filled": filled, "in_service": True}

    def adopt(self, release: str, archive: str) -> None:
        """Take a release from a backup. site makes it live without install and once: its data is restored with it."""
        self._refuse_others()
        self._part.parent.mkdir(parents=True, exist_ok=True)
        store.unpack(self._application, release, archive)
        replace(str(self._installed), "")
        replace(str(self._restored), release)

    def claim(self, plan: Plan) -> None:
        replace(str(self._claim), plan["run"])

    def claimant(self) -> str:
        """Return the run that has begun last."""
        return self._claim.read_text(encoding="utf-8") if self._claim.exists() else ""

    def try_changes(self, plan: Plan, new_secret: str = "") -> None:
        """Stop unless the live release would work with what the inventory now puts into it. Nothing there changes."""
        self._refuse_others()
        secret.keep(self._application.home, new_secret)
        application = self._application = secret.filled(self._declared)
        release, twin = self.serving(), f"{trial.PREFIX}{plan['run'][:8]}"
        # prepare says what is missing.
        if not (all(map(_is_there, application.mounts.values())) and trial.is_due(application, release)):
            return
        try:
            trial.make(application, release, twin)
            self._furnish(twin, seeds=True)
            trial.judge(application, release, twin)
        except ReleaseError as error:
            raise ReleaseError(f"with the new files and settings, {error} {trial.REMEDY}") from None
        finally:
            self._tidy([one for one in self._releases() if not one.startswith(trial.PREFIX)], failed=twin)

    def prepare(self, plan: Plan, archive: str, leads: bool, new_secret: str = "") -> None:
        """Unpack a release beside the one that serves, or bring that one up to date.

        The server that ``leads`` fills shared folders that are new, and will run the command.
        """
        application, release = self._application, plan["release"]
        self._refuse_others()
        if release == plan["former"] and self._record(self.serving())["serial"] > plan["serial"]:
            # The dashboard has made a release since the plan.
            plan = {**plan, "release": self.serving(), "former": self.serving()}
            release, archive = plan["release"], ""
        if self._controlled and gate.is_kept(application.gate):
            raise ReleaseError(_OTHER_RUN)
        for path, mount in application.mounts.items():
            if not _is_there(mount):
                raise ReleaseError(f"{path} needs the share {mount}, which is missing. Run lvs.ha_web.site first.")
        if leads and (plan["command"] or plan["install"]):
            self.folders.require(application.mounts.values())
        self._part.parent.mkdir(parents=True, exist_ok=True)
        if self._controlled:
            gate.reopen(application.gate)
        self.claim(plan)
        if self._controlled and release != self.serving():
            turn.lease(application)
        if not self.serving():
            account.remember(application)
        secret.keep(application.home, new_secret)
        if application.secrets and not secret.read(application.home):
            raise ReleaseError("it has not received its secret. Run this again.")
        application = self._application = secret.filled(self._declared)
        maintenance.follow(application, plan["maintenance"])
        if release in self._releases():
            Overlay(application, release).refuse_foreign()
        if archive:
            store.unpack(application, release, archive, changes.parse(plan["kept"]) if plan.get("kept") else None)
        # A server that catches up finds shared folders filled, and must not need its storage for that.
        self._furnish(release, leads and (release != plan["former"] or release == self.serving()))
        run(["sync", "--file-system", application.home])
        if release == self.serving():
            declared.keep(self._declared)
        self._pause(plan)

    def warm(self, plan: Plan) -> None:
        """Have PHP compile a new release, and stop it if a page fails."""
        if plan["release"] != self.serving() and not plan["install"]:
            for page in self._application.warm:
                answer = php.page(self._application, plan["release"], page)
                former = partial(php.page, self._application, self.serving(), page)
                if plan["strict"] and (fault := php.fault(answer, former)):
                    raise ReleaseError(f"it answers {page} with {fault}. {_REQUESTED}")

    def hold(self, plan: Plan) -> None:
        """Write all that the switch needs, so that a disk that fills now stops nothing; then have requests wait."""
        if not self._is_mine(plan) or self._record(self.serving())["serial"] not in plan["serials"]:
            raise ReleaseError(_OTHER_RUN)
        # Again: the other servers may have taken longer than a pause lasts.
        self._pause(plan)
        record = f"{self._application.folder(plan['release'])}.json"
        replace(record, json.dumps({key: plan[key] for key in ("serial", "before")}))
        self._next.unlink(missing_ok=True)
        self._next.symlink_to(f"releases/{plan['release']}")
        if plan["command"] and self._application.hold:
            gate.close(self._application.gate)

    def once(self, plan: Plan) -> str:
        """Run the one-time commands in the release that is about to serve, and return what the last has said."""
        if not self._is_mine(plan):
            raise ReleaseError(_OTHER_RUN)
        self.folders.require(self._application.mounts.values())
        if plan["install"]:
            self._commands.hook("install", plan["release"])
            replace(str(self._installed), "")
        return self._commands.hook(plan["command"], plan["release"]) if plan["command"] else ""

    def switch(self, plan: Plan, delay: float) -> None:
        """Have it happen later, so that all servers can be told first, however few are asked at a time."""
        if not self._is_mine(plan):
            raise ReleaseError(_OTHER_RUN)
        gate.open_later(delay, self._application.gate, str(self._next), self._application.current)

    def confirm(self, plan: Plan, delay: float) -> float:
        """Wait until the switch is on the disk, and return when it has happened."""
        end = time.monotonic() + delay + _LATE_S
        while self._next.is_symlink() and time.monotonic() < end:
            time.sleep(0.05)
        gate.reopen(self._application.gate)
        live.resume(self._application)
        if self.serving() != plan["release"]:
            raise ReleaseError(f"{self._application.current} could not be replaced. Check the disk.")
        self._restored.unlink(missing_ok=True)
        flush(self._application.home)
        return os.lstat(self._application.current).st_ctime

    def finish(self, plan: Plan, delay: float) -> float:
        """Confirm the switch, and remove what is no longer kept."""
        switched = self.confirm(plan, delay)
        declared.keep(self._declared)
        if php.is_running() and self._releases()[1:]:
            # Else a script that is included by way of the link could be cached from the old release again.
            time.sleep(min(max(switched + php.LINKS_REMEMBERED_S - time.time(), 0), php.LINKS_REMEMBERED_S))
        # Requests may still be at work in the one that it has left.
        self._tidy([plan["release"], *plan["before"], plan["former"]])
        turn.end_lease(self._application)
        return switched

    def abort(self, plan: Plan) -> None:
        """Leave all as it was before the run."""
        if self._is_mine(plan):
            gate.reopen(self._application.gate)
            live.resume(self._application)
            turn.end_lease(self._application)
            self._next.unlink(missing_ok=True)
            self._tidy([self.serving(), *self._record(self.serving())["before"]], failed=plan["release"])

    def settle(self, hands_over: bool = False) -> list[str]:
        """When the daemons have their new configuration: take back what only the old one needed; return the paths.

        While its user changes, that waits for the step that ``hands_over``.
        """
        if not self.serving() or (account.former(self._application) and not hands_over):
            return []
        changed = ["files that have moved"] if self.folders.copy() else []
        changed += self.folders.hand_over(self.serving())
        if account.home_differs(self._application):
            account.guard_home(self._application)
            changed.append(_HOME)
        overlay = Overlay(self._application, self.serving())
        former = overlay.links()
        changed = self._refresh(changed + overlay.settle(), former, may_run=not hands_over)
        guarded.mark(self._application, self.serving())
        for release in self._releases():
            # One that does not fit the inventory is refused when somebody goes back to it.
            with suppress(ReleaseError):
                self.folders.hand_over(release)
                Overlay(self._application, release).settle()
        return changed

    def close(self) -> list[str]:
        """When all servers have settled: copy what the others have written to old folders meanwhile, a last time."""
        changed = self.settle()
        if self.serving() and not account.former(self._application):
            account.remember(self._application)
        if self.serving() and declared.keep(self._declared):
            changed.append("its declaration")
        account.resume(self._application)
        turn.end_lease(self._application)
        self.folders.end_moves()
        self._retired.unlink(missing_ok=True)
        self._restored.unlink(missing_ok=True)
        return changed

    def retire(self) -> bool:
        """Note that no visitor gets it any more; return whether that is news."""
        news = bool(self.serving()) and not self._retired.exists()
        if news:
            self.folders.end_moves()
            self._retired.touch()
        return news

    def serving(self) -> str:
        """Return the live release; empty where there is none."""
        return live.release(self._application)

    def kept(self) -> list[str]:
        """Return the releases that it has with their archives."""
        return [name for name in self._releases() if os.path.exists(self._application.archive(name))]

    def _pause(self, plan: Plan) -> None:
        if self._controlled and (plan["command"] or plan["install"]):
            live.pause(self._application)
            turn.lease(self._application)

    def _releases(self) -> list[str]:
        marked = (one.parent for one in self._home.glob(f"releases/*/{MARK}"))
        return sorted(one.name for one in marked if _OURS.fullmatch(one.name) and not one.is_symlink())

    def _record(self, release: str) -> dict[str, Any]:
        return live.record(self._application, release)

    def _is_mine(self, plan: Plan) -> bool:
        return bool(self.claimant() == plan["run"])

    def _refuse_others(self) -> None:
        """Stop at the home of another tool, and at a command that has outlived its run."""
        if not self.serving():
            current = Path(self._application.current)
            lost = current.is_symlink() and _OURS.fullmatch(os.path.basename(os.readlink(current)))
            foreign = [current] if os.path.lexists(current) and not lost else []
            foreign += [one for one in sorted(self._home.glob("releases/[!.]*")) if not _OURS.fullmatch(one.name)]
            if foreign:
                raise ReleaseError(
                    f"{self._home} has {foreign[0].relative_to(self._home)}, which this collection has not made. "
                    "Move that folder away, or give the application another name."
                )
        self._commands.refuse_busy()

    def _differences(self, release: str) -> list[str]:
        public = self._application.public
        overlay = Overlay(self._application, release)
        if public != overlay.public and not os.path.isdir(f"{self._application.folder(release)}/{public}"):
            raise ReleaseError(
                f"public is {public}, and the release {release} has no such folder. First deploy a release that has "
                "both document roots, while public is as before; a link will do."
            )
        overlay.refuse_foreign()
        due = {
            _EACH: self._commands.each_is_due(release),
            _HOME: account.home_differs(self._application),
            "the page cache": page_cache.is_missing(self._application, release),
            "the mark of its .htaccess": guarded.differs(self._application, release),
        }
        return [*overlay.differences(), *(name for name, is_due in due.items() if is_due)]

    def _furnish(self, release: str, seeds: bool) -> None:
        for path in store.lent(self._application, release) if release != self.serving() else ():
            os.unlink(f"{self._application.folder(release)}/{path}")
        self.folders.create(release)
        overlay = Overlay(self._application, release)
        former = overlay.links()
        written = overlay.write(partial(self.folders.seed, release, seeds))
        if release != self.serving():
            overlay.settle()
            guarded.mark(self._application, release)
            if self._application.each:
                self._commands.hook("each", release)
            page_cache.clear(self._application, release)
        else:
            guarded.mark(self._application, release)
            # Folders and files go to a new user of PHP with its reload: until then that user can run nothing.
            waits = self.folders.differences(release) + overlay.differences() or account.former(self._application)
            self._refresh(written, former, may_run=not waits)

    def _refresh(self, changed: list[str], former: Mapping[str, str], may_run: bool = True) -> list[str]:
        """Let no cache outlive a change of these paths of the live release, whose links were ``former``."""
        application, release = self._application, self.serving()
        if may_run and self._commands.each_is_due(release):
            try:
                self._commands.hook("each", release)
            except ReleaseError as error:
                raise ReleaseError(f"the live release has its new files and folders, but {error}") from None
            changed = [*changed, _EACH, *application.writable]
        if changed:
            left = [former[path] for path in changed if path in former]
            php.forget(application, [f"{application.current}/{path}" for path in changed], left)
        if changed or page_cache.is_missing(application, release):
            page_cache.clear(application, release)
        return changed

    def _tidy(self, kept: list[str], failed: str = "") -> None:
        """Remove our other releases, and nothing else. Without room on the disk, too: it may be why one has failed."""
        idle = [name for name in self._releases() if name != self.serving()]
        with suppress(OSError):
            php.forget(self._application, [*map(self._application.folder, idle), *map(self._application.state, idle)])
        remove(self._part)
        in_use = [name for name in idle if live.is_in_use(self._application, name)]
        for name in {*idle, *filter(None, [failed])} - {*kept, *in_use}:
            for ending in (".tar.gz", ".json", ".overlay.json", ".state"):
                remove(Path(self._application.folder(name) + ending))
            if name in idle:
                # First, so that nobody takes half of it for a release.
                os.rename(self._application.folder(name), self._part)
                remove(self._part)


def undeclared(homes: str, declared: Collection[str]) -> Iterator[tuple[str, Node]]:
    """Yield the applications that a server has, and the inventory has not."""
    for home in sorted(Path(homes).glob("*")):
        if home.name not in declared:
            yield home.name, Node(Application(home.name, str(home), gate=""))


def _is_there(mount: str) -> bool:
    """Without a question to the storage host, which may be silent."""
    parent, name = os.path.split(mount)
    return os.path.isdir(parent) and name in os.listdir(parent)
