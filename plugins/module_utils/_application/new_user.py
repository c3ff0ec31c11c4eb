# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Serving applications get another user, on all servers at once: PHP opens no session file of another user.

Only Apache's new configuration looks at the gate. So what the old one has begun ends as the former user, and all that
waits goes on as the new one.
"""

from __future__ import annotations

import grp
import os
import pwd
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

from .._owners import Owner
from .._php_sessions import LOCAL_SESSIONS, pass_on
from .._shares.handover import Handover
from .._shares.mounts import is_mounted
from .._shares.strangers import stranger, take_back
from .._users import HTTPD_GID
from . import account, apache, gate, session_files
from .model import Application, ReleaseError
from .node import Node

Share = Mapping[str, Any]
JOURNALS = "/var/lib/ha-web"
# For so long a client of GlusterFS remembers whose a file was.
_REMEMBERED_S = 1.5


class NewUsers:
    """The steps on a web server, in their order. Each may raise ReleaseError or OSError.

    ``sessions`` is the folder above those of the pools. The server that ``leads`` copies the sessions of a share. Each
    adds those that it had on its own disk.
    """

    def __init__(self, applications: Sequence[Application], sessions: str = "", leads: bool = False) -> None:
        self._applications, self._sessions, self._leads = applications, sessions, leads
        self._former = {one.name: account.former(one) for one in applications}
        self._changing = [one for one in applications if self._former[one.name]]

    def look(self, shares: Sequence[Share]) -> dict[str, Any]:
        for one in self._applications:
            if words := account.refusal(one):
                raise ReleaseError(f"{one.name}: {words} Nothing was changed.")
        for one in self._changing:
            for share in (share for share in shares if share["application"] == one.name and not share["owner"]):
                _require_given(one, share["path"])
        return {
            "changing": [one.name for one in self._changing],
            "former": sorted({uid for one in self._changing for uid in self._former[one.name]["uids"]}),
            "pools": [
                {"application": one.name, "user": user, "uid": uid}
                for one in self._changing
                for user, uid in self._former[one.name]["pools"].items()
            ],
        }

    def begin(self) -> None:
        for one in self._changing:
            account.begin(one)

    def copy(self) -> None:
        for one in self._changing if self._sessions else ():
            pool = self._former[one.name]["pool"]
            if not (pool and one.pool) or pool == one.pool:
                continue
            for folder in {LOCAL_SESSIONS, *[self._sessions] * self._leads}:
                source, target = f"{folder}/{pool}", f"{self._sessions}/{one.pool}"
                journal = Path(JOURNALS, f"copied-sessions.{one.name}.{one.pool}{source.replace('/', '.')}")
                session_files.copy(source, target, Node(one).folders.user(), journal)

    def pause(self) -> None:
        for one in self._changing:
            account.pause(one)

    def hold(self, round_s: float) -> None:
        """``round_s`` is what the last round through shares and sessions took. The gate must outlast the next."""
        for one in self._changing:
            gate.reopen(one.user_gate)
            gate.close(one.user_gate, 3 * round_s)
        apache.reload()

    def take(self, keys: Mapping[str, str]) -> None:
        """``keys`` are those of the pools in the database."""
        for one in self._changing:
            node, pool = Node(one), self._former[one.name]["pool"]
            node.settle(hands_over=True)
            if pool != one.pool and {pool, one.pool} <= set(keys):
                pass_on(keys[pool], keys[one.pool], node.folders.user())
        self.copy()

    def open(self) -> None:
        for one in self._changing:
            gate.open_later(_REMEMBERED_S, one.user_gate)

    def end(self) -> None:
        for one in self._changing:
            for journal in Path(JOURNALS).glob(f"copied-sessions.{one.name}.*"):
                journal.unlink()
            account.remember(one)


def hand_over(step: str, shares: Sequence[Share], former: Sequence[int]) -> None:
    """Take a step of a handover. A share without an application holds sessions, and gets only its mode."""
    for share in shares:
        path = share["path"]
        if share["mounted"] and not is_mounted(path):
            raise ReleaseError(f"the share {path} is not mounted. Fix its storage, and run this again.")
        declared = _declared(share)
        if share["application"]:
            journal = Path(JOURNALS, f"lent-{share['name']}")
            getattr(Handover(path, declared, former, journal, share["mounted"]), step)()
        elif step == "settle":
            os.chown(path, declared.uid, declared.gid)
            os.chmod(path, declared.mode)


def repair(shares: Sequence[Share], check_mode: bool) -> list[dict[str, str]]:
    """Give to its application what others own in a share; return a finding for each share that had such files."""
    found = []
    for share in shares:
        # Where others may write, they may own. A share that is away is reported by its own role.
        if int(share["mode"], 8) & 0o022 or not (is_mounted if share["mounted"] else os.path.isdir)(share["path"]):
            continue
        if path := stranger(share["path"], _declared(share)):
            words = f"{path!r} belongs to another user than that of {share['application']}"
            found.append({"subject": f"the share {share['name']}", "words": words, "aspect": "rendered"})
            if not check_mode:
                take_back(share["path"], _declared(share))
    return found


def _declared(share: Share) -> Owner:
    owner, group, path = share["owner"], share["group"], share["path"]
    try:
        uid = int(owner) if owner.isdigit() else pwd.getpwnam(owner).pw_uid
        gid = int(group) if group.isdigit() else grp.getgrnam(group).gr_gid
    except KeyError:
        raise ReleaseError(f"{path} is to belong to {owner}:{group}, unknown here. Write their numbers.") from None
    return Owner(uid, gid, int(share["mode"], 8))


def _require_given(application: Application, path: str) -> None:
    """Root has no say on a server that is not ours."""
    uid = application.uid or pwd.getpwnam(application.user).pw_uid
    if is_mounted(path) and os.stat(path).st_uid != uid:
        group, mode = (HTTPD_GID, "g+s") if application.uid else (application.group, "g-s")
        raise ReleaseError(
            f"{application.name}: its share {path} is on a server that is not ours. Nothing was changed. Turn its "
            f"maintenance on. In the share's folder on that server, run: chown -R {uid}:{group} . && chmod o= . && "
            f"find . -type d -exec chmod {mode} {{}} +  Then run this again. Or keep the "
            "application's user as it is: user: false is that of its pool."
        )
