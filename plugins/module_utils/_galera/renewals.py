# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Passwords that were renewed. Each is derived from the members' secret and a salt of its own.

The salts are in the database, so that a member that was away has none that is outdated once it serves. Each member
keeps a copy for the time when none serves. Without the secret they are worthless.
"""

from __future__ import annotations

import hashlib
import json
import time
from collections.abc import Collection, Mapping
from contextlib import suppress
from pathlib import Path
from typing import NamedTuple

from .._atomic_write import replace
from . import accounts, layout
from .sql import GaleraError, account, literal, query

_TABLE = f"{layout.OWN_DATABASE}.renewals"
_CREATE = f"CREATE TABLE IF NOT EXISTS {_TABLE} (secret CHAR(64) PRIMARY KEY, record TEXT NOT NULL) ENGINE=InnoDB"
# A read of InnoDB then waits for all that the other members have done.
_CATCH_UP = f"SET wsrep_sync_wait = 1; SELECT COUNT(*) FROM {accounts.RECORD}"


class Record(NamedTuple):
    """The highest serial is right. The users that are ``unfinished`` may still have their former passwords too."""

    secret: str = ""
    serial: int = 0
    salts: Mapping[str, str] = {}
    unfinished: Collection[str] = ()

    @classmethod
    def parse(cls, text: str) -> Record:
        return cls(**json.loads(text or "{}"))

    @property
    def text(self) -> str:
        """Empty if nothing was ever renewed."""
        return json.dumps(self._asdict(), sort_keys=True) if self.serial else ""


def read() -> Record:
    """That of another secret is left from an earlier cluster."""
    own, texts = hashlib.sha256(Path(layout.SECRETS["secret"]).read_bytes()).hexdigest(), []
    with suppress(FileNotFoundError):
        texts.append(Path(layout.RENEWALS).read_text(encoding="utf-8"))
    with suppress(GaleraError):
        texts += [row[0] for row in query(f"SELECT record FROM {_TABLE}", 20)]
    found = (one for one in map(Record.parse, texts) if one.secret == own)
    return max(found, key=lambda one: one.serial, default=Record(own))


def begin(hashes: Mapping[str, str], salts: Mapping[str, str]) -> None:
    """Accept the new passwords beside those in use, and only then make them the ones that clients get."""
    _set_passwords(hashes, keep=True)
    record = read()
    _store(record, record._replace(salts={**record.salts, **salts}, unfinished=sorted({*record.unfinished, *hashes})))


def shut_out(hashes: Mapping[str, str], grace: float) -> None:
    """Refuse the former passwords, and end this member's connections that may have used one.

    Requests get ``grace`` seconds to end by themselves. The scheduler never would, and connects again.
    """
    _set_passwords(hashes, keep=False)
    end = time.monotonic() + grace
    before = left = _connections(hashes)
    while set(left.values()) - {layout.SCHEDULER_DATABASE} and time.monotonic() < end:
        time.sleep(0.5)
        left = {number: user for number, user in _connections(hashes).items() if number in before}
    for number in left:
        try:
            query(f"KILL CONNECTION {number}")
        except GaleraError:
            if number in _connections(hashes):
                raise


def end(hashes: Mapping[str, str]) -> None:
    """A connection can give its user another password until it is ended."""
    if changed := _set_passwords(hashes, keep=False):
        raise GaleraError(
            f"Somebody has changed the password of {', '.join(changed)} during the renewal, and may be connected "
            "by it. It was set back. Run this again."
        )
    record = read()
    _store(record, record._replace(unfinished=[one for one in record.unfinished if one not in hashes]))


def _set_passwords(hashes: Mapping[str, str], keep: bool) -> list[str]:
    """Of all our accounts with these names, also those that the inventory no longer declares; return the changed."""
    query(_CATCH_UP)
    present, statements = accounts.read(), {}
    for one in sorted(one for one in present.hashes.keys() & (present.ours or set()) if one[0] in hashes):
        has = present.hashes[one].split()
        wanted = list(dict.fromkeys([*(has if keep else ()), hashes[one[0]]]))
        if wanted != has:
            ways = " OR ".join(f"mysql_native_password USING '{found}'" for found in wanted)
            statements["@".join(one)] = f"ALTER USER {account(*one)} IDENTIFIED VIA {ways}"
    if statements:
        query(";\n".join(statements.values()))
    return list(statements)


def _store(before: Record, record: Record) -> None:
    if record != before:
        record = record._replace(serial=record.serial + 1)
        query(f"{_CREATE}; REPLACE INTO {_TABLE} VALUES ({literal(record.secret)}, {literal(record.text)})")
    replace(layout.RENEWALS, record.text, 0o600)


def _connections(users: Collection[str]) -> dict[int, str]:
    rows = query("SELECT id, user FROM information_schema.processlist")
    return {int(number): user for number, user in rows if user in users}
