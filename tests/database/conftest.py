# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Two Galera members and a web server's backups, inside the system that ``make database-test`` enters."""

from __future__ import annotations

import json
import shutil
from pathlib import Path

import pytest
from ansible_collections.lvs.ha_web.plugins.module_utils._backup import repository
from ansible_collections.lvs.ha_web.plugins.module_utils._backup.model import Settings
from ansible_collections.lvs.ha_web.plugins.module_utils._backup.restic import opened
from lab import galera
from unit.support.restic_key import make_cheap

_DEFINED = """
SELECT table_name, view_definition, definer, security_type, check_option, algorithm, collation_connection
  FROM information_schema.views WHERE table_schema = DATABASE() ORDER BY BINARY table_name;
SELECT trigger_name, event_object_table, action_order, action_statement, definer, sql_mode, collation_connection
  FROM information_schema.triggers WHERE trigger_schema = DATABASE() ORDER BY 1;
SELECT name, type, HEX(body), HEX(param_list), HEX(returns), definer, security_type, sql_mode, comment,
  collation_connection FROM mysql.proc WHERE db = DATABASE() ORDER BY 1, 2;
SELECT name, HEX(body), definer, interval_value, starts, time_zone, sql_mode FROM mysql.event WHERE db = DATABASE();
"""


class Site:
    def __init__(self, members: galera.Members, folder: Path, empty: str) -> None:
        self.members, self.sql, self.folder = members, members.sql, folder
        self.settings = members.backup_settings()
        shutil.copytree(empty, self.settings["repository"])

    def write(self, statements: str, member: int = 1) -> str:
        """As the application."""
        return self.sql(f"USE shop;\n{statements}", member, galera.APPLICATION)

    def everywhere(self, statements: str) -> str:
        [same] = {self.sql(f"USE shop; {statements}", one) for one in self.members.numbers}
        return same

    def content(self, database: str = "shop", member: int = 1) -> list[str]:
        """All that it has, as the server shows it. Each member has its own next AUTO_INCREMENT."""
        own = f"WHERE table_schema = '{database}'"
        columns = "GROUP_CONCAT('IFNULL(MD5(`', REPLACE(column_name, '`', '``'), '`), 0)' ORDER BY ordinal_position)"
        listed = self.sql(
            f"""SELECT HEX(CONCAT('SHOW CREATE TABLE ', name, '; SELECT ', cells, ' AS cells FROM ', name,
                  IF(table_type = 'BASE TABLE', '', ' FOR SYSTEM_TIME ALL'), ' ORDER BY 1;'))
                FROM (SELECT table_name, table_type, CONCAT('`', REPLACE(table_name, '`', '``'), '`') AS name
                  FROM information_schema.tables {own} AND table_type NOT IN ('VIEW', 'SEQUENCE')) t
                JOIN (SELECT table_name, CONCAT('CONCAT(', {columns}, ')') AS cells
                  FROM information_schema.columns {own} GROUP BY 1) c USING (table_name) ORDER BY BINARY name""",
            member,
        )
        shown = self.sql(f"USE {database}; {bytes.fromhex(listed).decode()} {_DEFINED}", member)
        return [" ".join(x for x in line.split(" ") if "AUTO_INCREMENT=" not in x) for line in shown.split("\n")]

    def load(self, dump: str | bytes, first: str = "", database: str = "shop", **more) -> str:
        path = self.folder / "dump"
        path.write_bytes(dump.encode() if isinstance(dump, str) else dump)
        options = {"path": str(path), "database": database, **({"first": first} if first else {}), **more}
        return "\n".join(galera.module("galera_import", **options)["report"])

    def backups(self, operation: str, **given):
        return galera.module("backup", operation=operation, settings=json.dumps(self.settings), **given)

    def back_up(self) -> str:
        return self.backups("backup")["report"]

    def prove(self) -> str:
        return self.backups("prove")["report"]

    def restore(self, database: str = "shop", into: str = "", first: str = "") -> str:
        """The steps of the playbook."""
        request = {"database": database, "into": into, "overwrite": True}
        [item] = self.backups("plan", request=request)["plan"]["databases"]
        self.backups("dump", item=item, file=str(self.folder / "fetched"))
        first = first or ("drop" if item["overwrite"] else "create")
        return self.load((self.folder / "fetched").read_bytes(), first, item["target"])


@pytest.fixture(scope="session")
def cluster():
    with galera.members() as members:
        settings = Settings(**members.backup_settings())
        with opened(settings) as restic:
            repository.connect(restic, may_create=True)
        make_cheap(Path(settings.repository), settings.password)
        yield members, settings.repository


@pytest.fixture
def site(cluster, tmp_path):
    """Whatever a test has done, no member has left, and nothing of an import stays."""
    members, empty = cluster
    members.empty()
    yield Site(members, tmp_path, empty)
    assert all(map(members.synced, members.numbers))
    assert not members.sql("SHOW DATABASES LIKE '%staging%'; SELECT user FROM mysql.user WHERE user LIKE '%staging%'")
    assert members.sql("SELECT @@GLOBAL.max_allowed_packet >> 20") == "64"


@pytest.fixture
def small_transactions(site):
    """Galera's own limit is 2 GB."""
    site.sql("SET GLOBAL wsrep_max_ws_size = 12000000")
    yield
    site.sql("SET GLOBAL wsrep_max_ws_size = 2147483647")
