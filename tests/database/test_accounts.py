# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""A web server that leaves takes no trigger out of service."""

from __future__ import annotations

from ansible_collections.lvs.ha_web.plugins.module_utils._galera import accounts


def converge(site, *hosts):
    users = [{"name": "blog", "hosts": hosts, "hash": "*" + "A" * 40, "grants": {"shop": ["ALL PRIVILEGES"]}}]
    changes = accounts.changes(accounts.read(), [], users, revoke=True)
    site.sql(";".join(one.statements for one in changes))
    return [one.words for one in changes]


def test_definer_is_locked_and_dropped_when_it_defines_nothing(site):
    converge(site, "192.0.2.21", "192.0.2.22")
    site.sql("""USE shop; CREATE TABLE t (id INT PRIMARY KEY);
        CREATE DEFINER = blog@'192.0.2.21' TRIGGER twice BEFORE INSERT ON t FOR EACH ROW SET NEW.id = 2 * NEW.id""")
    assert converge(site) == [
        "lock the user blog@192.0.2.21, which stays as a definer",
        "drop the user blog@192.0.2.22",
    ]
    assert converge(site) == []
    assert site.write("INSERT INTO t VALUES (2); SELECT id FROM t", 2) == "4"
    assert converge(site, "192.0.2.21") == ["unlock the user blog@192.0.2.21"]
    site.write("DROP TRIGGER twice")
    assert converge(site) == ["drop the user blog@192.0.2.21"]
