# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What renew_secrets chooses, and that all who use a renewed password agree on it."""

from __future__ import annotations

import json
from typing import Any

from ansible_collections.lvs.ha_web.plugins.module_utils._galera.renewals import Record
from ansible_collections.lvs.ha_web.plugins.plugin_utils._application import role as application
from ansible_collections.lvs.ha_web.plugins.plugin_utils._backup import role as backup
from ansible_collections.lvs.ha_web.plugins.plugin_utils._mariadb import audit
from ansible_collections.lvs.ha_web.plugins.plugin_utils._mariadb import role as mariadb
from ansible_collections.lvs.ha_web.plugins.plugin_utils._mariadb.accounts import derived_password, password_hash
from ansible_collections.lvs.ha_web.plugins.plugin_utils._php import role as php
from ansible_collections.lvs.ha_web.plugins.plugin_utils._scheduler import role as scheduler
from ansible_collections.lvs.ha_web.plugins.plugin_utils._topology.build import build
from unit.support.role_variables import role
from unit.support.topology_inventories import short

KEPT = {"secret": "of the cluster"}
DECLARED: dict[str, Any] = {
    "ha_web_database_vip": "192.0.2.110",
    "ha_web_applications": [
        {
            "name": name,
            "source": "a.zip",
            "server_names": [f"{name}.example.org"],
            "files": {"db": "${DB_PASSWORD}"},
            **more,
        }
        for name, more in {
            "shop": {"database": True, "log_out": "true", "user": False},
            "api": {"database": "shop", "user": False},
            "wiki": {"database": True, "user": "wiki", "uid": 2001},
        }.items()
    ],
    "ha_web_database_users": [{"name": "ed", "password": "hunter2", "databases": "shop"}],
    "ha_web_backup": {"repository": "/backups", "password": "of the test's repository"},
    "php_sessions": {"store": "database"},
}


def configure(module: Any, kept: dict[str, str], **answers: Any) -> dict[str, Any]:
    topology = build(short(groups={"database": ["web1"]}, **DECLARED)).as_dict()
    name = module.__name__.split(".")[-2].lstrip("_")
    return dict(module.configure(role(name, **DECLARED, ha_web_topology=topology, __mariadb_secrets=kept), **answers))


def planned(*names: str, kept: dict[str, str] = KEPT) -> dict[str, Any]:
    return configure(application, kept, renews=names, php=configure(php, kept))


def begun(plan: dict[str, Any]) -> dict[str, str]:
    return {**KEPT, "renewals": Record("", 1, json.loads(plan["passwords"])["salts"], plan["users"]).text}


def hashes(kept: dict[str, str]) -> dict[str, str]:
    return {one["name"]: one["hash"] for one in json.loads(configure(mariadb, kept)["users"])}


def test_passwords_of_earlier_releases_stay_until_they_are_renewed() -> None:
    assert derived_password(KEPT, "shop") == "577fb212a12a4ff244ab44357ac90f0b"


def test_members_and_all_clients_get_the_same_new_passwords() -> None:
    plan = planned()
    kept, before = begun(plan), hashes(KEPT)
    files = json.loads(configure(application, kept)["chosen"])
    told = {
        **{name: files[name]["files"]["db"] for name in ("shop", "wiki")},
        "ha_web_sessions": configure(php, kept)["session_scripts"][0]["password"],
        "ha_web_scheduler": json.loads(configure(scheduler, kept)["settings"])["database"]["password"],
        "ha_web_backup": json.loads(configure(backup, kept)["settings"])["login"]["password"],
    }
    changed = {name: one for name, one in hashes(kept).items() if one != before[name]}
    assert changed == json.loads(plan["passwords"])["hashes"] == {x: password_hash(one) for x, one in told.items()}
    assert "  - The same for these of ha_web_database_users: ed." in plan["left"]


def test_one_application_takes_along_those_that_share_its_database_and_no_others_sessions() -> None:
    plan = planned("shop")
    assert (plan["users"], plan["written"]) == (["shop", "ha_web_sessions"], ["shop", "api"])
    assert (plan["logging_out"], [one["user"] for one in plan["sessions"]]) == (["shop"], ["www-data"])
    assert plan["left"][0].startswith("  - api: PHP runs as the same user")
    scripts = zip(*(configure(php, kept)["session_scripts"] for kept in (KEPT, begun(plan))), strict=True)
    assert [old["group"] for old, new in scripts if old["key"] != new["key"]] == ["www-data"]


def test_unfinished_renewal_is_audited_and_gives_the_scheduler_no_third_password() -> None:
    kept = begun(planned())
    state = {"serving": True, "votes": 1, "unreplicated": [], "secrets": kept}
    assert [one["remedy"] for one in audit.problems(state, 1, [])] == ["Run renew_secrets.yml."]
    again = json.loads(planned(kept=kept)["passwords"])["hashes"]
    assert [name for name, one in again.items() if one == hashes(kept)[name]] == ["ha_web_scheduler"]
