# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What the roles monitor and exporter compute for one host, from their own variables."""

from __future__ import annotations

import re
from typing import Any

from ansible.parsing.dataloader import DataLoader
from ansible.template import Templar, trust_as_template
from ansible_collections.lvs.ha_web.plugins.plugin_utils import _exporter, _monitor
from ansible_collections.lvs.ha_web.plugins.plugin_utils._role import Role, role_file
from ansible_collections.lvs.ha_web.plugins.plugin_utils._topology.build import build
from unit.support.certificates import KEY_TEXT, certificate
from unit.support.monitor_examples import with_database
from unit.support.topology_inventories import short

KEPT = {"secret": "a" * 64, "hash": "$6$h", "password": ""}


def role(name: str, host: str = "lvs1", **variables: Any) -> Role:
    given = {"inventory_hostname": host, "ha_web_topology": build(short()).as_dict(), **variables}
    return Role(
        name, Templar(DataLoader(), {**role_file(name, "defaults/main"), **role_file(name, "vars/main"), **given})
    )


def printed(text: str, host: str = "lvs1") -> dict[str, str]:
    return {"item": host, "stdout": text}


def credentials(*results: dict[str, Any]) -> Any:
    # Without Ansible's loader of collections, plugins are found by their short names only.
    written = role_file("monitor", "vars/main")["__monitor_stored_or_new"]
    made = {key: trust_as_template(text.replace("ansible.builtin.", "")) for key, text in written.items()}
    return role("monitor", __monitor_kept={"results": list(results)}, made=made).variable("made")


def test_exporters_of_a_web_server() -> None:
    made = _exporter.configure(role("exporter", "web1", nginx_status_listen="unix:/s", apache_status_port="0"), "0.11")
    node, nginx = made["daemons"]
    assert "--collector.filesystem" in node["arguments"] and "--collector.ipvs" not in node["arguments"]
    assert nginx["arguments"] == ["--web.listen-address=192.0.2.21:9113", "--nginx.scrape-uri=unix:/s:/status"]
    assert made["scrapers"] == ["192.0.2.11", "192.0.2.12", "192.0.2.21"]
    assert made["units"] == [
        *("php*-fpm", "apache2", "nginx", "ha-web-scheduler"),
        *("ha-web-queue.socket", "ha-web-cache-lock", "ha-web-purge", "ha-web-releases"),
    ]


def test_only_members_of_the_database_read_its_folder() -> None:
    topology = with_database("db1")
    member, other = (
        _exporter.configure(role("exporter", one, ha_web_topology=topology), "0.11") for one in ("db1", "web1")
    )
    assert "--collector.textfile.directory=/etc/ha-web-exporter/textfiles/*" in member["daemons"][0]["arguments"]
    assert member["links"] == [
        {"path": "/etc/ha-web-exporter/textfiles/node", "src": "/var/lib/prometheus/node-exporter"},
        {"path": "/etc/ha-web-exporter/textfiles/database", "src": "/run/ha-web-database"},
    ]
    assert member["units"] == ["keepalived", "mariadb", "ha-web-database-watcher"]
    assert "--collector.textfile.directory=/var/lib/prometheus/node-exporter" in other["daemons"][0]["arguments"]
    assert other["links"] == []


def test_exporters_refuse_a_stranger_and_a_weak_secret() -> None:
    errors = _exporter.configure(role("exporter", "other", exporter_peer_secret="guessable"), "0.11")["errors"]
    assert "other: is not a node" in errors and "hexadecimal" in errors and "guessable" not in errors


def test_credentials_that_any_host_has_are_kept() -> None:
    assert credentials({"unreachable": True}, printed("a" * 64 + "\n"), printed("# x\nadmin:$6$h\n")) == KEPT
    made = _monitor.configure(role("monitor"), KEPT)
    assert (made["passwords"], made["hashes"]) == ({}, {"admin": "$6$h"})
    made = _monitor.configure(
        role("monitor", monitor_users=[{"name": "o", "role": "viewer", "password": "p" * 12}]), KEPT
    )
    assert (made["passwords"], made["hashes"]) == ({"o": "p" * 12}, {})


def test_new_credentials() -> None:
    new, other = credentials(printed("short"), printed("sysadmin:$6$h")), credentials()
    assert re.fullmatch("[0-9a-f]{64}", new["secret"]) and re.fullmatch("[0-9A-Za-z]{24}", new["password"])
    assert new["secret"] != other["secret"] and new["password"] != other["password"]


def test_the_page_may_listen_on_a_vip_that_it_does_not_hold() -> None:
    assert _monitor.configure(role("monitor"), KEPT)["sysctl"] == {"net.ipv4.ip_nonlocal_bind": 1}


def test_peers_see_no_key_and_trust_no_authority() -> None:
    own = certificate("monitor.example.org")
    key, shown = _monitor.configure(role("monitor", monitor_certificate=own, monitor_key=KEY_TEXT), KEPT)["tls_files"]
    assert "PRIVATE KEY" in key["content"] and shown == {"file": "certificate.pem", "content": own}
    public = "-----BEGIN PUBLIC KEY-----\nMFkw\n-----END PUBLIC KEY-----"
    results = [printed(own + certificate("authority.example.org")), {"item": "off"}, printed("", "empty")]
    results.append(printed(f"{public}\n", "lvs2"))
    hostvars = {"lvs1": {"__monitor_certificates": {"results": results}}}
    trusted = role("monitor", hostvars=hostvars, __monitor_first="lvs1").variable("__monitor_trusted")
    assert trusted == [{"host": "lvs1", "pem": own.strip()}, {"host": "lvs2", "pem": public}]
