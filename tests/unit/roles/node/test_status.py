# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""ha-web status of hosts that answer badly or not at all. The scenarios have it on real ones."""

from __future__ import annotations

import re
import socket
import threading

import pytest
from ansible_collections.lvs.ha_web.plugins.plugin_utils._node.status import openings, settings
from ansible_collections.lvs.ha_web.plugins.plugin_utils._topology.build import build
from ha_web.status.ask import ask
from ha_web.status.faults import COMMANDS
from ha_web.status.screen import screen
from ha_web.status.summary import summary
from ha_web.wordpress.record import Record, metrics
from lab.settings import REPO
from unit.support.topology_inventories import DIRECTORS, WEB, report_of, short


def asked(answer, **changes):
    """All hosts are one socket of this test. Without an answer it takes connections, and says nothing."""
    known = settings(build(short(**changes)).as_dict(), "web1", [])
    nodes = [{**one, "address": "127.0.0.1"} for one in known["cluster"]["nodes"]]

    def serve():
        for _node in nodes if answer is not None else ():
            with server.accept()[0] as line:
                line.sendall(answer)

    with socket.create_server(("127.0.0.1", 0)) as server:
        threading.Thread(target=serve, daemon=True).start()
        local = {"port": server.getsockname()[1], "sources": {"ipv4": "127.0.0.1"}, "cluster": {"nodes": nodes}}
        return summary(known, ask(local, 1 if answer is None else 60), 0)


@pytest.mark.parametrize("answer", [b"", b"SSH-2.0-OpenSSH\r\n", b"\xff\xfe", b"ha_web_read_only 0\n", None])
def test_host_without_a_whole_report_is_a_fault(answer):
    seen = asked(answer)
    assert "up" not in seen["hosts"].values()
    assert seen["faults"] and all(one["command"] for one in seen["faults"])


def test_copy_shows_and_is_no_fault():
    original, copy = (asked(b"ha_web_copy %d\nnode_time_seconds 0\n" % one) for one in (0, 1))
    assert (original["copy"], copy["copy"], copy["faults"]) == ([], list(copy["hosts"]), original["faults"])
    assert "restore_as=successor" in "\n".join(screen(copy))


def test_hundred_servers_fit_on_one_screen():
    seen = asked(b"", web={f"web{number}": f"192.0.2.{100 + number}" for number in range(1, 101)})
    lines = "\n".join(screen(seen)).splitlines()
    assert len(lines) <= 24 and max(map(len, lines)) < 120


def test_pending_updates_of_wordpress_are_shown():
    records = {
        "blog": Record(version="6.8.1", minor="6.8.3", withheld="it is off", others={"plugin shop": "2.0"}),
        "news": Record(version="6.8.3"),
        "inner": Record(version="6.1", is_offline=True),
    }
    seen = asked(f"{metrics(records, 0)}node_time_seconds 1\n".encode())
    lines = [line[14:] for line in screen(seen)]
    assert "blog: 6.8.1; pending: WordPress 6.8.3, plugin shop 2.0" in lines
    assert {"news: 6.8.3; none pending", "inner: 6.1; updates are not known: WP_HTTP_BLOCK_EXTERNAL is set"} < {*lines}
    [fault] = [one for one in seen["faults"] if one["code"].startswith("wordpress")]
    assert fault["text"] == "blog: WordPress 6.8.1 is live, and 6.8.3 is not installed: it is off."


def test_commands_are_for_findings_that_exist():
    files = [*REPO.glob("roles/node/files/ha_web/monitor/**/*.py"), REPO / "roles/node/files/ha_web/status/faults.py"]
    text = "".join(file.read_text().rpartition("\nCOMMANDS = ")[2] for file in files)
    made = [rf"\w+{end}" for end in re.findall(r'f"\{\w+\}(_\w+)"', text)]
    assert [one for one in COMMANDS if f'"{one}"' not in text and not any(re.fullmatch(x, one) for x in made)] == []


def test_port_is_open_to_the_cluster_alone_and_gives_way_to_a_service():
    [opening] = openings(build(short()).as_dict(), "web1")
    assert opening.sources == sorted({**DIRECTORS, **WEB}.values())
    assert openings(build(short(ha_web_status_port=0)).as_dict(), "web1") == []
    assert build(short(ha_web_virtual_services=[{"name": "web", "ports": [8850]}])).status_port == 8851
    assert "uses port 80 already" in report_of(short(ha_web_status_port=80))
