# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""ha-web logs on files, and the playbook's merge. The scenario three_hosts has the journal."""

from __future__ import annotations

import argparse
import json
import os
import time

import pytest
from ansible_collections.lvs.ha_web.plugins.plugin_utils._node.logs import merged_logs
from ha_web.logs import files
from ha_web.logs.command import last, moment
from ha_web.logs.entry import dated
from ha_web.logs.sources import File, Sources, application_of, sources
from ha_web.terminal import printable

NOON = 1893499200  # 2030-01-01, UTC
APPLICATIONS = {"home": {"server_names": []}, "shop": {"server_names": ["*.example.org"]}}


@pytest.fixture(autouse=True)
def _in_utc():
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("TZ", "UTC")
        time.tzset()
        yield
    time.tzset()


def line(second, text):
    return f"[2030-01-01T12:00:{second:02}+00:00] {text}\n"


def shown(folder, number=50, since=0):
    return [one.text for one in last(Sources([], [File("shop", f"{folder}/*.log", untrusted=True)]), since, number)]


@pytest.mark.parametrize(
    ("text", "application"),
    [
        ('2030/01/01 12:00:00 [error] 7#7: timed out, request: "GET /", host: "WWW.example.org:443"', "shop"),
        ('192.0.2.1 - - [01/Jan/2030:13:00:00 +0100] "GET / HTTP/1.1" 200 1 "-" "curl" www.example.org 1f', "shop"),
        ('{"client":"192.0.2.1","time":"2030-01-01T12:00:00+00:00","status":200,"host":"192.0.2.100"}', "home"),
        ("[Tue Jan 01 12:00:00.000000 2030] [proxy_fcgi:error] Got error", ""),
        ("[01-Jan-2030 12:00:00] WARNING: [pool www] seems busy", ""),
        ("[2030-01-01 12:00:00.000000 +0000] W [socket.c:1] readv failed", ""),
    ],
)
def test_time_and_application_of_each_format(text, application):
    at, rest = dated(text)
    assert at == NOON and "2030" not in rest
    assert application_of(rest, APPLICATIONS) == application


@pytest.mark.parametrize("text", ["2h", "120m", "7200s", "2 Hours ago", "-2h", "10:00", "2030-01-01T11:00+01:00"])
def test_since(text):
    assert moment(text, NOON) == NOON - 7200


def test_wrong_arguments_name_the_right_ones():
    with pytest.raises(argparse.ArgumentTypeError, match="Write 30m"):
        moment("2 months", NOON)
    with pytest.raises(LookupError, match="Use: home, shop, directors, web"):
        sources("shpo", APPLICATIONS, False)


def test_files_are_merged_with_their_rotations_and_stack_traces(tmp_path):
    (tmp_path / "a.log.1").write_text(line(0, "old") * 10**4 + line(1, "rotated"))
    (tmp_path / "a.log").write_bytes(b"\0\0" + line(3, "Grüße\r\n#0 index.php").encode("latin-1"))
    (tmp_path / "b.log").write_text(line(2, "other"), encoding="utf-8-sig")
    assert shown(tmp_path, 4) == ["old", "rotated", "other", "Gr\ufffd\ufffde\n#0 index.php"]


def test_coloured_entries_and_lines_before_the_first_time_are_shown(tmp_path):
    (tmp_path / "a.log").write_text("banner\n" + line(1, "plain") + "\x1b[1;31m" + line(2, "red\x1b[0m"))
    assert shown(tmp_path) == ["banner", "plain", "red"]


def test_application_cannot_have_root_read_another_file_or_hang(tmp_path):
    (tmp_path / "secret").write_text(line(1, "secret"))
    (tmp_path / "link.log").symlink_to("secret")
    os.mkfifo(tmp_path / "pipe.log")
    assert shown(tmp_path) == []


def test_visitor_cannot_steer_the_terminal():
    assert printable("é\x1b[2J\r\u202e") == r"é\x1b[2J\r\u202e"


def test_follow_takes_new_lines_and_new_files(tmp_path):
    (tmp_path / "a.log").write_text(line(0, "before"))
    follower = files.Follower([File("shop", f"{tmp_path}/*.log")])
    for name in "ab":
        with (tmp_path / f"{name}.log").open("a") as log:
            log.write(line(1, name))
    assert [one.text for one in follower.entries()] == ["a", "b"]


def test_hosts_are_merged_by_time_and_missing_ones_named():
    def answer(*times):
        return {"rc": 0, "stdout_lines": [json.dumps({"time": at, "source": "nginx", "text": "{x}"}) for at in times]}

    answers = {"a": answer("1", "3"), "b": answer("2"), "c": {"unreachable": True}, "d": {"skipped": True}}
    assert merged_logs(answers, 2).splitlines() == ["2 b nginx: {x}", "3 a nginx: {x}", "NO LOGS of c: unreachable"]
