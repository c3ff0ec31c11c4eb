# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Passwords are renewed while clients log in, and whoever has the former one is shut out."""

from __future__ import annotations

import json
import subprocess
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from types import SimpleNamespace

import pytest
from ansible_collections.lvs.ha_web.plugins.module_utils._galera import accounts, layout, renewals, state
from ansible_collections.lvs.ha_web.plugins.plugin_utils._mariadb.accounts import password_hash
from ha_web.scheduler import settings
from ha_web.scheduler.store import Store, StoreError
from lab import galera
from lab.report import wait_for

CLIENTS = {
    "mysqli": ["php", "-r", 'new mysqli("192.0.2.1", "blog", $argv[1]);'],
    "PDO": ["php", "-r", 'new PDO("mysql:host=192.0.2.1", "blog", $argv[1]);'],
    "PyMySQL": [
        "/usr/bin/python3",
        "-c",
        "import pymysql as m, sys; m.connect(host='192.0.2.1', user='blog', password=sys.argv[1])",
    ],
    "mariadb": ["sh", "-c", 'mariadb --no-defaults --host=192.0.2.1 --user=blog --password="$0" --execute="DO 1"'],
}


def converge(site, password, **more):
    users = [{"name": "blog", "hosts": ["%"], "hash": password_hash(password), "grants": {}, **more}]
    changes = accounts.changes(accounts.read(), [], users, revoke=True)
    site.sql(";".join(one.statements for one in changes))
    return [one.words for one in changes]


@pytest.fixture(autouse=True)
def _user(site):
    Path(layout.SECRETS["secret"]).write_text("of the cluster")
    converge(site, "old")
    yield
    site.sql(f"DROP USER blog; DROP DATABASE {layout.OWN_DATABASE}")
    Path(layout.RENEWALS).unlink(missing_ok=True)


def take(step, password, **more):
    given = {"hashes": {"blog": password_hash(password)}, "salts": {"blog": f"salt of {password}"}}
    galera.module("galera_renewal", step=step, passwords=json.dumps(given), **more)


def accepted(clients=CLIENTS):
    """All clients agree."""
    found = {
        name: " ".join(
            one
            for one in ("old", "new", "newer")
            if not subprocess.run([*CLIENTS[name], one], capture_output=True, check=False).returncode
        )
        for name in clients
    }
    assert len(set(found.values())) == 1, str(found)
    return found["PDO"]


def connect(site, password):
    command = ["mariadb", "--no-defaults", "--host=192.0.2.1", "--user=blog", f"--password={password}"]
    options = ["--skip-reconnect", "--skip-column-names", "--unbuffered"]
    client = subprocess.Popen([*command, *options], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
    print("SELECT 1;", file=client.stdin, flush=True)
    assert client.stdout.readline() == "1\n"
    return client


def test_former_passwords_work_until_they_are_shut_out(site):
    take("begin", "new", check=True)
    assert accepted() == "old"
    take("begin", "new")
    assert (accepted(), converge(site, "new", renewing=True)) == ("old new", [])
    take("begin", "newer")
    assert (accepted(["PDO", "mysqli", "mariadb"]), renewals.read().unfinished) == ("old new newer", ["blog"])
    intruder = connect(site, "old")
    take("shut_out", "newer")
    take("end", "newer")
    assert intruder.communicate("SELECT 2;")[0] == ""
    assert (accepted(), renewals.read().unfinished, converge(site, "newer")) == ("newer", [], [])
    assert password_hash("old") not in site.everywhere("SHOW CREATE USER blog")


def test_request_that_is_under_way_may_end_and_later_ones_are_left_alone(site):
    take("begin", "new")
    request = connect(site, "old")
    with ThreadPoolExecutor() as beside:
        shutting = beside.submit(take, "shut_out", "new", grace=300)
        wait_for("the refusal", lambda: accepted(["PDO"]) == "new", 60)
        later = connect(site, "new")
        assert request.communicate("SELECT 2;")[0] == "2\n"
        shutting.result()
    assert later.communicate("SELECT 3;")[0] == "3\n"


def test_task_that_outlasts_a_renewal_takes_the_new_password(site, monkeypatch):
    site.sql("GRANT ALL ON shop.* TO blog")
    login = {"host": "192.0.2.1", "user": "blog", "database": "shop"}
    store = Store("web1", {**login, "password": "old"})
    assert store.rows() == {}
    monkeypatch.setattr(settings, "load", lambda: SimpleNamespace(database={**login, "password": "new"}))
    take("shut_out", "new")
    for _refusal in ("ended", "denied"):
        with pytest.raises(StoreError):
            store.rows()
    assert store.rows() == {}


def test_second_password_outside_a_renewal_is_taken_away(site):
    take("begin", "new")
    assert (converge(site, "new"), accepted()) == (["change the password of blog@%"], "new")


def test_password_that_was_changed_meanwhile_is_set_back(site):
    take("begin", "new")
    take("shut_out", "new")
    site.sql("SET PASSWORD FOR blog = PASSWORD('old')")
    with pytest.raises(galera.RefusedError, match="has changed the password of blog@%"):
        take("end", "new")
    assert (accepted(), renewals.read().unfinished) == ("new", ["blog"])


def test_member_that_was_away_has_the_newest_salts_and_none_of_another_cluster(site):
    assert state.secrets()["renewals"] == ""
    take("begin", "new")
    copy = Path(layout.RENEWALS).read_text()
    take("begin", "newer")
    Path(layout.RENEWALS).write_text(copy)
    assert json.loads(state.secrets()["renewals"])["salts"] == {"blog": "salt of newer"}
    site.sql(f"DROP TABLE {layout.OWN_DATABASE}.renewals")
    assert state.secrets()["renewals"] == copy
    Path(layout.SECRETS["secret"]).write_text("of another")
    assert state.secrets()["renewals"] == ""
