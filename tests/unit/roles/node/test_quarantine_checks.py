# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Links, the writer's guard, and generations on real files."""

import shutil
from math import inf

import pytest
from ha_web.quarantine.generations import Counter, Witness
from ha_web.quarantine.links import Link
from ha_web.quarantine.writer import Guard

FAST = 0.001


@pytest.mark.parametrize(
    ("trips", "words"),
    [
        ([FAST] * 49 + [inf], ""),
        ([FAST, 0.3, 0.2], ""),
        ([FAST, FAST, inf], "loses packets"),
        ([inf], "is cut, in one direction or both"),
        ([0.1], "delays packets"),
        ([inf] + [FAST] * 9, "loses large packets"),
        ([inf] * 25 + [FAST] * 50, "comes and goes"),
        ([inf] * 12 + [FAST] * 12, "loses packets"),
        ([inf] * 12 + [FAST], "loses packets"),
    ],
)
def test_link(trips, words):
    link = Link()
    for number, trip in enumerate([FAST] * 20 + (trips * 295)[:295]):
        link.add(trip, not number % 10, number / 10)
        symptom = link.symptom(True, number / 10)
    assert (symptom.words, symptom.level >= 1) == (words, bool(words))


@pytest.mark.parametrize("tenths", [5, 10, 15, 20, 25, 30])
def test_two_pauses_are_no_bad_link(tenths):
    link = Link()
    for number, trip in enumerate([FAST] * 100 + ([inf] * tenths + [FAST] * 70) * 2):
        link.add(trip, not number % 10, number / 10)
        assert link.symptom(True, number / 10).level == 0


def test_host_that_dies_and_returns_has_no_bad_link():
    link = Link()
    for number in range(400):
        link.add(inf if 100 < number < 300 else FAST, not number % 10, number / 10)
        assert link.symptom(not 130 < number < 296, number / 10).level == 0


def test_member_without_adverts_holds_back_while_the_writer_lives():
    guard = Guard("b", ["a", "b"])
    guard.hear(100, 0.3, 10)
    assert [guard.holds_back(False, {"a"}, now) for now in (10.4, 10.6)] == [False, True]
    assert not guard.holds_back(False, (), 12)
    guard.hear(0, 0.3, 20)
    assert not guard.holds_back(False, {"a"}, 21)


def test_later_of_two_writers_gives_way():
    assert [Guard(own, ["a", "b"]).holds_back(True, {other}, 2) for own, other in ("ab", "ba")] == [False, True]


def boot(disk, *remembered, seconds=3):
    disk.mkdir(exist_ok=True)
    counter = Counter(str(disk / "generation"))
    for _second in range(seconds):
        counter.advance(remembered)
    return counter


@pytest.fixture
def disks(tmp_path):
    """A disk, its snapshot, and what was told of it a second after that."""
    counter = boot(tmp_path / "disk")
    shutil.copytree(tmp_path / "disk", tmp_path / "snapshot")
    counter.advance(())
    return tmp_path / "disk", tmp_path / "snapshot", counter.durable


def test_reboots_and_new_disks_are_current(disks, tmp_path):
    disk, _snapshot, told = disks
    assert not any(boot(one, told).is_outdated([told]) for one in (disk, disk, tmp_path / "new"))


def test_snapshot_never_catches_up_and_stays_outdated_without_witnesses(disks):
    _disk, snapshot, told = disks
    assert boot(snapshot, seconds=20).is_outdated([told])
    boot(snapshot, told)
    assert boot(snapshot).is_outdated([])


def test_snapshot_of_a_disk_that_has_been_replaced_is_outdated(disks, tmp_path):
    told = boot(tmp_path / "new", disks[2]).durable
    assert boot(disks[1]).is_outdated([told])


def test_accepted_disk_is_current_whatever_the_clock(disks):
    told = (2**60, 1)
    boot(disks[1], told).accept()
    assert not boot(disks[1], told).is_outdated([told])


def test_witness_never_goes_back(tmp_path):
    witness = Witness(path := str(tmp_path / "others"), ["a", "gone"])
    for told in ({"system": (5, 9), "brick": (1, 1)}, {"system": (5, 2)}):
        witness.hear("a", told)
    witness.save()
    assert Witness(path, ["a"]).remembered == {"a": {"system": (5, 9), "brick": (1, 1)}}
