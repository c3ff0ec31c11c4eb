# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Which backup is restored, and which are removed."""

from __future__ import annotations

import hashlib
import time

import pytest
from ansible_collections.lvs.ha_web.plugins.module_utils._backup.catalogue import Catalogue
from ansible_collections.lvs.ha_web.plugins.module_utils._backup.model import BackupError

DAY = 86400


def snapshot(day, site, *tags):
    at = time.strftime("%Y-%m-%dT%H:%M:%S.5Z", time.gmtime(day * DAY))
    name = hashlib.sha256(f"{day}{site}{tags}".encode()).hexdigest()
    return {"id": name, "time": at, "hostname": site, "paths": ["/x"], "tags": ["ha-web", f"run={site}{day}", *tags]}


def backup(day, site="old", kind="complete", **sizes):
    parts = {f"database/{name}": size for name, size in (sizes or {"shop": 5}).items()}
    last = snapshot(day, site, f"kind={kind}", *(f"{part}={size}" for part, size in parts.items()))
    return [*(snapshot(day, site, f"part={part}") for part in parts), last]


def catalogue(*backups):
    return Catalogue([one for snapshots in backups for one in snapshots])


def day_of(found, named="", part=""):
    return found.choose(named, part).time // DAY


def staying(found, kept_days, today):
    kept = [one.id for one in found.backups if one.time // DAY in kept_days]
    expired = found.expired("old", kept, today * DAY)
    return sorted({one.time // DAY for one in found.snapshots if one.id not in expired})


def test_newest_complete_one_is_the_default():
    found = catalogue(backup(1), backup(2), backup(3, kind="partial"), backup(4, kind="before-restore"))
    assert (day_of(found), day_of(found, " Latest"), day_of(found, part="database/shop")) == (2, 2, 3)
    assert day_of(found, found.backups[-1].id[:8].upper()) == 4
    assert day_of(found, "1970-01-02") == day_of(found, "1970-01-02T00:00") == 1


@pytest.mark.parametrize(
    ("backups", "named", "part", "words"),
    [
        ([], "", "", "has no backup of the whole site"),
        ([backup(1)], "1999-01-01", "", "with the ID or date 1999-01-01"),
        ([backup(1)], "", "database/crm", "has no backup of the database crm"),
        ([backup(1), backup(2, "new")], "", "", "has backups of 2 sites"),
        ([backup(1), backup(2, "new")], "latest", "database/shop", "has backups of 2 sites"),
        ([backup(1), backup(2, shop=0)], "", "", "The database shop is empty in the backup"),
        ([backup(1), backup(2, shop=0)], "", "database/shop", "The database shop is empty in the backup"),
    ],
)
def test_no_surprise(backups, named, part, words):
    with pytest.raises(BackupError, match=words):
        catalogue(*backups).choose(named, part)


def test_what_was_always_empty_is_no_surprise():
    assert day_of(catalogue(backup(1, shop=5, crm=0), backup(2, shop=5, crm=0))) == 2


def test_backup_whose_part_is_gone_does_not_offer_it():
    assert day_of(catalogue(backup(1), backup(2)[1:]), part="database/shop") == 1


def test_other_sites_and_strangers_stay():
    stranger = {**snapshot(0, "old"), "tags": None}
    found = catalogue([stranger], backup(1, "other"), backup(2), backup(3))
    assert staying(found, [3], 100) == [1, 3]
    assert stranger["id"] not in found.expired("old", [], 100 * DAY)


def test_last_backup_before_something_was_emptied_stays():
    assert staying(catalogue(backup(1), backup(2), backup(3, shop=0), backup(4, shop=0)), [4], 100) == [2, 4]


def test_newest_stays_whatever_restic_says():
    assert staying(catalogue(backup(1), backup(2)), [], 100) == [2]
    assert staying(catalogue(backup(1, kind="partial")), [], 100) == [1]


def test_others_stay_for_a_while():
    begun, proofs = [backup(18)[:1], backup(20)[:1]], [[snapshot(day, "old", "kind=proof")] for day in (2, 3)]
    found = catalogue(backup(1, kind="partial"), backup(10, kind="before-restore"), backup(19), *begun, *proofs)
    assert staying(found, [19], 20.5) == [3, 10, 19, 20]
