# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""GlusterFS' files and answers, and mounts of its volumes."""

from __future__ import annotations

import os
import uuid

import pytest
from ansible_collections.lvs.ha_web.plugins.module_utils._glusterfs import health, membership, state
from ansible_collections.lvs.ha_web.plugins.module_utils._glusterfs.membership import peer_id
from ansible_collections.lvs.ha_web.plugins.module_utils._shares.mounts import is_same_share

BRICKS = [f"10.0.0.{number}:/b" for number in (1, 2, 3)]
WELL = "Status: Connected\nNumber of entries: 0"
BEHIND = "/sessions/one \n<gfid:12> \nStatus: Connected\nNumber of entries: 2"
ONE = "Clients connected : 1\n10.0.0.2:49107      10456      8420      110000"
BOTH = f"{ONE}\n10.0.0.9:49110      10260      8192      100000"
OFFLINE = "Brick is offline"


def problems(clients=(BOTH,) * 3, healing=(WELL,) * 3, pending=0, without=(), code=0):
    """The brick of a dead host is not listed."""

    def run(command):
        if "status" in command:
            return 0, "\n------\n".join(f"Brick : {x}\n{said}" for x, said in zip(BRICKS, clients) if said), ""
        return code, "\n\n".join(f"Brick {brick}\n{said}" for brick, said in zip(BRICKS, healing)), ""

    return "; ".join(health.problems(run, "v", BRICKS, pending, without))


@pytest.mark.parametrize(
    ("given", "words"),
    [
        ({}, ""),
        ({"healing": (WELL, BEHIND, WELL)}, "the brick 10.0.0.2:/b has files to heal: /sessions/one, <gfid:12>"),
        ({"pending": 900}, "v has 900 files to heal"),
        ({"code": 124}, "v has more files to heal than it can list in 30 s"),
        ({"healing": ()}, "v does not tell its state (no answer in 30 s)"),
        ({"clients": (OFFLINE, BOTH, BOTH)}, "the brick 10.0.0.1:/b is offline"),
        ({"clients": (None, BOTH, BOTH), "pending": 900, "without": BRICKS[:1]}, ""),
        ({"clients": (OFFLINE, BOTH, None), "without": ["10.0.0.1"]}, "the brick 10.0.0.3:/b is offline"),
        ({"clients": (BOTH, BOTH, ONE)}, "10.0.0.9 has not connected to the brick 10.0.0.3:/b yet"),
    ],
)
def test_health(given, words):
    assert problems(**given) == words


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


@pytest.mark.parametrize(
    ("changed", "has_all"),
    [
        ({}, True),
        ({"arbiter_count": 1}, False),
        ({"replica_count": 2}, False),
        ({"features.shard": "on"}, False),
        ({"volume-id": "of a later volume"}, False),
        ({"brick-1": "0"}, False),
    ],
)
def test_only_a_whole_brick_is_this_hosts_copy(tmp_path, monkeypatch, changed, has_all):
    monkeypatch.setattr(state, "WORKING_DIRECTORY", str(tmp_path))
    identity, folder = uuid.uuid4(), tmp_path / "vols/ha-web-a/bricks"
    folder.mkdir(parents=True)
    try:
        os.setxattr(tmp_path, "trusted.glusterfs.volume-id", identity.bytes)
    except OSError:
        pytest.skip("it needs root")
    (tmp_path / "glusterd.info").write_text("UUID=host1\n")
    for number in range(3):
        (folder / str(number)).write_text(f"uuid=host{number}\nhostname=10.0.0.{number}\npath={tmp_path}\n")
    info = {"replica_count": 3, "volume-id": identity, **{f"brick-{x}": x for x in range(3)}, **changed}
    (folder.parent / "info").write_text("".join(f"{key}={value}\n" for key, value in info.items()))
    assert state.copies("ha-web-a")[1] == (f"10.0.0.1:{tmp_path}" if has_all else "")
    assert state.copies("ha-web-other") == ([], "")
