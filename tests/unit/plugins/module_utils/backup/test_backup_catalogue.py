# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Which backup is restored, and which are removed."""

from __future__ import annotations

import hashlib
import itertools
import random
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


def test_newest_one_is_the_default():
    found = catalogue(backup(1), backup(2, kind="partial"), backup(3), backup(4, kind="before-restore"))
    assert day_of(found) == day_of(found, " Latest") == day_of(found, part="database/shop") == 3
    assert day_of(found, found.backups[-1].id[:8].upper()) == 4
    assert day_of(found, "1970-01-02") == day_of(found, "1970-01-02T00:00") == 1
    assert day_of(found, "1970-01-03", "database/shop") == 2


def test_cluster_takes_its_own_beside_those_of_a_later_site():
    found = catalogue(backup(1, "site-1"), backup(2, "site-2"), backup(3, "site-1"), backup(4, "site-2"))
    assert found.choose("", "database/shop", "site-1").time == 3 * DAY
    with pytest.raises(BackupError, match=r"This cluster has no such backup.* from site-2"):
        found.choose("1970-01-03", "database/shop", "site-1")
    with pytest.raises(BackupError, match="new and empty"):
        found.choose("", "database/shop", "site-2")


def test_dump_of_a_backup_whose_host_has_died_is_offered():
    found = catalogue(backup(1), dump := backup(2)[:1])
    for part in ("", "database/shop"):
        with pytest.raises(BackupError, match=f"database shop in {dump[0]['id'][:8]}"):
            found.choose("", part)
    assert day_of(found, dump[0]["id"][:8], "database/shop") == 2
    with pytest.raises(BackupError, match="has no whole site"):
        found.choose(dump[0]["id"])


@pytest.mark.parametrize("seed", range(40))
def test_no_choice_is_of_another_site_or_passes_newer_data_over(seed):
    draw, listed, today = random.Random(seed), [], 12
    sites, parts = ["site-1", "site-2", "site-3"][: draw.randint(1, 3)], ["database/shop", "share/uploads"]
    # Each is a site, a time, the part that a restore could have, and the backup that has it.
    data = []
    for day in sorted(draw.sample(range(2, 2 * today + 4), draw.randint(1, 9))):
        site = draw.choice(sites)
        kind = draw.choice(["complete"] * 4 + ["partial", "before-restore", "dies"])
        saved = parts if kind == "complete" else draw.sample(parts, draw.randint(1, 2))
        listed += [snapshot(day / 2, site, f"part={one}") for one in saved]
        if kind != "dies":
            listed.append(snapshot(day / 2, site, f"kind={kind}", *(f"{one}=3" for one in saved)))
        if kind != "before-restore":
            data += [(site, day * DAY // 2, one) for one in saved if kind != "dies" or one == parts[0]]
    found = Catalogue(listed, today * DAY)
    dates = ["", "1970-01", *(f"1970-01-{day:02}" for day in range(2, today + 4))]
    for own, part, date in itertools.product(["", *sites], ["", *parts], dates):
        asked = [x for x in data if part in ("", x[2]) and time.strftime("%F", time.gmtime(x[1])).startswith(date)]
        try:
            chosen = found.choose(date, part, own)
        except BackupError:
            regular = all(one.kind == "complete" for one in found.backups) and not found.unfinished
            assert not (
                regular and own == "site-1" and [x for x in asked if x[0] == own] and data[-1][1] <= today * DAY
            )
            continue
        assert {chosen.site} == ({own} if own else {one.site for one in (*found.backups, *found.unfinished)})
        assert chosen.time == max(at for site, at, _part in asked if site == chosen.site) <= today * DAY
        assert part in chosen.parts if part else chosen.kind == "complete"
    for one in found.backups:
        assert found.choose(one.id[:8], own=draw.choice(sites)) == one


def test_snapshots_that_are_not_as_we_make_them_stop_nothing():
    odd = [
        {**snapshot(2, "old"), "tags": ["ha-web", *tags], "paths": None}
        for tags in ([], ["kind=before-restore", "x=y"])
    ]
    found = catalogue(backup(1), odd, backup(3, shop="many"))
    assert len(list(found.listing("old"))) == 4
    assert staying(found, [1], 100) == [1, 3]


@pytest.mark.parametrize(
    ("backups", "named", "part", "words"),
    [
        ([], "", "", "has no backup of the whole site"),
        ([backup(1)], "1999-01-01", "", "with the ID or date 1999-01-01"),
        ([backup(1)], "", "database/crm", "has no backup of the database crm"),
        ([backup(1), backup(2, "new")], "", "", "has backups of 2 sites"),
        ([backup(1), backup(2, "new")], "latest", "database/shop", "has backups of 2 sites"),
        ([backup(1), backup(2, "new")], "1970-01-03", "database/shop", "has backups of 2 sites"),
        ([backup(10)], "1970-01-1", "", "Write a date as"),
        (
            [backup(1), backup(2, kind="partial")],
            "",
            "",
            "database shop in .* of 1970-01-03.* complete .* of 1970-01-02",
        ),
        ([backup(1), backup(2)[1:]], "", "", "The newest backup is not complete"),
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


def test_partial_one_with_the_newest_data_stays():
    assert staying(catalogue(backup(1, kind="partial"), backup(2), backup(3, kind="partial")), [2], 100) == [2, 3]
    assert staying(catalogue(backup(1), backup(2, kind="partial"), backup(99)), [99], 100) == [2, 99]


def test_others_stay_for_a_while():
    proofs = [[snapshot(day, "old", "kind=proof")] for day in (3, 4)]
    begun = [[snapshot(day, "old", "part=share/uploads")] for day in (18, 20)]
    others = backup(1, kind="partial"), backup(5, kind="before-restore"), backup(10, kind="before-restore")
    assert staying(catalogue(*others, backup(2), backup(19), *begun, *proofs), [19], 20.5) == [4, 10, 19, 20]
