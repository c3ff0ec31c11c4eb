# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Who takes the floating address, for every way in which links and hosts can fail."""

from itertools import permutations, product

import pytest
from ha_web.floating_address.election import (
    FIT,
    LEAVING,
    NO_SERVERS,
    NOBODY,
    STRANGER,
    WITNESS,
    Vote,
    move,
    undisputed_master,
)

HOSTS = "abc"
WAYS = ["".join(one) for one in permutations(HOSTS, 2)]


def takers(holder, deaf=(), fitness=(FIT, FIT, FIT), failures=(0, 0, 0)):
    """With "ab" in ``deaf``, a does not hear b. Whoever hears none before it is a master."""
    hears = {host: [one for one in HOSTS if host + one not in deaf] for host in HOSTS}
    votes = {x: Vote(fitness[n], hears[x][0] == x, hears[x], holder, failures[n]) for n, x in enumerate(HOSTS)}
    views = {host: {one: votes[one] for one in hears[host]} for host in HOSTS}
    return "".join(x for x, view in views.items() if move(x, HOSTS, view, undisputed_master(HOSTS, view)).to == x)


WITHOUT_A = ("ab", "ba", "ac", "ca")
CASES = {
    "all is well": (takers("a"), ""),
    "the holder is gone": (takers("a", WITHOUT_A), "b"),
    "the cut-off master does not take it back": (takers("b", WITHOUT_A), ""),
    "it follows the master that has returned": (takers("b"), "a"),
    "one link fails": (takers("a", ("ab", "ba")) + takers("b", ("ab", "ba")) + takers("c", ("ab", "ba")), ""),
    "nobody has a majority": (takers(NOBODY, WAYS), ""),
    "unassigned": (takers(NOBODY), "a"),
    "a stranger has it": (takers(STRANGER), ""),
    "the holder leaves": (takers("a", fitness=(LEAVING, FIT, FIT)), "b"),
    "all leave": (takers("a", fitness=[LEAVING] * 3), ""),
    "no pool anywhere": (takers("b", fitness=[NO_SERVERS] * 3), ""),
    "a standby is better than nothing": (takers("a", WITHOUT_A, (FIT, WITNESS, LEAVING)), "c"),
    "the holder's API fails": (takers("a", failures=(9, 0, 0)), ""),
    "the heir's API fails": (takers("a", WITHOUT_A, failures=(0, 1, 0)), "c"),
}


@pytest.mark.parametrize("name", CASES)
def test_who_takes_it(name):
    assert CASES[name][0] == CASES[name][1]


def test_address_comes_to_rest_in_every_partition():
    for cut, fitness in product(product((0, 1), repeat=6), product((NO_SERVERS, LEAVING, FIT), repeat=3)):
        deaf = [way for way, lost in zip(WAYS, cut) if lost]
        moving = set(HOSTS)
        for _move in HOSTS:
            moving = {one for holder in moving for one in takers(holder, deaf, fitness)}
        assert not moving, (deaf, fitness)
