# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Creates a dump's routines, views, triggers and events, each with a definer who can run it here."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from .dump import Definition
from .layout import IMPORT_USER, STAGING
from .loader import Loader
from .sql import GaleraError, Server, account, identifier, literal, pattern

Account = tuple[str, str]
_DEFAULTS = {
    **dict.fromkeys(("sql_mode", "time_zone"), "DEFAULT"),
    **dict.fromkeys(("character_set_client", "character_set_connection"), "utf8mb4"),
}
_PLACE = re.compile(r"ERROR \d+ \(\w+\) at line (\d+): ")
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
            allowed += [(row[0], row[1]) for row in server.query("SELECT user, host FROM mysql.global_priv")]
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
    pending = sorted(definitions, key=lambda one: one.kind == "VIEW")
    # A view may select from another that comes later.
    while True:
        failed = list(_failures(loader, database, pending, definers))
        if len(failed) in (0, len(pending)):
            return _waiting(database, failed)
        pending = [one for one, _error in failed]


def _failures(
    loader: Loader, database: str, definitions: Sequence[Definition], definers: Definers | None
) -> Iterator[tuple[Definition, GaleraError]]:
    """Create them, and yield the views that fail. Each is one line to the client."""
    while definitions:
        lines = [_line(one, database, definers.choose(one.definer) if definers else "") for one in definitions]
        try:
            loader.run(database, lines)
            return
        except GaleraError as error:
            if not (place := _PLACE.match(str(error))):
                raise
            one, *definitions = definitions[int(place[1]) - 1 :]
            if one.kind != "VIEW":
                raise _refused(one, error) from None
            yield one, error


def _line(one: Definition, database: str, definer: str) -> bytes:
    """EXECUTE takes a single statement, whatever its text holds."""
    values = _DEFAULTS | {name: literal(value) for name, value in one.settings.items()}
    settings = "".join(f", {name} = {value}" for name, value in values.items())
    return f"SET @one = x'{one.statement(database, definer).hex()}'{settings}; EXECUTE IMMEDIATE @one;\n".encode()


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
    return _PLACE.sub("", str(error))
