# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The window as users write it, the order of hosts, what directors do for a host, and what apt and /proc say."""

from __future__ import annotations

import json
import os
import socket
import time
from datetime import datetime
from pathlib import Path

import pytest
from ansible_collections.lvs.ha_web.plugins.module_utils import _claim
from ansible_collections.lvs.ha_web.plugins.module_utils._track_files import DRAINED, UPDATING, read, write
from ansible_collections.lvs.ha_web.plugins.plugin_utils._node.status import settings, updates
from ansible_collections.lvs.ha_web.plugins.plugin_utils._topology.build import build
from ha_web.updates import apt, orders, reboot
from ha_web.updates.window import Window
from unit.support.topology_inventories import WEB, report_of, short

SUNDAY = "Sun 03:00-05:00 Europe/Berlin"


def window(written):
    return build(short(ha_web_update_window=written)).update_window


@pytest.mark.parametrize(
    ("written", "text", "hours"),
    [
        (SUNDAY, SUNDAY, 2),
        (" sunday  3:00 \u2013 5:00 europe/berlin\n", SUNDAY, 2),
        ("Sundays, 3am to 5 AM, Europe/Berlin", SUNDAY, 2),
        ("every Sun\u00a03.00..05:00:00 Europe/Berlin", SUNDAY, 2),
        ("Tues 3-5", "Tue 03:00-05:00 UTC", 2),
        ("Sat 11pm-12:30am", "Sat 23:00-00:30 UTC", 1.5),
        ("Mon 00:00-24:00", "Mon 00:00-24:00 UTC", 24),
    ],
)
def test_forms_of_the_window(written, text, hours):
    assert (window(written)["text"], window(written)["seconds"]) == (text, hours * 3600)


@pytest.mark.parametrize("written", [None, False, "", "off"])
def test_no_window(written):
    assert window(written) == {}


@pytest.mark.parametrize(
    ("written", "words"),
    [
        *((one, "is no weekly window") for one in (True, 3, [SUNDAY], "03:00-05:00", "Sun 03:00", "0 3 * * 0")),
        *((one, "is no weekly window") for one in ("Sat,Sun 3-5", f"{SUNDAY}\nOnBootSec=1")),
        *((f"{day} 3-5", "no day of the week") for day in ("Sonntag", "S", "daily")),
        ("Sun 3-5 CET", "unknown time zone"),
        ("Sun 3-5pm", "for only its end"),
        *((f"Sun {times}", "no day has") for times in ("3-25", "3:60-5", "13pm-2am")),
        *((f"Sun {times}", "shorter than 30 minutes") for times in ("3-3", "03:00-03:10")),
        ("Sun 24:00-02:00", "00:00 of the next day"),
    ],
)
def test_wrong_window(written, words):
    assert words in report_of(short(ha_web_update_window=written))


def test_window_needs_the_status():
    assert "Remove ha_web_status_port: 0" in report_of(short(ha_web_update_window=SUNDAY, ha_web_status_port=0))


def test_window_follows_its_time_zone_past_midnight():
    def at(moment):
        return datetime.fromisoformat(f"2027-{moment}+00:00").timestamp()

    one = Window(**window("Sat 23:00-01:00 Europe/Berlin"))
    opened = [one.opened(at(moment)) for moment in ("01-09 21:59", "01-09 22:00", "01-09 23:59", "01-10 00:00")]
    assert opened == [0, at("01-09 22:00"), at("01-09 22:00"), 0]
    assert one.due(at("07-03 21:30")) == at("07-10 23:00")
    assert Window(**window("Sun 02:30-04:00 Europe/Berlin")).opened(at("03-28 01:10")) == at("03-28 01:00")
    assert (Window().opened(5), Window().due(5)) == (0, 5)


def test_hosts_without_a_stand_in_and_the_master_come_last():
    shares = [{"name": "files", "mount": "/srv/files"}]
    topology = build(short(storage={"store": "192.0.2.31"}, ha_web_shares=shares, ha_web_update_window=SUNDAY))
    assert updates(topology.as_dict(), "web1", True, 1)["order"] == ["web2", "web1", "lvs2", "lvs1", "store"]
    assert topology.summary[-1].endswith("the site pauses while store restarts")


class Director:
    def __init__(self, folder, **changes):
        topology = build(short(**{"ha_web_update_window": SUNDAY, **changes})).as_dict()
        known = {**settings(topology, "lvs1", []), "updates": updates(topology, "lvs1", True, 1)}
        self.settings = json.loads(json.dumps(known).replace("/var/lib/ha-web", str(folder)))
        self.tracks = [one["track_file"] for one in self.settings["cluster"]["services"][0]["servers"]]
        for path in map(Path, self.tracks):
            path.parent.mkdir(parents=True, exist_ok=True)
            path.write_text("0\n")

    def told(self, order, host="web1", sender=None):
        near, far = socket.socketpair()
        with near, far:
            near.sendall(f"{order} {host}\n".encode())
            orders.accept(self.settings, far, sender or WEB[host])
            far.shutdown(socket.SHUT_WR)
            return near.recv(500).decode().strip()


