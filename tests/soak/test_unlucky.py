# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Controllers that stall or die in a change of VRRP, a power loss during a run, and nodes with a strict umask."""

from __future__ import annotations

import json
import os
import signal
from contextlib import contextmanager

import pytest
from lab import playbook
from lab.bench import site as bench_site
from lab.cluster import Cluster
from lab.faults.scene import TOLERANCE_S
from lab.measure.load import FILE, Load
from lab.measure.watch import Watch
from lab.report import wait_for
from lab.settings import REPO

SITE = "lvs.ha_web.site"
DIRECTORS = ("--tags=keepalived", "--limit=directors")
MASTER, BACKUP = "lvs1", "lvs2"
RATE = 20
# Twice as long as the guard leaves all to the playbook, and more.
STALL_S = 70
PYTHON = "/usr/local/bin/python-with-umask"
MODES = r"""
find /etc /opt /srv /usr/local /var/lib /var/log /var/www /run/ha-web* -xdev ! -type l \
  \( -path /var/lib/prometheus/\* -o -path /var/log/journal -o -name __pycache__ \) -prune -o -printf '%p %m\n'
true
"""
# Folders as a bare node has them, on ext4. That commits its journal when somebody asks, and writes data later.
DISK = r"""
set -e
command -v mkfs.ext4 || apt-get install --yes --quiet e2fsprogs
modprobe loop
test -e /dev/loop-control || mknod /dev/loop-control c 10 237
for number in $(seq 0 31); do test -e /dev/loop$number || mknod /dev/loop$number b 7 $number; done
truncate --size=32M /disk
mkfs.ext4 -q -F /disk
mount --mkdir -o loop /disk /run/disk
for folder in /etc/keepalived /var/lib/ha-web/found /var/lib/ha-web/track; do
  mkdir --parents /run/disk$folder
  test ! -e $folder/keepalived.config-opts || cp $folder/keepalived.config-opts /run/disk$folder/
  mount --bind /run/disk$folder $folder
done
sync --file-system /run/disk
"""
POWER_LOSS = r"""
set -e
touch /run/disk/of-somebody-else && sync /run/disk/of-somebody-else
cp /disk /disk.copy
mount --mkdir -o loop /disk.copy /run/copy
diff --recursive --brief /run/disk /run/copy || true
"""


@pytest.fixture(scope="module")
def cluster():
    made = Cluster(REPO / "molecule/default/inventory")
    deploy_anew(made, "022")
    yield made
    playbook.output(made.engine, made.inventory, REPO / "molecule/shared/destroy.yml")


def run(cluster, *arguments, how=playbook.output):
    return how(cluster.engine, cluster.inventory, SITE, *arguments)


def deploy_anew(cluster, umask):
    bench_site.anew(cluster, print)
    for node in cluster.nodes:
        script = f'#!/bin/sh\\numask {umask}\\nexec nice -n 19 /usr/bin/python3 "$@"\\n'
        cluster.run(node, f"printf '{script}' >{PYTHON} && chmod 755 {PYTHON}")
    run(cluster, f"--extra-vars=ansible_python_interpreter={PYTHON}")
    cluster.wait_until_healthy(120)


def modes(cluster):
    lines = ((node, line) for node in cluster.nodes for line in cluster.run(node, MODES).splitlines())
    return {(node, line.rpartition(" ")[0]): line.rpartition(" ")[2] for node, line in lines}


@pytest.fixture(scope="module", autouse=True)
def usual_modes(cluster):
    return modes(cluster)


def vrrp(**settings):
    return "--extra-vars=" + json.dumps({"ha_web_virtual_routers": [{"name": "web", **settings}]})


@pytest.fixture
def held(cluster, monkeypatch, tmp_path):
    monkeypatch.setenv("ANSIBLE_LOG_PATH", str(tmp_path / "log"))
    yield lambda task, *arguments: playbook.held(task, cluster.engine, cluster.inventory, SITE, *DIRECTORS, *arguments)
    print("\n".join((tmp_path / "log").read_text().splitlines()[-25:]))


def goes_on(controller):
    os.killpg(controller.pid, signal.SIGCONT)
    return controller.wait(300)


