# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Creates a dump's routines, views, triggers and events, each with a definer who can run it here."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import dataclass

from .dump import Definition
from .layout import IMPORT_USER, STAGING
from .loader import Loader
from .sql import GaleraError, Server, account, identifier, literal, pattern

Account = tuple[str, str]
# No such database, table or function, or a view of such.
_MISSING = re.compile(r"ERROR (?:1049|1146|1305|1356) \(\w+\)(?: at line \d+)?: [^']*?(?:'|FUNCTION )([^.' ]+)")


@dataclass(frozen=True)
class Definers:
    """``owners`` have all privileges on the database; ``allowed`` may go on as definers."""

    server: Server
    database: str
    owners: list[Account]
    allowed: list[Account]

    @classmethod
    def read(cls, server: Server, database: str, source: str | None) -> Definers:
        """``source`` is the database of a backup. Any other dump gets no more rights than an owner has."""
        owns = " AND ".join(f"{one}_priv = 'Y'" for one in ("Insert", "Drop", "Create_view", "Trigger", "Execute"))
        users = server.query(
            f"SELECT user, host, {owns} FROM mysql.db WHERE {literal(database)} LIKE db AND host <> ''"
            f" AND user NOT LIKE '{STAGING}%' ORDER BY user LIKE '{IMPORT_USER}%', user <> {literal(database)}, 1, 2"
        )
        owners = [(user, host) for user, host, owner in users if owner == "1"]
        allowed = owners if source is None else [(user, host) for user, host, _owner in users]
        if source == database:
            allowed += [(user, host) for user, host in server.query("SELECT user, host FROM mysql.global_priv")]
        return cls(server, database, owners, allowed)

    def choose(self, former: Account | None) -> str:
        """On new web servers a user has other addresses. Without an owner, a locked user stands in."""
        same_user = [one for one in self.allowed if former and one[0] == former[0]]
        for user, host in [former] if former and former in same_user else same_user + self.owners:
            return account(user, host) if host else identifier(user)
        self.owners.append((f"{IMPORT_USER}_{self.database}", "localhost"))
        locked = account(*self.owners[0])
        self.server.query(
            f"CREATE USER IF NOT EXISTS {locked} ACCOUNT LOCK;"
            f" GRANT ALL PRIVILEGES ON {identifier(pattern(self.database))}.* TO {locked}"
        )
        return locked


def create(
    loader: Loader, database: str, definitions: Sequence[Definition], definers: Definers | None
) -> dict[str, str]:
    """Without ``definers`` it is a trial. Return the views that wait for another database, each with the reason."""
    views = [one for one in definitions if one.kind == "VIEW"]

    def run(one: Definition) -> None:
        loader.run(database, [_script(one, database, definers.choose(one.definer) if definers else "")])

    for one in (one for one in definitions if one.kind != "VIEW"):
        try:
            run(one)
        except GaleraError as error:
            raise _refused(one, error) from None
    # One may select from another that comes later.
    while True:
        failed = []
        for one in views:
            try:
                run(one)
            except GaleraError as error:
                failed.append((one, error))
        if len(failed) in (0, len(views)):
            return _waiting(database, failed)
        views = [one for one, _error in failed]


def _script(one: Definition, database: str, definer: str) -> bytes:
    """EXECUTE takes a single statement, whatever its text holds."""
    settings = "".join(f", {name} = {literal(value)}" for name, value in one.settings.items())
    return f"SET @one = x'{one.statement(database, definer).hex()}'{settings}; EXECUTE IMMEDIATE @one;".encode()


def _waiting(database: str, failed: Sequence[tuple[Definition, GaleraError]]) -> dict[str, str]:
    names = [f"'{database}.{one.name}'" for one, _error in failed]
    for one, error in failed:
        missing = _MISSING.search(str(error))
        if not missing or (missing[1] == database and not any(name in str(error) for name in names)):
            raise _refused(one, error)
    return {one.name: _reason(error) for one, error in failed}


def _refused(one: Definition, error: GaleraError) -> GaleraError:
    return GaleraError(f"the {one.kind.lower()} {one.name} in line {one.line}: {_reason(error)}")


def _reason(error: GaleraError) -> str:
    return re.sub(r"^ERROR \d+ \(\w+\)(?: at line \d+)?: ", "", str(error))
