# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What the role nfs reads from a host, removes, and moves."""

from __future__ import annotations

import pytest
from ansible_collections.lvs.ha_web.plugins.modules import nfs_info
from ansible_collections.lvs.ha_web.plugins.plugin_utils import _nfs


@pytest.mark.parametrize(
    ("fstab", "version3"), [("s:/a /a nfs rw,nfsvers=3 0 0", True), ("#s:/a /a nfs vers=3", False)]
)
def test_what_a_host_has_of_nfs(tmp_path, fstab, version3):
    export = "# a, /etc/systemd/system\n/systemd/system \\\n    192.0.2.21(rw) \\\n    2001:db8::1(rw)"
    files = {
        "fstab": fstab,
        "exports": "# /example\n\n /theirs *(ro)\n",
        "exports.d/own.exports": f"{export}\n\n# gone, /etc/gone\n/gone \\\n    192.0.2.21(rw)\n",
        "systemd/system/a.mount": "# ours\nWhat=s:/a\n",
        "systemd/system/b.mount": "",
    }
    for name, text in files.items():
        (tmp_path / "etc" / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / "etc" / name).write_text(text)
    assert nfs_info.read(tmp_path, tmp_path / "etc/exports.d/own.exports", "# ours") == {
        "version3": version3,
        "exports": True,
        "clients": ["192.0.2.21", "2001:db8::1"],
        "foreign": ["/theirs *(ro)"],
        "units": ["a.mount"],
        "sources": ["s:/a"],
        "exported": [{"name": "a", "root": "/etc", "path": "/systemd/system", "text": export}],
    }


def test_old_shares_stay_mounted_unless_they_are_in_the_way():
    units = ["srv-a.mount", "srv-b.mount", "srv-c-d.mount", "srv-e.mount"]
    declared = ["srv-a-b.mount", "srv-c.mount", "srv-e.mount"]
    assert _nfs.obsolete_units(units, declared, later=True) == ["srv-a.mount", "srv-c-d.mount"]
    assert _nfs.obsolete_units(units, declared, later=False) == units[:3]


def test_parts_in_a_move():
    def part(host, *present):
        return {key: names for key, names in _nfs.moves(hosts, host, present, mounts).items() if names}

    mounts = [{"name": "www", "source": "new:/"}]
    new = {"group_names": ["web"], "ha_web_topology": {"shares": [{"name": "www", "clients": ["a", "b", "c"]}]}}
    old = {**new, "__nfs_tried": {"moving": ["www"]}}
    hosts = {"a": new, "b": {**old, "__nfs_copied": {"moving": ["www"]}}, "c": old}
    assert [part(host, *hosts) for host in hosts] == [{}, {"copies": ["www"], "seals": ["www"]}, {"seals": ["www"]}]
    assert part("c", "c")["absent"] == ["a", "b"]
    # It has switched in a run that was cut short: a copy would overwrite what it has written since.
    hosts["a"] = {**new, "__nfs_host": {"sources": ["new:/"]}}
    assert part("b", *hosts) == {}


def test_exports_stay_unless_a_new_one_takes_name_path_or_root():
    exported = [{"name": name, "path": f"/{name}", "root": "/data"} for name in "abc"]
    assert _nfs.former_exports(exported, [{"name": "a", "path": "/b"}], "/data") == exported[2:]
    assert _nfs.former_exports(exported, [], "/other") == []


def test_clients_with_the_same_host_name():
    same = {"ansible_facts": {"nodename": "debian"}}
    assert _nfs.same_name({"a": same, "b": same, "off": {}}, "a", ["a", "b", "off"]) == ["b"]
