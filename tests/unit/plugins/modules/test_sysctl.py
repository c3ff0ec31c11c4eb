# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Kernel parameters, set by the module ensure in a network namespace of the test's own, with ansible-core alone."""

from __future__ import annotations

import os
import subprocess
import sys
from pathlib import Path

from lab.settings import REPO

PLAY = """
- hosts: localhost
  gather_facts: false
  vars:
    ansible_pipelining: true
    file: "{{ playbook_dir }}/link.conf"
    values: {net.ipv4.conf.lo.arp_ignore: 8, net.ipv4.conf.lo.arp_notify: true, net.ipv4.ip_local_port_range: 2000 3001}
    now: "{{ lookup('file', '/proc/sys/net/ipv4/conf/lo/arp_ignore') }}"
  tasks:
    - &set
      lvs.ha_web.ensure: {steps: [sysctl: {sysctl_file: "{{ file }}", values: "{{ values }}"}]}
      register: done
      check_mode: "{{ dry | default(false) }}"
      vars: {dry: true}
    - assert: {that: [done is changed, now != '8', "'notify' not in lookup('file', file)"]}
    - {<<: *set, vars: {}}
    - assert: {that: ["done.changed_names == [file]", now == '8']}
    - {<<: *set, vars: {}}
    - assert: {that: done is not changed}
    - {<<: *set, vars: {file: "{{ playbook_dir }}/new.conf", values: {net.ipv4.conf.lo.arp_ignore: 2}}}
    - {<<: *set, vars: {}}
    - assert: {that: [done is changed, now == '8']}
    - {<<: *set, vars: {values: {net.ipv4.conf.lo.arp_ignore: much}}, ignore_errors: true}
    - {<<: *set, vars: {values: {net.ipv4.nothing: 1}}, ignore_errors: true}
"""
NAME = "net.ipv4.conf.lo.arp_ignore"


def test_parameters_are_set_once_and_wrong_ones_never_reach_the_file(tmp_path: Path) -> None:
    (tmp_path / "play.yml").write_text(PLAY)
    old, new = tmp_path / "old.conf", tmp_path / "new.conf"
    old.write_text(f"# {NAME}=3\n{NAME} = 1\nnet.of.another = 1\n{NAME}=2")
    old.chmod(0o640)
    (tmp_path / "link.conf").symlink_to(old)
    alone = {"ANSIBLE_COLLECTIONS_PATH": str(REPO / ".collections"), "ANSIBLE_COLLECTIONS_SCAN_SYS_PATH": "false"}
    unshare = ["unshare", "--net", *(["--map-root-user"] if os.getuid() else [])]
    done = subprocess.run(
        [*unshare, Path(sys.executable).with_name("ansible-playbook"), "play.yml"],
        cwd=tmp_path,
        env={**os.environ, **alone, "ANSIBLE_STRATEGY": "linear", "ANSIBLE_REMOTE_TMP": str(tmp_path)},
        capture_output=True,
        text=True,
        check=False,
    )
    assert not done.returncode, done.stdout + done.stderr
    assert f"link.conf: the kernel refuses {NAME}=much: Invalid argument." in done.stdout
    assert "link.conf: the kernel has no parameter net.ipv4.nothing." in done.stdout
    assert old.read_text().splitlines() == [
        *(f"# {NAME}=3", f"{NAME}=8", "net.of.another = 1"),
        *("net.ipv4.conf.lo.arp_notify=1", "net.ipv4.ip_local_port_range=2000 3001"),
    ]
    assert new.read_text() == f"{NAME}=2\n"
    assert [file.stat().st_mode & 0o777 for file in (old, new)] == [0o640, 0o644]
