# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Converts each table that is created on the writer with another engine than InnoDB. Until then it takes no rows."""

from __future__ import annotations

from concurrent.futures import Future, ThreadPoolExecutor

from ansible_collections.lvs.ha_web.plugins.module_utils._galera.engines import Unreplicated, is_guarded, unreplicated
from ansible_collections.lvs.ha_web.plugins.module_utils._galera.sql import GaleraError, Server

_ATTEMPTS = 3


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
        self._former = None if first else self._former
        for _attempt in range(_ATTEMPTS):
            try:
                self._convert_new()
                return
            except (GaleraError, OSError) as error:
                print(f"<4>A table is not InnoDB, and takes no rows: {error}.", flush=True)

    def _convert_new(self) -> None:
        present = unreplicated(self._server)
        guarded = is_guarded(self._server)
        self._former = {one for one in present if self._former is None or one in self._former or not guarded}
        for table in (one for one in present if one not in self._former):
            table.convert_new()
            print(f"<5>Converted {table} to InnoDB.", flush=True)
