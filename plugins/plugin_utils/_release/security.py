# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""No release goes back to an earlier WordPress in silence. An empty version is one that is not known."""

from __future__ import annotations

import tarfile

from ...module_utils._application import wordpress
from ...module_utils._application.changes import Changes, holder
from ...module_utils._application.model import Application, ReleaseError
from ...module_utils._application.wordpress import numbers
from .source import Packed

_LONGEST = 1 << 20


def version_of(application: Application, packed: Packed) -> str:
    if not packed.archive:
        return ""
    with tarfile.open(packed.archive) as members:
        names = set(members.getnames())
        for name in (one for one in wordpress.version_files(application) if one in names):
            if content := members.extractfile(name):
                return wordpress.version_in(content.read(_LONGEST).decode(errors="replace"))
    return ""


def is_among(application: Application, made: Changes) -> bool:
    """Tell whether these changes decide the version."""
    return bool(holder(wordpress.version_files(application)[0], made.paths))


def outdated(serving: str, shipped: str) -> list[str]:
    """Return the item of WordPress if the source has caught up with it."""
    return [wordpress.ITEM] if serving and numbers(shipped) >= numbers(serving) else []


def refuse_going_back(serving: str, shipped: str, policy: str) -> None:
    """To go back to another branch is no oversight, and that may have the same fixes."""
    on_the_branch = _is_earlier(shipped, serving) and numbers(shipped)[:2] == numbers(serving)[:2]
    if on_the_branch and policy in ("keep", "prefer_dashboard"):
        raise ReleaseError(
            f"the source has WordPress {shipped}, which lacks the security fixes of the live {serving}. Update it in "
            "the source. To go back even so, add -e dashboard_changes=prefer_source."
        )


def going_back(application: Application, serving: str, coming: str, wanted: str) -> list[str]:
    """Return words for the operator."""
    if not _is_earlier(coming, serving):
        return []
    when = " after a day, unless you set security_releases: false" if wanted == "former" else ""
    then = f" Its newest minor release follows by itself{when}." if application.security_releases else ""
    return [f"WORDPRESS GOES BACK from {serving} to {coming}, which may have known security holes.{then}"]


def _is_earlier(one: str, other: str) -> bool:
    return bool(one) and numbers(one) < numbers(other)
