# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""People on a WordPress whose uploads and sessions are on replicated storage, and what they were promised."""

from __future__ import annotations

import json
import uuid
from bisect import bisect
from collections import Counter
from collections.abc import Collection, Sequence
from typing import NamedTuple

from ..cluster import Cluster
from ..in_nodes.people import PATIENCE_S
from ..node_program import NodeProgram
from ..report import LabError, wait_for
from ..settings import IN_NODES
from .database import Database

PROGRAM = IN_NODES / "people.py"
UPLOADS = "blog-wp-content-uploads"
_LOGGED_OUT = ("RefusedError: 401", "RefusedError: 403")


class Habits(NamedTuple):
    """The site's name, the status of new posts, by kind the seconds between two requests, and the editor's patience."""

    site: str
    status: str
    seconds: dict[str, int]
    patience_s: int = PATIENCE_S


# Sessions and locks need count.php in the site. More of WordPress would starve a member that joins.
_OF_TESTS = Habits(
    "blog.example.test", "private", {"download": 2, "session": 2, "flock": 2, "page": 12, "post": 20, "upload": 20}
)
# Beside monitor, cron and a crowd, they leave the nodes' one processor some time to heal a host. While that is full,
# an upload through the overlay can take over a minute: the editor waits for as long as the rented hosts' PHP does.
LEISURELY = _OF_TESTS._replace(seconds=_OF_TESTS.seconds | {"session": 4, "flock": 4, "upload": 30}, patience_s=180)


class Request(NamedTuple):
    """It was confirmed unless it has an ``error``."""

    kind: str
    at: float
    end: float
    result: str
    error: str


def address(cluster: Cluster) -> str:
    """Return where people.py finds the site. The lab's rented hosts have HTTPS."""
    return f"https://{cluster.entrance}" if cluster.topology["overlay"]["network"] else cluster.vip


def install(cluster: Cluster) -> str:
    """Make the site; return path and digest of an upload."""
    return cluster.python(cluster.client, PROGRAM, "install", address(cluster)).strip()


def first_upload(cluster: Cluster, site: str) -> str:
    """Return the same of a site that is installed."""
    return cluster.python(cluster.client, PROGRAM, "first", address(cluster), site).strip()


class People:
    """They use the site from the client for as long as the ``with`` block lasts."""

    def __init__(self, cluster: Cluster, upload: str, habits: Habits = _OF_TESTS) -> None:
        self.cluster = cluster
        self.kinds = list(habits.seconds)
        # Those that nobody has to wait long for.
        self.quick = [kind for kind, seconds in habits.seconds.items() if seconds <= 4]
        self.requests: list[Request] = []
        # Earlier requests belong to the result of a fault.
        self.judged_until = 0.0
        self._under_way: set[float] = set()
        self._name = uuid.uuid4().hex[:12]
        arguments = ("use", address(cluster), upload, self._name, json.dumps(habits))
        self._program = NodeProgram(cluster, cluster.client, PROGRAM, arguments, self._take)

    def _take(self, line: str) -> None:
        fields = json.loads(line)
        if "end" in fields:
            self.requests.append(Request(**fields))
            self._under_way.discard(fields["at"])
        else:
            self._under_way.add(fields["at"])

    def __enter__(self) -> People:
        self.wait_until_served(0)
        return self

    def __exit__(self, error: object, *_more: object) -> None:
        try:
            if not error:
                self.wait_until_served(self.judged_until)
        finally:
            self._program.end(90)

    def wait_until_served(self, since: float, seconds: float = 90, kinds: Collection[str] = ()) -> None:
        """Wait until a request of each kind, or of each of these, that was sent since then has succeeded."""
        wanted = set(kinds or self.kinds)

        def served() -> bool:
            self._program.check()
            return {one.kind for one in list(self.requests) if one.at >= since and not one.error} >= wanted

        try:
            wait_for("a request of each kind", served, seconds)
        except LabError as error:
            raise LabError("\n".join([str(error), *map(str, self.requests[-12:])])) from error

    def wait_until_ended(self, before: float) -> None:
        """Wait until each request that was sent before then has succeeded or failed."""
        wait_for("the end of earlier requests", lambda: min(self._under_way.copy(), default=before) >= before, 90)

    def failed(self, since: float = 0) -> list[Request]:
        return [one for one in list(self.requests) if one.error and one.at >= since]

    def interruptions(self) -> list[float]:
        """Return when the session may have begun anew: a failed request can empty its file, or replace its cookie."""
        return sorted(moment for one in self.failed() if one.kind == "session" for moment in (one.at, one.end))

    def confirmed(self, kind: str) -> list[str]:
        return [one.result for one in list(self.requests) if one.kind == kind and not one.error]

    def losses(self, copies: dict[str, dict[str, str]], emptied: Sequence[float]) -> list[str]:
        """Return what was confirmed and is gone.

        Args:
            copies: by host, the digests of its uploads by their paths.
            emptied: the times from which the session counts anew.
        """
        posts, database = set(self.confirmed("post")), Database(self.cluster)
        ask = f"SET wsrep_sync_wait = 1; SELECT post_title FROM blog.wp_posts WHERE post_title LIKE '{self._name}-%'"
        found = [
            f"{member} lacks the post {title}"
            for member in database.members
            for title in posts - {row[0] for row in database.sql(member, ask)}
        ]
        for path, digest in map(str.split, self.confirmed("upload")):
            name = path.partition("/uploads/")[2]
            found += [f"{host} lacks the upload {name}" for host, own in copies.items() if own.get(name) != digest]
        # A lost update, or a lost session, gives a number out again.
        numbers = Counter(
            (one.kind, one.result, bisect(emptied, one.end) if one.kind == "session" else 0)
            for one in self.requests
            if one.kind in ("session", "flock") and not one.error
        )
        found += [f"{kind} counted {number} twice" for (kind, number, _life), times in numbers.items() if times > 1]
        # Apache's 403 for a share that a cut-off host has lost is a failed request, and logs nobody out.
        refused = [one for one in self.failed() if one.error.startswith(_LOGGED_OUT) and "Forbidden" not in one.error]
        return found + [f"logged out: {one}" for one in refused]
