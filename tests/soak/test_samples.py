# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""keepalived's own samples and the inventories that `adopt` makes of them: the same table in the kernel."""

from __future__ import annotations

import json
import re
import shlex

import pytest
from ansible_collections.lvs.ha_web.plugins.plugin_utils._adopt.inventory import adopt
from lab.cluster import Cluster
from unit.support.adopted import ADDRESSES, topology
from unit.support.keepalived_conf import render

SAMPLES = """
import json, pathlib, subprocess, tempfile
with tempfile.TemporaryDirectory() as folder:
    subprocess.run("apt-get download keepalived && dpkg-deb --extract *.deb .", shell=True, check=True, cwd=folder,
                   stdout=subprocess.DEVNULL)
    files = pathlib.Path(folder, "usr/share/doc/keepalived/samples").glob("keepalived.conf.*")
    print(json.dumps({file.name.removeprefix("keepalived.conf."): file.read_text() for file in files}))
"""
# In a network of its own, where whoever is asked stays silent: for some seconds no server fails its check.
TABLE = """
ip link set lo up
ip route add default dev lo
ip -6 route add default dev lo
keepalived --check --dont-fork --log-console --pid /tmp/one.pid --checkers_pid /tmp/two.pid --use-file /tmp/sample \
    >/tmp/said 2>&1 &
until grep -q 'Startup complete' /tmp/said; do sleep 0.1; done
until now=$(ipvsadm --save --numeric | sort); test "$now" -a "$now" = "$before"; do before=$now; sleep 0.3; done
echo "$now"
"""
# Debian 13's keepalived itself never gets beyond its sample of several hosts in one check.
ENDLESS = "SMTP_CHECK"


@pytest.fixture(scope="module")
def cluster(small_cluster: Cluster) -> Cluster:
    return small_cluster


def table(cluster: Cluster, text: str) -> list[str]:
    alone = f"timeout --kill-after=1 60 unshare --net --pid --fork --kill-child --mount-proc sh -c {shlex.quote(TABLE)}"
    return cluster.run("lvs2", f"printf %s {shlex.quote(text)} >/tmp/sample; {alone}").splitlines()


def test_same_table(cluster: Cluster) -> None:
    samples = json.loads(cluster.run("lvs2", f"python3 -c {shlex.quote(SAMPLES)}"))
    compared = 0
    for name, sample in samples.items():
        # With the word, servers enter when they have passed.
        text = re.sub(r"(?m)^\s*alpha\s*$", "", sample)
        if not re.search(r"(?m)^\s*virtual_server\b", text) or name == ENDLESS:
            continue
        found = adopt({"lvs1": text}, ADDRESSES)
        variables = found.inventory["all"]["vars"]
        variables["ha_web_monitor"] = False
        if name == "fwmark":
            assert "Set ha_web_vip" in found.left[0]
            variables["ha_web_vip"] = "192.0.2.100"
        before, after = table(cluster, text), table(cluster, render(topology(found)))
        print(f"{name}: {len(before)} lines")
        assert before
        assert after == before, name
        compared += 1
    assert compared >= 10