@contextmanager
def one_master(cluster):
    """Never two directors hold the VIP, and no request fails."""
    cluster.wait_until_healthy(master=MASTER)
    with Watch(cluster) as watch, Load(cluster, FILE, RATE) as load:
        yield load
        load.stop()
        print(f"{len(load.samples())} requests, two holders for {watch.shared_vip_s(MASTER)} s")
        assert watch.shared_vip_s(MASTER) < 0.1 + TOLERANCE_S
        assert not [one for one in load.samples() if one.failed]


def is_muted(cluster):
    return cluster.run(BACKUP, f"cat {cluster.topology['standby_file']}").strip() != "0"


def guard_has_ended(cluster):
    return not is_muted(cluster) and "vrrp-guard" not in cluster.run(BACKUP, "ls /var/lib/ha-web")


def test_a_controller_that_stalls_before_the_master_is_reloaded(cluster, held):
    with one_master(cluster) as load, held("Reload the master", vrrp(vrid=52)) as controller:
        load.wait_for_requests(RATE * STALL_S)
        assert is_muted(cluster)
        assert goes_on(controller) == 0
    assert guard_has_ended(cluster)


def test_a_controller_that_stalls_after_it(cluster, held):
    change = vrrp(vrid=53, mode="multicast", version=2, advert_interval=1, authentication="s3cret")
    with one_master(cluster) as load, held("Wait until the master holds the VIPs", change) as controller:
        wait_for("the backup to take part by itself", lambda: guard_has_ended(cluster), STALL_S, every=1)
        load.wait_for_requests(RATE * 10)
        assert goes_on(controller) == 0


def test_a_controller_that_dies_leaves_a_backup_that_takes_over(cluster, held):
    change = vrrp(vrid=54)
    with one_master(cluster), held("Reload the master", change):
        pass
    said = run(cluster, "--tags=keepalived", f"--limit={BACKUP}", change, how=playbook.refused)
    assert "would not hear each other" in " ".join(said.split())
    cluster.power_cycle(BACKUP)
    with one_master(cluster) as load:
        load.wait_for_requests(RATE * 40)
    assert is_muted(cluster)

    lost_at = cluster.unplug(MASTER)
    cluster.kill(MASTER)
    wait_for("the backup to take over", lambda: cluster.the_holder() == BACKUP, 15)
    log = cluster.run(BACKUP, "journalctl --unit=keepalived --output=short-unix --grep='Entering MASTER STATE'")
    taken_at = max(float(line.split()[0]) for line in log.splitlines() if line[0].isdigit())
    print(f"it took over after {taken_at - lost_at:.1f} s")
    cluster.power_on(MASTER)
    cluster.wait_until_healthy(120, master=MASTER)
    wait_for("the guard to end", lambda: guard_has_ended(cluster), 30)


def test_the_next_run_finishes_what_a_dead_controller_has_begun(cluster, held):
    with one_master(cluster):
        with held("Reload the master"):
            pass
        run(cluster, *DIRECTORS)
    assert guard_has_ended(cluster)


def test_a_backup_that_cannot_hear_the_new_adverts_is_stopped(cluster):
    deaf = "add table ip deaf; add chain ip deaf in { type filter hook input priority -9; }"
    cluster.run(BACKUP, f"nft '{deaf}; add rule ip deaf in ip daddr 224.0.0.18 drop'")
    with one_master(cluster):
        said = run(cluster, *DIRECTORS, vrrp(mode="multicast"), how=playbook.refused)
        assert "Until then keepalived is stopped there." in " ".join(said.split())
        cluster.run(BACKUP, "nft delete table ip deaf")
        run(cluster, *DIRECTORS)
    assert guard_has_ended(cluster)
    cluster.wait_until_healthy()


def test_a_power_loss_finds_on_the_disk_what_a_run_has_written(cluster, held):
    cluster.run(BACKUP, DISK)
    with held("Run keepalived, now and at every boot"):
        assert cluster.run(BACKUP, POWER_LOSS) == ""
    assert "vrrp_instance" in cluster.run(BACKUP, "cat /run/copy/etc/keepalived/keepalived.conf")
    for name in ("track/director/standby", "found/keepalived/record.json"):
        assert cluster.run(BACKUP, f"cat /run/copy/var/lib/ha-web/{name}")


def test_a_strict_umask_changes_no_mode(cluster, usual_modes):
    deploy_anew(cluster, "077")
    strict = modes(cluster)
    assert len(strict.keys() & usual_modes.keys()) > 1000
    assert {key: (mode, strict[key]) for key, mode in usual_modes.items() if strict.get(key, mode) != mode} == {}
