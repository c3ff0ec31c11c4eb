# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Which user an application has on this server, and the record by which a change of it is finished."""

from __future__ import annotations

import errno
import grp
import json
import os
import pwd
import struct
from contextlib import suppress
from pathlib import Path
from typing import Any

from .._atomic_write import replace
from .._users import HTTPD_GID, WEB_USER
from . import live
from .model import Application

_ACL = "system.posix_acl_access"
_NOBODY = 0xFFFFFFFF


def former(application: Application) -> dict[str, Any]:
    """Return with whom it serves, if a user of its own comes, changes or goes. Else nothing.

    ``uids`` are those who may own its files, and ``pools`` the users of its own that Apache may send to.
    """
    was = recorded(application)
    changes = "uids" in was or was["own"] != application.uid or (application.uid and was["user"] != application.user)
    if not (changes and live.release(application)):
        return {}
    was = {"pools": {was["user"]: was["own"]} if was["own"] else {}, **was}
    with suppress(KeyError):
        return {"uids": [pwd.getpwnam(was["user"]).pw_uid], **was}
    return {"uids": [], **was}


def begin(application: Application) -> None:
    """From now on files may be the new user's, also if the inventory takes the change back."""
    if was := former(application):
        new = {application.user: application.uid} if application.uid else {}
        more = {"uids": sorted({*was["uids"], *new.values()}), "pools": {**was["pools"], **new}}
        replace(str(_file(application)), json.dumps({**was, **more}))


def remember(application: Application) -> None:
    """Note that it serves with the declared user."""
    now = {"user": application.user, "own": application.uid, "pool": application.pool}
    if not _file(application).exists() or recorded(application) != now:
        replace(str(_file(application)), json.dumps(now))


def pause(application: Application) -> None:
    """Stop tasks and workers until ``resume``, when the scheduler knows the new user."""
    live.pause(application)
    Path(f"{application.gate}.new-user").touch()


def resume(application: Application) -> None:
    """A pause for a release is not ours to end."""
    with suppress(FileNotFoundError):
        os.unlink(f"{application.gate}.new-user")
        live.resume(application)


def refusal(application: Application) -> str:
    """Return why this server cannot have the user."""
    user, uid = application.user, application.uid
    for what, by_name, by_number in (("user", pwd.getpwnam, pwd.getpwuid), ("group", grp.getgrnam, grp.getgrgid)):
        with suppress(KeyError):
            if uid and (number := by_name(user)[2]) != uid:
                return f"the {what} {user} has the number {number}, not {uid}. Name another user, or write that as uid."
        with suppress(KeyError):
            if uid and (name := by_number(uid)[0]) != user:
                return f"the number {uid} of its user belongs to the {what} {name}. Give the application another uid."
    return ""


def home_differs(application: Application) -> bool:
    """A file system without access control lists leaves the home open."""
    try:
        found = os.getxattr(application.home, _ACL)
    except OSError as error:
        return bool(application.uid) and error.errno == errno.ENODATA
    closed = os.stat(application.home).st_gid == HTTPD_GID
    return not closed or found != _acl(application.uid) if application.uid else closed


def guard_home(application: Application) -> None:
    """With a user of its own, only that one, nginx and Apache get to its releases."""
    if application.uid:
        os.chown(application.home, -1, HTTPD_GID)
        os.setxattr(application.home, _ACL, _acl(application.uid))
    else:
        os.chmod(application.home, 0o755)
        os.removexattr(application.home, _ACL)
        os.chown(application.home, -1, 0)


def _acl(uid: int) -> bytes:
    """user::rwx, user:UID:r-x, group::r-x, mask::r-x and other::---, as the kernel stores them."""
    rules = ((1, 7, _NOBODY), (2, 5, uid), (4, 5, _NOBODY), (16, 5, _NOBODY), (32, 0, _NOBODY))
    return struct.pack("<I", 2) + b"".join(struct.pack("<HHI", *rule) for rule in rules)


def _file(application: Application) -> Path:
    return Path(application.home, "user.json")


def recorded(application: Application) -> dict[str, Any]:
    """Return the ``user`` with whom it serves, its number if that is its ``own``, and its ``pool``."""
    with suppress(FileNotFoundError, NotADirectoryError):
        return dict(json.loads(_file(application).read_bytes()))
    # Up to 0.5.0 there was no record.
    return {"user": WEB_USER, "own": 0, "pool": application.usual_pool}
