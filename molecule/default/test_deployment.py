# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The first deployment, by Ansible as users have it: lab/stock.py."""

from __future__ import annotations

from pathlib import Path

from lab import playbook, stock
from lab.cluster import Cluster
from lab.settings import REPO, SOAK

SITE = REPO / "playbooks/site.yml"
# A file that travels alone takes six, and a director has more than a hundred.
MOST_CALLS_FOR_A_HOST = 130
LOGIN = """
- hosts: web1
  gather_facts: false
  tasks:
    - ansible.builtin.shell: test "$(umask) $SUDO_USER" = "0077 admin" && ! runuser -u admin -- sudo -kn true
"""


def test_stock_ansible_deploys_the_cluster(cluster: Cluster) -> None:
    # One host shows that modules arrive by SFTP too, which takes twice as long.
    by_sftp = "web1" if SOAK else "store1"
    with stock.controller(cluster, pipelined=set(cluster.nodes) - {by_sftp}) as controller:
        if not SOAK:
            controller.cache_bytecode()
        (login := controller.home / "login.yml").write_text(LOGIN)
        controller.run(login)
        ran = controller.run("lvs.ha_web.site")
    print(f"{ran.seconds:.0f} s, {ran.calls} calls of SSH and SFTP")
    assert "WARNING]" not in ran.said, ran.said
    assert "turns and drains" not in ran.said
    assert ran.calls < MOST_CALLS_FOR_A_HOST * len(cluster.topology["nodes"])
    cluster.wait_until_healthy()


def test_second_run_changes_nothing(cluster: Cluster) -> None:
    said = playbook.output(cluster.engine, cluster.inventory, SITE)
    assert not any(playbook.recap(said).values()), said


def test_a_director_that_does_not_answer_is_tried_once(cluster: Cluster, tmp_path: Path) -> None:
    (off := tmp_path / "off.yml").write_text("all: {hosts: {lvs2: {ansible_host: nowhere}}}")
    said = playbook.refused(cluster.engine, cluster.inventory, SITE, f"--inventory={off}", "--limit=directors")
    told = [line for line in said.splitlines() if "UNREACHABLE" in line or "ERROR" in line or "ignoring" in line]
    assert told == ["fatal: [lvs2]: UNREACHABLE! => "], said
    assert "NOT DONE: lvs2." in said
