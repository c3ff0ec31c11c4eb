# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Disks that are full, or can only be read since an error: ext4 in a file of the node, until its next boot."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from pathlib import Path

import pytest
from lab.on_call import Desk

ALL = "/var /tmp /root /etc"
# What runs writes to the disk from its next start on.
DISK = r"""
set -e
command -v mkfs.ext4 || apt-get install --yes --quiet e2fsprogs
modprobe loop
test -e /dev/loop-control || mknod /dev/loop-control c 10 237
for number in $(seq 0 31); do test -e /dev/loop$number || mknod /dev/loop$number b 7 $number; done
truncate --size=$(($(du --summarize --one-file-system --total -m $folders | tail -n 1 | cut -f1) * 11 / 10 + 80))M /disk
mkfs.ext4 -q -F -m 0 -b 4096 /disk
mount --mkdir -o loop,errors=remount-ro /disk /run/disk
rm /disk
for folder in $folders; do
  nice cp --archive --one-file-system --parents $folder /run/disk/
  mount --bind /run/disk$folder $folder
done
systemctl restart systemd-journald $(systemctl list-units --plain --no-legend --state=running 'ha-web-notify*' \
  'ha-web-ipvs*' 'ha-web-monitor*.service' 'prometheus*.service' keepalived.service nginx.service 'php*' \
  apache2.service | cut -d' ' -f1)
"""
# Also what the file system holds back until it has written.
FILL = "cd /run/disk; fallocate -l 9G full; for n in 1 2 3; do sync -f .; dd if=/dev/zero of=full$n bs=4k; done; true"
FREE = "rm /run/disk/full*"
ERROR = "echo lab >/sys/fs/ext4/$(basename $(findmnt -no SOURCE /run/disk))/trigger_fs_error; ! touch /run/disk/file"

Disks = Callable[..., None]


@pytest.fixture
def disks(desk: Desk) -> Iterator[Disks]:
    """Gives nodes a disk for the folders that are named."""
    nodes: list[str] = []

    def give(**folders: str) -> None:
        nodes.extend(folders)
        for node, names in folders.items():
            list(desk.cluster.stream(node, ["sh", "-c", f"folders='{names}'{DISK}"]))
        desk.cluster.wait_until_healthy(180)

    yield give
    for node in filter(desk.cluster.is_up, nodes):
        desk.cluster.kill(node)


@pytest.fixture
def plain(desk: Desk, tmp_path: Path) -> Desk:
    """A controller without Mitogen, which needs less of a node's disk than Ansible does."""
    made = desk.copy(tmp_path, ANSIBLE_STRATEGY="linear", ANSIBLE_PIPELINING="true")
    made.edit_hosts("/usr/bin/nice -n 19 ", "")
    return made


def test_full_disks(desk: Desk, plain: Desk, disks: Disks) -> None:
    """Of the master and of a web server; of the backup and of another web server /var/log alone."""
    cluster = desk.cluster
    full = {"lvs1": ALL, "web1": ALL, "lvs2": "/var/log", "web2": "/var/log"}
    disks(**full)
    with desk.visitors():
        for node in full:
            cluster.run(node, FILL)
        assert "ansible_pipelining=true" in plain.findings("--limit=web1", "-e", "{ansible_pipelining: false}")
        plain.run("drain", "-e", "node=web1")
        assert desk.weights("web1") == {0}
        plain.run("restore", "-e", "node=web1")
        for holder, *arguments in (("lvs2",), ("lvs1", "-e", "back=true")):
            plain.run("switchover", *arguments, "-e", "ha_web_probe_host=")
            assert cluster.the_holder() == holder
        found = plain.findings("--limit=lvs1,web2")
        assert "lvs1 /var/lib: is full" in found
        assert "web2 /var/log: is full" in found
        size = desk.change()
        said = desk.refused("site")
        assert "/etc is not writable: No space left on device. Nothing was changed here." in said
        assert "NOT DONE: lvs1, web1." in said
        assert desk.changed(size) == ["web2", "web3"]
        for node in full:
            desk.monitor_says(node, "is full")
        for node in full:
            cluster.run(node, FREE)
        desk.run("site", "--tags=nginx", "--limit=web1")
        assert desk.changed(size) == cluster.web
        desk.monitor.wait_until("that all is well", lambda state: not state["findings"], 90)


def test_file_systems_turn_read_only(desk: Desk, plain: Desk, disks: Disks) -> None:
    """Of a web server, and of the director that a drain comes to last, while it holds the VIP."""
    cluster = desk.cluster
    disks(lvs2=ALL, web1=ALL)
    desk.run("switchover", "-e", "ha_web_probe_host=")
    with desk.visitors():
        for node in "lvs2", "web1":
            cluster.run(node, ERROR)
        assert "Shut the director down" in plain.refused("drain", "-e", "node=web1")
        assert desk.weights("web1") == {1}
        plain.run("switchover", "-e", "back=true", "-e", "ha_web_probe_host=")
        assert cluster.the_holder() == "lvs1"
        assert "web1 /var/lib: can only be read" in plain.findings("--limit=web1")
        size = desk.change()
        said = desk.refused("site", "--tags=nginx")
        assert "/etc is not writable: Read-only file system. Nothing was changed here." in said
        assert "NOT DONE: lvs2, web1." in said
        assert desk.changed(size) == ["web2", "web3"]
        for node in "lvs2", "web1":
            desk.monitor_says(node, "is read-only")
        cluster.shut_down("lvs2")
        plain.run("drain", "-e", "node=web1")
        assert desk.weights("web1") == {0}
        desk.run("restore", "-e", "node=web1")
