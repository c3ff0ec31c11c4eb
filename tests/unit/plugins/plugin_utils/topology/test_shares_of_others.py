# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Shares that others serve: what is declared, the units, and who does what in a move."""

from __future__ import annotations

from dataclasses import asdict
from pathlib import Path

import jinja2
import pytest
from ansible_collections.lvs.ha_web.plugins.plugin_utils._nfs import client
from ansible_collections.lvs.ha_web.plugins.plugin_utils._topology.build import build
from unit.support.topology_inventories import report_of, short

UNIT = Path(__file__).parents[5] / "roles/nfs/templates/share.mount.j2"
FILER = {"name": "www", "server": "192.0.2.60", "path": "/var/log/www"}
GLUSTER = {"name": "www", "type": "glusterfs", "server": ["192.0.2.41", "b", "c.example.com"], "path": "/web/www"}
CEPH = {"name": "www", "type": "cephfs", "server": ["192.0.2.41", "2001:db8::42"], "path": "/", "user": "client.web"}
DATA = "noatime,nosuid,nodev,noexec"
NFS = f"rw,softerr,timeo=30,retrans=1,actimeo=0,{DATA},retry=0"


def web1(share):
    return build(short(ha_web_shares=[share])).nodes["web1"]


@pytest.mark.parametrize(
    ("share", "source", "kind", "options", "port"),
    [
        (FILER, "192.0.2.60:/var/log/www", "nfs4", f"vers=4,{NFS}", 2049),
        ({**FILER, "server": "fs.example.com", "path": "/"}, "fs.example.com:/", "nfs4", f"vers=4,{NFS}", 2049),
        ({**FILER, "server": "nas", "type": "nfs"}, "nas:/var/log/www", "nfs4", f"vers=4,{NFS}", 2049),
        ({**FILER, "mount_options": ["nfsvers=3"]}, "192.0.2.60:/var/log/www", "nfs", f"nfsvers=3,{NFS}", 2049),
        (
            GLUSTER,
            "192.0.2.41:/web/www",
            "glusterfs",
            f"rw,attribute-timeout=0,entry-timeout=0,direct-io-mode=enable,{DATA},backup-volfile-servers=b:c.example.com",
            24007,
        ),
        (
            {**CEPH, "mount_options": ["ms_mode=secure"]},
            "192.0.2.41,[2001:db8::42]:/",
            "ceph",
            f"rw,name=web,recover_session=clean,{DATA},ms_mode=secure,secretfile=/etc/ha-web-storage/www.key",
            3300,
        ),
    ],
)
def test_unit(share, source, kind, options, port):
    (mount,) = client([asdict(one) for one in web1(share).mounts])["external"]
    text = jinja2.Template(UNIT.read_text()).render(item=mount)
    assert f"What={source}\nWhere=/srv/ha-web/www\nType={kind}\nOptions={options},nofail,_netdev\n" in text
    assert mount["port"] == port


def test_only_a_server_of_version_3_is_let_in():
    def opened(share):
        return [(one.protocol, one.ports, one.sources) for one in web1(share).openings if one.purpose == "storage"]

    assert opened(FILER) == opened(GLUSTER) == opened(CEPH) == []
    ports = ["111", "32765", "32766"]
    assert opened({**FILER, "mount_options": ["vers=3"]}) == [(one, ports, ["192.0.2.60"]) for one in ("tcp", "udp")]


@pytest.mark.parametrize(
    ("share", "words"),
    [
        ({**FILER, "path": None}, "no path."),
        ({**FILER, "type": "smb"}, 'unknown type "smb"'),
        ({**FILER, "server": "192.0.2.300"}, "is no address or DNS name"),
        ({**FILER, "server": "nas:/www"}, "without port and path"),
        ({**FILER, "server": "192.0.2.31"}, "Write server: store1"),
        ({**FILER, "server": ["a", "b"]}, "NFS has one server"),
        ({**FILER, "server": "nas.example.com", "mount_options": ["vers=3"]}, "Write its address"),
        ({**FILER, "owner": "shop"}, "owner is for hosts of the group storage"),
        ({**FILER, "user": "web"}, "user is for type: cephfs"),
        ({**FILER, "mount": "/etc/www"}, "belongs to the system"),
        ({**GLUSTER, "server": None}, "no server."),
        ({**GLUSTER, "server": []}, "no server."),
        ({**GLUSTER, "server": "2001:db8::41"}, "Write its DNS name"),
        ({**GLUSTER, "server": "store1"}, "out of the group storage"),
        ({**CEPH, "user": None}, "no user."),
        ({**CEPH, "mount_options": ["acl,secret=hush+=="]}, "nfs_secrets"),
    ],
)
def test_one_error(share, words):
    said = report_of(short(storage={"store1": "192.0.2.31"}, ha_web_shares=[share]))
    assert words in said and len(said.splitlines()) == 3
    assert "hush" not in said
