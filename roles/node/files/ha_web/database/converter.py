# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Converts each table that is created on the writer with another engine than InnoDB. Until then it takes no rows."""

from __future__ import annotations

import time
from concurrent.futures import Future, ThreadPoolExecutor

from ansible_collections.lvs.ha_web.plugins.module_utils._galera.engines import Unreplicated, is_guarded, unreplicated
from ansible_collections.lvs.ha_web.plugins.module_utils._galera.sql import GaleraError, Server

_ATTEMPTS, _PAUSE_S = 3, 0.5
_UNDER_WAY = (
    "SELECT 1 FROM information_schema.processlist"
    " WHERE id <> CONNECTION_ID() AND LEFT(info, 1000) RLIKE '(?s)(create|alter)[[:space:]].*table'"
)


class Converter:
    """A table that was there before this member became the writer is left to site: others may have rows of it."""

    def __init__(self, server: Server) -> None:
        self._server, self._beside = server, ThreadPoolExecutor(1)
        self._work: Future[None] | None = None
        # The count of DDL at the last look, if this member has been the writer since.
        self._seen: int | None = None
        self._former: set[Unreplicated] | None = None

    def follow(self, found: dict[str, str], writer: bool) -> None:
        """Return at once. ``found`` is the server's status."""
        changes = sum(int(found.get(f"Com_{one}_table", 0)) for one in ("create", "alter"))
        if not writer:
            self._seen = None
        elif changes != self._seen and (not self._work or self._work.done()):
            self._work, self._seen = self._beside.submit(self._look, self._seen is None), changes

    def _look(self, first: bool) -> None:
        """The server counts a statement when it begins, so the last look must come after its end."""
        self._former = None if first else self._former
        for _attempt in range(_ATTEMPTS):
            try:
                while self._server.query(_UNDER_WAY):
                    self._convert_new()
                    time.sleep(_PAUSE_S)
                self._convert_new()
                return
            except GaleraError as error:
                print(f"<4>Cannot look for tables that are not InnoDB: {error}.", flush=True)

    def _convert_new(self) -> None:
        present, guarded = unreplicated(self._server), is_guarded(self._server)
        self._former = {one for one in present if self._former is None or one in self._former or not guarded}
        # Each attempt is DDL, and would lead to the next.
        self._former |= {one for one in present if one not in self._former and not _converted(one)}


def _converted(table: Unreplicated) -> bool:
    for _attempt in range(_ATTEMPTS):
        try:
            table.convert_new()
        except (GaleraError, OSError) as error:
            print(f"<4>{table} is not InnoDB, and takes no rows: {error}.", flush=True)
        else:
            print(f"<5>Converted {table} to InnoDB.", flush=True)
            return True
    return False
