# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""A hand-made pair with VIPs alone is adopted, operated, changed and given back."""

from __future__ import annotations

import json
import shlex
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import pytest
from lab import playbook
from lab.bench.site import anew
from lab.cluster import Cluster
from lab.measure.load import Load
from lab.measure.monitor import OPERATOR, Monitor, codes
from lab.measure.monitor_page import photograph
from lab.measure.watch import Watch
from lab.on_call import SHARED
from lab.report import wait_for

VIP, SECOND = "10.90.41.100", "10.90.41.101"
CONF = "/etc/keepalived/keepalived.conf"
MAIN = """\
$VRID=61
vrrp_script proxy {
    script "systemctl is-active --quiet proxy"
}
include conf.d/*.conf
"""
ROUTER = f"""\
vrrp_instance VI_1 {{
    interface eth0
    virtual_router_id $VRID
    @lvs1 priority 150
    @lvs2 priority 100
    authentication {{
        auth_type PASS
        auth_pass "s{{{{#$1"
    }}
    track_script {{ proxy }}
    virtual_ipaddress {{
        {VIP}/24
        {SECOND}/24
    }}
}}
"""
# The comment is in GBK.
SET_UP = f"""
mkdir --parents /etc/keepalived/conf.d /srv/proxy
hostname >/srv/proxy/static.txt
{{ printf '# \\270\\272\\324\\330\\n'; printf %s {shlex.quote(MAIN)}; }} >{CONF}
printf %s {shlex.quote(ROUTER)} >/etc/keepalived/conf.d/router.conf
printf '[Service]\\nExecStart=python3 -m http.server --directory /srv/proxy 80' >/etc/systemd/system/proxy.service
systemctl start proxy
systemctl enable --now keepalived
"""
# The old holder gives the VIP up when it hears the new one.
MOVES_S = 0.5


class Pair:
    """The nodes, and a folder for inventories."""

    def __init__(self, cluster: Cluster, folder: Path) -> None:
        self.cluster, self.folder = cluster, folder
        (folder / "host_vars").mkdir()
        for node in cluster.directors:
            (folder / f"host_vars/{node}.yml").write_text(f"ansible_host: {cluster.container_name(node)}")

    def run(self, inventory: dict[str, Any] | str, book: str, *arguments: str, refused: bool = False) -> str:
        reached = {
            "ansible_connection": "docker",
            "ansible_python_interpreter": "/usr/bin/nice -n 19 /usr/bin/python3",
        }
        operator = {"name": OPERATOR[0], "password": OPERATOR[1], "role": "operator"}
        lab = {"monitor_users": [operator], "packages_cache_valid_time": 31536000}
        files = [self.folder / "site.yml", self.folder / "lab.yml"]
        files[1].write_text(json.dumps({"all": {"vars": reached | lab}}))
        files[0].write_text(inventory if isinstance(inventory, str) else json.dumps(inventory))
        call = playbook.refused if refused else playbook.output
        return call(self.cluster.engine, files[0], f"lvs.ha_web.{book}", f"--inventory={files[1]}", *arguments)

    def adopt(self, *nodes: str) -> str:
        file = self.folder / f"adopted-{len(nodes)}.yml"
        said = self.run({"all": {"hosts": dict.fromkeys(nodes)}}, "adopt", "-vvv", "--diff", "-e", f"write_to={file}")
        assert "Not carried over as it was: 0" in said or len(nodes) == 1, said
        assert "#$1" not in said
        return file.read_text()

    def holders(self, vip: str = VIP) -> list[str]:
        look = f"ip -oneline address show to {vip} dev eth0"
        return [one for one in self.cluster.directors if self.cluster.run(one, look)]

    def settles_on(self, holder: str) -> None:
        wait_for(f"the VIPs on {holder} alone", lambda: self.holders() == self.holders(SECOND) == [holder], 30)

    @contextmanager
    def serving(self, *, loses: int = 0) -> Iterator[None]:
        """Meanwhile there is one master, and no more requests fail than that."""
        with Watch(self.cluster) as watch, Load(self.cluster, "/static.txt", rate=5, timeout=10) as load:
            yield
            # Longer than a backup takes to miss a master.
            load.wait_for_requests(30)
            load.stop()
            shared = watch.shared_vip_s("lvs1")
        failed = [one for one in load.samples() if one.failed]
        print(f"{len(failed)} of {len(load.samples())} requests failed; two holders for {shared:.2f} s")
        assert len(failed) <= loses
        assert shared < MOVES_S
        self.settles_on("lvs1")


