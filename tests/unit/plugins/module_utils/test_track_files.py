# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What the numbers in track files mean, and which of them a name stands for."""

from __future__ import annotations

import re
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.lvs.ha_web.plugins.module_utils import _track_files
from ansible_collections.lvs.ha_web.plugins.module_utils import _track_paths as control
from ansible_collections.lvs.ha_web.plugins.plugin_utils._topology.build import build
from hypothesis import given
from hypothesis import strategies as st
from unit.support.topology_inventories import long, service

SERVICES: list[dict[str, Any]] = build(
    long(
        service(name="web", ports=[80, 443]),
        service(name="api", ports=[8080], real_servers=[{"name": "web2", "weight": 3}]),
    )
).as_dict()["virtual_services"]


@pytest.mark.parametrize(
    ("name", "services", "found"),
    [
        ("web1", [], ["web 80", "web 443"]),
        ("web2", [], ["web 80", "web 443", "api 8080"]),
        ("192.0.2.22", [], ["web 80", "web 443", "api 8080"]),
        ("web2", ["api"], ["api 8080"]),
        ("web2", ["web", "api"], ["web 80", "web 443", "api 8080"]),
    ],
)
def test_name_stands_for(name: str, services: list[str], found: list[str]) -> None:
    chosen = _track_files.choose(SERVICES, name, services)
    assert [f"{one.service['name']} {one.service['port']}" for one in chosen] == found


@pytest.mark.parametrize(
    ("name", "services", "words"),
    [
        ("web9", [], "web9 is no real server of any virtual service. Real servers are: web1, web2."),
        ("web1", ["api"], "web1 is no real server of virtual service api. Real servers are: web2."),
        ("web1", ["shop"], "shop is no virtual service. Services are: api, web."),
    ],
)
def test_name_that_stands_for_nothing(name: str, services: list[str], words: str) -> None:
    with pytest.raises(ValueError, match=words.replace(".", r"\.")):
        _track_files.choose(SERVICES, name, services)


def test_ports_of_a_service_share_a_file_and_services_do_not() -> None:
    files = {server["track_file"] for one in SERVICES for server in one["real_servers"] if server["name"] == "web2"}
    assert files == {f"{control.FOLDER}/servers/web/web2", f"{control.FOLDER}/servers/api/web2"}


@given(st.text(min_size=1), st.ip_addresses(v=4).map(str))
def test_no_name_leads_out_of_the_folder(name: str, address: str) -> None:
    file = Path(control.server_file("web", name, address))
    assert file.parent == Path(control.FOLDER, "servers/web")
    assert file.name in (name, address)


@given(st.integers(0, 65535), st.integers(0, 65535))
def test_weight_becomes_what_is_wanted(declared: int, wanted: int) -> None:
    number = _track_files.added("enabled", wanted, declared)
    assert _track_files.effective(declared, number) == wanted
    assert _track_files.state_of(number) == "enabled"
    assert _track_files.added("enabled", None, declared) == 0
    for state in ("drained", "updating"):
        number = _track_files.added(state, None, declared)
        assert (_track_files.effective(declared, number), _track_files.state_of(number)) == (0, state)


def test_file_is_replaced_and_nothing_is_left_beside_it(tmp_path: Path) -> None:
    file = tmp_path / "web1"
    with pytest.raises(_track_files.TrackFileError, match=r"Run site\.yml first"):
        _track_files.read(str(file))
    for number in (0, -100_000, 5):
        _track_files.write(str(file), number)
        assert _track_files.read(str(file)) == number
    assert [(one.name, one.stat().st_mode & 0o777) for one in tmp_path.iterdir()] == [("web1", 0o644)]
    file.write_text("much\n")
    with pytest.raises(_track_files.TrackFileError, match="no number"):
        _track_files.read(str(file))


def test_orders_follow_a_server_to_its_new_name(tmp_path: Path) -> None:
    rendered = (Path(__file__).parents[3] / "integration/keepalived/short.conf").read_text()
    configuration = rendered.replace(f"{control.FOLDER}/servers/web", str(tmp_path))
    addresses = {name: address for address, name in re.findall(r"real_server (\S+) .*# (\S+)", rendered)}
    for name, number in ("web1", 2), ("web2", _track_files.DRAINED):
        (tmp_path / name).write_text(f"{number}\n")
    servers = {"web1": addresses["web1"], "renamed": addresses["web2"], "new": "198.51.100.1"}
    declared = [{"real_servers": [{"track_file": f"{tmp_path}/{name}", "address": at} for name, at in servers.items()]}]
    kept = {f"{tmp_path}/web1": 2}
    assert _track_files.orders(declared, configuration) == {**kept, f"{tmp_path}/renamed": _track_files.DRAINED}
    (tmp_path / "renamed").write_text("0\n")
    assert _track_files.orders(declared, configuration) == kept
    services = [
        {"real_servers": [{"track_file": f"{tmp_path}/www/{name}", "address": at} for name, at in servers.items()]}
    ]
    assert _track_files.orders(services, configuration) == {f"{tmp_path}/www/renamed": _track_files.DRAINED}
