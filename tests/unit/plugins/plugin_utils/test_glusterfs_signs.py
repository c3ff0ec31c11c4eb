# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Which shares may begin empty, from the files that hosts have."""

from __future__ import annotations

from pathlib import Path

import pytest
from ansible_collections.lvs.ha_web.plugins.module_utils._glusterfs.traces import traces
from ansible_collections.lvs.ha_web.plugins.plugin_utils._glusterfs.signs import problems

SHARE = "/srv/ha-web/shared"
UNIT = "etc/systemd/system/share.mount"
DEPLOYED = {"var/lib/ha-web/found/nginx/record.json": "{}"}
RELEASE = {"srv/applications/blog/releases/1/index.php": "", "srv/applications/blog/current": Path("releases/1")}
LINK = {"srv/applications/blog/releases/1/content/uploads": Path(SHARE, "blog")}
GALERA = {"var/lib/mysql/grastate.dat": "", "var/lib/mysql/mysql/db.frm": "", "var/lib/mysql/empty/db.opt": ""}
TABLES = {**GALERA, "var/lib/mysql/blog/posts.frm": ""}
EXPORT = {"etc/exports.d/ha-web.exports": "# shared, /srv/export/shared\n"}
FROM_NFS = {UNIT: f"What=10.0.0.5:/shared\nWhere={SHARE}\n"}


def told(top: Path, hosts: dict[str, dict[str, str | Path] | None], new_pool: bool = True) -> str:
    """A host with None does not answer."""
    for host, files in hosts.items():
        for name, content in (files or {}).items():
            file = top / host / name
            file.parent.mkdir(parents=True, exist_ok=True)
            file.symlink_to(content) if isinstance(content, Path) else file.write_text(content)
    found = {host: traces(top / host) for host, files in hosts.items() if files is not None}
    groups = {"web": ["web"], "all": [*hosts.keys() - {"old"}], "retired": [*hosts.keys() & {"old"}]}
    return " ".join(one.message for one in problems({"shared": SHARE}, found, groups, new_pool))


@pytest.mark.parametrize(
    ("hosts", "words"),
    [
        ({"web": {UNIT: f"What=10.0.0.1:/ha-web-shared\nWhere={SHARE}\n", **DEPLOYED}}, "web mounts it"),
        ({"web": {"proc/self/mounts": "10.0.0.1:/ha-web-shared /mnt fuse.glusterfs rw 0 0"}}, "mounts it at /mnt"),
        ({"web": {**DEPLOYED, **RELEASE, **LINK}}, "a release on web links to it"),
        ({"web": {}, "old": {"srv/ha-web/bricks/ha-web-shared/.glusterfs/x": ""}}, "old has the brick"),
        ({"web": {}, "old": {"var/lib/glusterd.uninstalled/vols/ha-web-shared/info": ""}}, "old knows its volume"),
        (
            {"web": {}, "a": {"proc/self/mounts": "/dev/b /m/n/o xfs", "m/n/o/p/ha-web-shared/.glusterfs/x": ""}},
            "m/n/o/p/ha-web-shared",
        ),
        ({"web": {"proc/self/mounts": f"filer:/by-hand {SHARE} nfs4"}}, "web has filer:/by-hand at"),
        ({"web": {}, "nfs": EXPORT}, "nfs exports it"),
    ],
)
@pytest.mark.parametrize("new_pool", [True, False])
def test_sign_of_the_share(tmp_path: Path, hosts: dict, words: str, new_pool: bool) -> None:
    assert words in told(tmp_path, hosts, new_pool)


@pytest.mark.parametrize(
    ("hosts", "words"),
    [
        ({"web": RELEASE}, "web has releases of blog"),
        ({"web": {}, "db": TABLES}, "db has the database blog."),
        ({"web": None, "store": {}}, "web could not be searched"),
        ({"web": {}, "db": None, "old": None}, "db and old could not be searched"),
    ],
)
def test_sign_of_the_cluster_counts_only_without_any_volume(tmp_path: Path, hosts: dict, words: str) -> None:
    assert words in told(tmp_path / "new", hosts)
    assert not told(tmp_path / "old", hosts, new_pool=False)


PASSING = {
    "bare hosts": {"web": {}, "store": {}},
    "an interrupted first deployment": {"web": {}, "db": GALERA},
    "the first share of a site that serves": {"web": {**DEPLOYED, **RELEASE}, "db": TABLES, "old": None},
    "a move from NFS": {"web": {**FROM_NFS, **RELEASE, **LINK}, "db": TABLES, "nfs": EXPORT},
    "another share's brick": {"web": {"srv/ha-web/bricks/ha-web-shared2/.glusterfs/x": ""}},
    "a copy within a share, which is not entered": {
        "web": {"proc/self/mounts": "10.0.0.5:/x /mnt nfs4", "mnt/ha-web-shared/.glusterfs/x": ""}
    },
}


@pytest.mark.parametrize("hosts", PASSING.values(), ids=PASSING)
def test_share_that_is_new(tmp_path: Path, hosts: dict) -> None:
    assert not told(tmp_path, hosts)