@pytest.fixture(autouse=True)
def own_files(tmp_path, monkeypatch):
    monkeypatch.setattr(_claim, "FILE", str(tmp_path / "claim"))
    monkeypatch.setattr(orders, "NOTE", str(tmp_path / "turn.json"))
    monkeypatch.setattr(orders, "TEXTFILES", str(tmp_path))


def test_turns_and_playbooks_keep_each_other_out(tmp_path):
    director, run = Director(tmp_path), {"id": "a run", "who": "root@controller"}
    assert director.told("claim") == director.told("claim") == "done"
    assert director.told("claim", "web2") == "The weekly update of web1 is changing the cluster"
    assert director.told("end", "web2") == "done" and _claim.take(_claim.FILE, run, 60)
    assert director.told("stop") == "done" and not _claim.take(_claim.FILE, run, 60)
    assert director.told("claim") == "root@controller is changing the cluster"


@pytest.mark.parametrize(("before", "meanwhile"), [(0, UPDATING), (4, UPDATING), (DRAINED, DRAINED)])
def test_server_returns_as_it_was(tmp_path, before, meanwhile):
    director = Director(tmp_path)
    write(director.tracks[0], before)
    assert director.told("leave") == director.told("leave") == "done"
    assert list(map(read, director.tracks)) == [meanwhile, 0]
    assert director.told("return") == director.told("end") == "done"
    assert read(director.tracks[0]) == before and not (tmp_path / "ha_web_update_turn.prom").read_text()


def test_server_at_which_it_has_stopped_stays_drained_until_it_resumes(tmp_path):
    director = Director(tmp_path)
    assert director.told("leave") == director.told("stop") == "done" and read(director.tracks[0]) == DRAINED
    assert director.told("return") == "done" and read(director.tracks[0]) == 0


def test_only_server_is_not_drained(tmp_path):
    director = Director(tmp_path, web={"web1": WEB["web1"]})
    assert director.told("leave") == "done" and read(director.tracks[0]) == 0


def test_host_speaks_only_for_itself_and_leaves_only_with_a_window(tmp_path):
    assert Director(tmp_path).told("leave", sender=WEB["web2"]) == ""
    director = Director(tmp_path, ha_web_update_window=None)
    assert "knows of no window" in director.told("leave") and director.told("return") == "done"
    assert list(map(read, director.tracks)) == [0, 0]


SIMULATION = """
Inst libssl3 [3.0.15-1] (3.0.17-1 Debian:12.12/oldstable, Debian-Security:12/oldstable-security [amd64]) []
Inst linux-image-6.1.0-40-amd64 (6.1.153-1 Debian-Security:12/oldstable-security [amd64])
Inst base-files [12.4+deb12u11] (12.4+deb12u12 Debian:12.12/oldstable [amd64])
Inst own [1] (2 localhost [all])
Conf libssl3 (3.0.17-1 Debian-Security:12/oldstable-security [amd64])
"""


def test_security_updates_are_told_by_their_origin():
    assert [one.is_security for one in apt.updates(SIMULATION)] == [True, True, False, False]


@pytest.mark.parametrize(
    ("line", "release"),
    [
        ("", ""),
        ("Inst tzdata [1] (2 Debian:13.1/stable, Debian:12.12/oldstable [all])", ""),
        ("Inst libssl3 [3.0.15-1] (3.5.1-1 Debian-Security:13/stable-security [amd64])", "13"),
        ("Inst base-files [12.4] (14 Debian:testing [amd64])", "14"),
    ],
)
def test_sources_of_another_release(monkeypatch, line, release):
    monkeypatch.setattr(apt, "text", lambda _path: "12.11\n")
    assert apt.other_release(apt.updates(SIMULATION + line)) == release


def test_error_of_a_mirror_holds_no_password():
    said = "W: a warning\nE: Failed to fetch http://me:secret@mirror/InRelease  refused.\nE: Some index files failed."
    assert apt.reason(said) == "Failed to fetch http://mirror/InRelease refused"


def test_reasons_for_a_reboot(tmp_path):
    def host(booted, mapped):
        (tmp_path / "proc/stat").write_text(f"cpu 1\nbtime {booted:.0f}\n")
        (tmp_path / "proc/7/maps").write_text(f"7f00-7f01 {mapped} (deleted)\n")
        return reboot.reasons(str(tmp_path))

    for name, content in {"proc/7/comm": "glusterfsd\n", "boot/vmlinuz-6.1.0-40-amd64": "", "run/lock": ""}.items():
        os.makedirs((tmp_path / name).parent)
        (tmp_path / name).write_text(content)
    later, memory = time.time() + 60, "rwxs 00000000 00:01 5   /dev/zero"
    assert host(later, memory) == host(later, "r--p 00000000 08:01 5   /usr/lib/locale/locale-archive") == []
    assert host(later, "r-xp 00000000 08:01 5   /usr/lib/libglusterfs.so.0") == ["old code runs in glusterfsd"]
    assert host(1, memory) == ["the kernel 6.1.0-40-amd64 is installed"]
    (tmp_path / "run/reboot-required").touch()
    assert host(later, memory) == ["a package asks for it"]
