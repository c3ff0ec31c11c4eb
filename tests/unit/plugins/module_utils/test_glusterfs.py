# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""GlusterFS' files and answers, and mounts of its volumes."""

from __future__ import annotations

import pytest
from ansible_collections.lvs.ha_web.plugins.module_utils._glusterfs import health, membership, state
from ansible_collections.lvs.ha_web.plugins.module_utils._glusterfs.layout import peer_id
from ansible_collections.lvs.ha_web.plugins.module_utils._shares.mounts import is_same_share

WELL = "Status: Connected\nNumber of entries: 0"
BEHIND = "/sessions/one \n<gfid:12> \nStatus: Connected\nNumber of entries: 2"
OFFLINE = "Status: Transport endpoint is not connected\nNumber of entries: -"


def heal_info(*bricks):
    return "\n\n".join(f"Brick 10.0.0.{number}:/b\n{said}" for number, said in enumerate(bricks, start=1))


@pytest.mark.parametrize(
    ("bricks", "without", "problems"),
    [
        ((WELL, WELL, WELL), [], []),
        ((WELL, BEHIND, WELL), ["10.0.0.1"], ["the brick 10.0.0.2:/b has files to heal: /sessions/one, <gfid:12>"]),
        ((OFFLINE, BEHIND, BEHIND), [], ["the brick 10.0.0.1:/b is offline"]),
        ((OFFLINE, BEHIND, BEHIND), ["10.0.0.1:/b"], []),
        ((OFFLINE, BEHIND, OFFLINE), ["10.0.0.1"], ["the brick 10.0.0.3:/b is offline"]),
    ],
)
def test_healing(bricks, without, problems):
    assert list(health.of_heal_info(heal_info(*bricks), without)) == problems


def test_no_answer_is_not_health():
    assert health.problems(lambda _command: (0, "Volume heal failed.\n", ""), "v") == [
        "v does not tell its state (Volume heal failed.)"
    ]


def test_client_that_has_not_found_a_brick_yet():
    said = """
Brick : 10.0.0.1:/b
Brick is offline
----------------------------------------------
Brick : 10.0.0.2:/b
Clients connected : 2
10.0.0.2:49110                                          96424          110860          110000
10.0.0.9:49110                                          10260            8192          100000
----------------------------------------------
Brick : 10.0.0.3:/b
Clients connected : 1
10.0.0.2:49107                                          10456            8420          110000
"""
    assert list(health.of_clients(said)) == ["10.0.0.9 has not connected to the brick 10.0.0.3:/b yet"]


def test_newcomer_gets_peers_and_our_volumes(tmp_path):
    files = {
        "vols/ha-web-a/info": "status=1\nversion=3\nvolume-id=x\nauth.allow=*\nbrick-0=10.0.0.1:-b\n",
        "vols/ha-web-a/bricks/10.0.0.1:-b": "hostname=10.0.0.1\npath=/b\n",
    }
    membership.write(tmp_path, "10.0.0.4", ["10.0.0.3"], {"vols/ha-web-old/info": ""})
    membership.write(tmp_path, "10.0.0.4", ["10.0.0.1"], {**files, "vols/ha-web-a/ha-web-a.vol": ""})
    volume = {"id": "x", "version": 3, "started": True, "bricks": ["10.0.0.1:/b"], "options": {"auth.allow": "*"}}
    assert state.pool(tmp_path) == {
        "uuid": peer_id("10.0.0.4"),
        "peers": ["10.0.0.1"],
        "rejected": [],
        "volumes": {"ha-web-a": volume},
    }
    assert membership.definitions(tmp_path) == files


@pytest.mark.parametrize(
    ("before", "same"),
    [("a,b,d:/v", True), ("a,b,c:/v", True), ("d,e,f:/v", False), ("a,b,c:/w", False), ("a:/s", False)],
)
def test_replaced_host_is_no_move(before, same):
    assert is_same_share(before, {"source": "a,b,c:/v", "servers": ["a", "b", "c"], "replicated": True}) == same