@pytest.fixture(scope="module")
def pair(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Pair]:
    made = Pair(Cluster(Path(__file__).with_name("takeover")), tmp_path_factory.mktemp("inventories"))
    anew(made.cluster, print)
    for node in made.cluster.directors:
        made.cluster.run(node, SET_UP)
    made.settles_on("lvs1")
    yield made
    playbook.output(made.cluster.engine, made.cluster.inventory, SHARED / "destroy.yml")


@pytest.fixture(scope="module")
def both(pair: Pair) -> str:
    return pair.adopt("lvs1", "lvs2")


def declared(**changes: Any) -> dict[str, Any]:
    """The same VIPs, as one would write them."""
    router = {"name": "proxy", "vips": [VIP, SECOND], "track_scripts": ["proxy"], "advert_interval": 1}
    script = {"name": "proxy", "script": "/usr/bin/systemctl is-active --quiet proxy"}
    hosts = {"lvs1": {"ha_web_address": "10.90.41.11"}, "lvs2": {"ha_web_address": "10.90.41.12"}}
    variables = {"ha_web_virtual_routers": [router], "ha_web_scripts": [script], **changes}
    return {"all": {"vars": variables, "children": {"directors": {"hosts": hosts}}}}


def follows_the_proxy(pair: Pair) -> None:
    pair.cluster.run("lvs1", "systemctl stop proxy")
    pair.settles_on("lvs2")
    pair.cluster.run("lvs1", "systemctl start proxy")
    pair.settles_on("lvs1")


@pytest.mark.usefixtures("both")
@pytest.mark.step
def test_one_director_runs_beside_its_hand_made_peer(pair: Pair) -> None:
    alone = pair.adopt("lvs1")
    with pair.serving():
        pair.run(alone, "site")
    assert "Ansible managed" in pair.cluster.run("lvs1", f"head -1 {CONF}")
    follows_the_proxy(pair)


@pytest.mark.step
def test_the_other_follows(pair: Pair, both: str) -> None:
    with pair.serving():
        pair.run(both, "site")
    follows_the_proxy(pair)
    assert not any(playbook.recap(pair.run(both, "site")).values())
    assert "No finding." in pair.run(both, "audit")
    monitor = Monitor(pair.cluster, OPERATOR)
    monitor.wait_until("no finding", lambda state: not codes(state))
    photograph(monitor, "", "monitor-vip-alone")


def test_operations(pair: Pair, both: str) -> None:
    with pair.serving(loses=2):
        pair.run(both, "switchover")
        pair.settles_on("lvs2")
        pair.run(both, "switchover", "-eback=true")
        pair.run(both, "rolling_update", "-etier=directors", "-ekeepalived_restart=true")
    assert "tier web has no host" in pair.run(both, "rolling_update", refused=True)
    assert "there is none" in pair.run(both, "rehearse_failover", "-erehearse_confirm=true", refused=True)


@pytest.mark.step
def test_all_vrrp_settings_change(pair: Pair) -> None:
    """The router starts anew, which takes as long as a failover."""
    with pair.serving(loses=25):
        pair.run(declared(), "site")
    follows_the_proxy(pair)


def test_second_vip_is_advertised(pair: Pair) -> None:
    inventory = declared()
    inventory["all"]["vars"]["ha_web_virtual_routers"][0]["vips"] = [
        {"address": one, "advertised": True} for one in (VIP, SECOND)
    ]
    assert "would not hear each other" in pair.run(inventory, "site", "--limit=lvs2", refused=True)
    with pair.serving():
        pair.run(inventory, "site")


def test_service_is_added_and_removed(pair: Pair) -> None:
    service = {"name": "ssh", "address": VIP, "ports": [22], "real_servers": ["10.90.41.21"], "check": "ping"}
    with pair.serving(loses=2):
        pair.run(declared(ha_web_virtual_services=[service]), "site")
        assert "-r 10.90.41.21:22" in pair.cluster.run("lvs1", "ipvsadm --save --numeric")
        pair.run(declared(ha_web_virtual_services=[]), "site")
    assert not pair.cluster.run("lvs1", "ipvsadm --save --numeric; ipvsadm --list --daemon")
    assert "No finding." in pair.run(declared(), "audit")
    Monitor(pair.cluster, OPERATOR).wait_until("no finding", lambda state: not codes(state))


def test_uninstall_gives_the_hand_made_pair_back(pair: Pair) -> None:
    pair.run(declared(), "uninstall", "-euninstall_confirm=true")
    for node in pair.cluster.directors:
        assert pair.cluster.run(node, f"tail -n +2 {CONF}") == MAIN
    pair.settles_on("lvs1")
