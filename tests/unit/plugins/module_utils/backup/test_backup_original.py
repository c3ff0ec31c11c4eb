# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""A site at another address, by restic itself."""

from __future__ import annotations

import json
import shutil
from pathlib import Path

import pytest
from ansible_collections.lvs.ha_web.plugins.module_utils import _copy
from ansible_collections.lvs.ha_web.plugins.module_utils._application import secret
from ansible_collections.lvs.ha_web.plugins.module_utils._application.model import Application
from ansible_collections.lvs.ha_web.plugins.module_utils._backup import jobs, original, repository, restore
from ansible_collections.lvs.ha_web.plugins.module_utils._backup.model import BackupError
from ansible_collections.lvs.ha_web.plugins.module_utils._backup.plan import Request, plan
from ansible_collections.lvs.ha_web.plugins.module_utils._backup.restic import opened

HERE, ELSEWHERE = "192.0.2.100", "192.0.2.200"
YOUNGER = "site-20260202-000000-0002"
SECRET = "of the original"


@pytest.fixture
def shop(server, monkeypatch):
    """It is backed up with its secret and ACME's keys."""
    monkeypatch.setattr(_copy, "MARK", str(server.root / "mark"))
    server.release("shop-0123abcd", secret=SECRET)
    (server.root / "acme").mkdir()
    (server.root / "acme/keys.json").write_text("{}")
    server.change(generated=[str(server.root / "acme")])
    server.back_up()
    return Application("shop", str(server.home), gate="", secrets=["APP_KEY"])


def new_host(server, vip):
    for folder in (server.home, server.root / "acme"):
        shutil.rmtree(folder)
    server.settings.path("site").unlink()
    server.change(vip=vip)


def restored(server, shop, **request):
    """As the playbook does it."""
    with opened(server.settings, locks=False) as restic:
        found = repository.catalogue(restic)
        made = plan(restic, found, Request(backup=found.backups[0].id, **request))
        if made.mark:
            Path(_copy.MARK).write_text(json.dumps(made.mark))
        restore.applications(restic, made, [shop])
    return "\n".join(made.words)


def inherited(server, shop):
    with opened(server.settings, locks=False) as restic:
        return "\n".join(original.inherit(restic, repository.catalogue(restic), {"shop": shop}))


def living(server):
    with opened(server.settings, locks=False) as restic:
        return original.living(restic, repository.catalogue(restic))


@pytest.mark.parametrize(
    ("vip", "said", "copy"),
    [(ELSEWHERE, "", True), (ELSEWHERE, "successor", False), (HERE, "", False), (HERE, "copy", True)],
)
def test_only_a_copy_goes_without_the_keys(server, shop, vip, said, copy):
    new_host(server, vip)
    assert ("THIS IS A COPY" in restored(server, shop, said=said), _copy.is_copy()) == (copy, copy)
    assert (server.home / "releases/shop-0123abcd").is_dir()
    files = (one for one in server.root.rglob("*") if one.is_file())
    assert any(SECRET.encode() in one.read_bytes() for one in files) != copy
    assert (server.root / "acme").exists() != copy
    assert bool(server.settings.read("site")) == (vip == HERE and not copy)


def test_cluster_with_a_new_address_is_no_copy_of_itself(server, shop):
    server.change(vip=ELSEWHERE)
    restored(server, shop, overwrite=True)
    assert (_copy.is_copy(), secret.read(shop.home)) == (False, SECRET)


def test_unmarked_copy_loses_the_secret_with_the_next_restore(server, shop):
    server.settings.path("site").write_text(YOUNGER)
    server.change(vip=ELSEWHERE)
    restored(server, shop, overwrite=True)
    assert (_copy.is_copy(), secret.read(shop.home)) == (True, "")


def test_database_of_the_original_goes_only_into_a_copy_or_a_successor(server, shop):
    def planned(**request):
        with opened(server.settings, locks=False) as restic:
            found = repository.catalogue(restic)
            return plan(restic, found, Request("shop", backup=found.backups[-1].id, overwrite=True, **request))

    server.sql("CREATE TABLE shop.orders (id INT PRIMARY KEY)")
    server.change(databases=["shop"])
    server.back_up()
    server.settings.path("site").write_text(YOUNGER)
    server.change(vip=ELSEWHERE)
    with pytest.raises(BackupError, match="restore_as=copy"):
        planned()
    assert planned(said="successor").databases
    Path(_copy.MARK).write_text("{}")
    assert planned().databases


def test_copy_writes_nothing_to_the_repository(server, shop):
    def stored():
        return {one: one.stat().st_mtime_ns for one in server.repository.rglob("*")}

    [backup], before = server.catalogue().backups, stored()
    new_host(server, ELSEWHERE)
    restored(server, shop)
    settings = server.settings
    settings.path("site").write_text(YOUNGER)
    (server.home / "current").symlink_to("releases/shop-0123abcd")
    with opened(settings) as restic:
        again = plan(restic, repository.catalogue(restic), Request(backup=backup.id, overwrite=True))
    for work in (
        lambda: jobs.back_up(settings, print),
        lambda: jobs.prove(settings, print),
        lambda: jobs.repair(settings, print),
        lambda: jobs.prune(settings),
        lambda: jobs.forget(settings, backup.site),
        lambda: restore.save_first(settings, again),
    ):
        with pytest.raises(BackupError, match="this cluster is a copy"):
            work()
    assert backup.id[:8] in jobs.listing(settings)
    assert stored() == before


@pytest.mark.parametrize("renewed", [False, True])
def test_successor_reads_what_the_original_has_encrypted(server, shop, renewed):
    """Also when the original has renewed its secret since, and the restored backup has expired."""
    with opened(server.settings) as restic:
        mark = original.mark(restic, server.catalogue().backups[0], {"shop": "shop-0123abcd"})
    if renewed:
        secret.renew(shop)
        server.change(keep={"last": 1})
        server.back_up()
        assert len(server.catalogue().backups) == 1
    new_host(server, ELSEWHERE)
    Path(_copy.MARK).write_text(json.dumps(mark))
    other = server.root / "of another server"
    for home in (server.home, other):
        home.mkdir()
        secret.keep(str(home), "of the copy")

    assert ("Run renew_secrets" in inherited(server, shop)) == renewed
    secret.keep(str(other), secret.tell(shop.home))
    for home in (shop.home, str(other)):
        assert (secret.read(home), secret.was_replaced(home, "of the copy")) == (SECRET, True)
    assert not original.lacking({"shop": shop})


def test_no_succession_in_silence_without_the_secret(server, shop):
    Path(_copy.MARK).write_text(json.dumps({"of": "a forgotten site", "secrets": {"shop": "01234567"}}))
    with pytest.raises(BackupError, match="restore_secrets=false"):
        inherited(server, shop)
    assert secret.read(shop.home) == SECRET


def test_only_an_unmarked_copy_is_asked(server, shop, monkeypatch):
    server.change(vip=ELSEWHERE)
    assert not living(server)
    server.settings.path("site").write_text("site-20250101-000000-0000")
    assert not living(server), "it is the older one"
    server.settings.path("site").write_text(YOUNGER)
    assert living(server)
    secret.renew(shop)
    assert living(server)
    with monkeypatch.context() as patch:
        patch.setattr(original.time, "time", lambda: 2**32)
        assert not living(server), "the original has ended"
    (server.home / secret.FORMER).unlink()
    assert not living(server), "it only shares the repository"
