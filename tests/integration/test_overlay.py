# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Two entrances behind a router that drops foreign source addresses, each in a network namespace."""

import ctypes
import os
import shutil
import signal
import socket
import subprocess
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from pathlib import Path
from select import select

import ha_web
import pytest
from ansible_collections.lvs.ha_web.plugins.module_utils._overlay import probe

FILES, SCRIPTS = Path(__file__).with_name("overlay"), Path(ha_web.__file__).with_name("network")
HOSTS = {"host1": "203.0.113.11", "host2": "198.51.100.12"}
VISITOR, FLOATING, VIP = "10.91.9.50", "203.0.113.100", "10.213.0.1"
WAIT_S = 30
# There is no systemd here. As the units do it.
SYSTEMCTL = f"""#!/bin/sh
case "$*" in
list-units*) printf 'ha-web-%s.service\\n' firewall handover overlay ;;
reload*firewall*) nft --file /etc/ha-web/firewall.nft ;;
reload*) unit=${{3#ha-web-}}; {SCRIPTS}/${{unit%.service}}.sh start ;;
is-active*keepalived) ;;
restart*keepalived) ipvsadm --restore </etc/keepalived/table ;;
*) false ;;
esac
"""
FIREWALL = """table inet ha_web; delete table inet ha_web
table inet ha_web { chain input { type filter hook input priority 0; policy drop; iif lo accept; iif != lo accept; }; }
"""
PARAMETERS = "net.ipv4.tcp_fwmark_accept=1\nnet.ipv4.fwmark_reflect=1\nnet.ipv4.conf.all.arp_announce=2\n"
OWN_NETWORK = "ip route replace default via 172.31.1.1 dev eth0 onlink"
STATE = """ip -4 route show table all | grep -v broadcast | sort; ip -4 rule | grep -v default | sort
ip -4 -brief address; ip -oneline link show haweb0; ipvsadm --save --numeric | sort
nft --stateless --terse list ruleset | sort
cd /proc/sys/net/ipv4; grep . *fwmark_accept fwmark_reflect conf/all/arp_announce
cd conf/haweb0; grep . forwarding accept_local rp_filter"""


def run(node, script):
    return subprocess.check_output(["ip", "netns", "exec", node, "sh", "-ec", script], text=True)


def within(node, work):
    def entered():
        with open(f"/run/netns/{node}") as namespace:
            assert ctypes.CDLL(None).setns(namespace.fileno(), 0) == 0
        return work()

    with ThreadPoolExecutor(1) as thread:
        return thread.submit(entered).result()


def settings(host):
    return dict(line.split("=") for line in (FILES / host / "overlay.conf").read_text().splitlines()[1:])


def assign(host):
    run("router", f"ip route replace {FLOATING} via {HOSTS[host]} dev {host} onlink")


def connect(node, address):
    run(
        "router",
        f"""ip link add {node} mtu 1450 up type veth peer eth0 netns {node} gso_max_segs 1
        ip route add {address} dev {node}; echo 1 >/proc/sys/net/ipv4/conf/{node}/rp_filter""",
    )
    run(
        node,
        f"""ip link set lo up; ip link set eth0 up; ip address add {address} dev eth0
        ip route add default via 172.31.1.1 dev eth0 onlink""",
    )


def start_hosts():
    """ip netns shows each the folders of /etc/netns in /etc."""
    keys = {}
    for host in HOSTS:
        shutil.copytree(FILES / host, f"/etc/netns/{host}/ha-web")
        Path(f"/etc/netns/{host}/wireguard/ha-web").mkdir(parents=True)
        keys[host] = run(host, "wg genkey | tee /etc/wireguard/ha-web/private.key | wg pubkey").strip()
    for host, other in zip(HOSTS, reversed(HOSTS)):
        peer = settings(other)
        line = f"{keys[other]} {HOSTS[other]} {peer['tunnel_address']} {peer['address']}"
        run(
            host,
            f"""echo {line} >/etc/wireguard/ha-web/{peer["number"]}.peer
            cd /proc/sys/net/ipv4; echo 1 | tee tcp_fwmark_accept fwmark_reflect; echo 2 >conf/all/arp_announce
            bash {SCRIPTS}/overlay.sh start; bash {SCRIPTS}/overlay.sh status; sh {SCRIPTS}/handover.sh start
            ip address add {VIP} dev lo; ipvsadm -A -t {VIP}:80 -s rr
            for one in {peer["address"]} {settings(host)["address"]}; do ipvsadm -a -t {VIP}:80 -r $one -g; done""",
        )


@pytest.fixture(scope="module")
def servers():
    with ExitStack() as stack:
        Path("/etc/ha-web").mkdir(exist_ok=True)
        for node in ("router", "visitor", *HOSTS):
            subprocess.check_call(["ip", "netns", "add", node])
            stack.callback(subprocess.check_call, ["ip", "netns", "delete", node])
        run(
            "router",
            """ip link set lo up; ip address add 172.31.1.1 dev lo
            sysctl -qw net.ipv4.ip_forward=1 net.ipv4.conf.all.rp_filter=1""",
        )
        for node, address in {**HOSTS, "visitor": VISITOR}.items():
            connect(node, address)
        start_hosts()
        # It also waits for the handshake.
        link = within("host1", lambda: probe.link(settings("host2")["tunnel_address"], HOSTS["host2"], 51820))
        assert link["size"] == 1376
        yield [stack.enter_context(within(host, lambda: socket.create_server(("", 80)))) for host in HOSTS]


@pytest.fixture
def connections(servers):
    """Opens one to each server, and returns their ends."""

    def opened(address):
        pairs = {}
        for _one in servers:
            near = stack.enter_context(within("visitor", lambda: socket.create_connection((address, 80), WAIT_S)))
            [server] = select(servers, [], [], WAIT_S)[0]
            far = stack.enter_context(server.accept()[0])
            far.settimeout(WAIT_S)
            assert far.getpeername() == near.getsockname()
            pairs[server] = near, far
        assert len(pairs) == len(servers)
        return pairs.values()

    assign("host1")
    with ExitStack() as stack:
        yield opened


def exchange(pairs):
    content = bytes(range(250)) * 40
    for near, far in pairs:
        for sender, receiver in ((near, far), (far, near)):
            sender.sendall(content)
            with receiver.makefile("rb") as stream:
                assert stream.read(len(content)) == content


@pytest.mark.parametrize("address", [*HOSTS.values(), FLOATING])
def test_entrance_balances(connections, address):
    exchange(connections(address))


def test_connections_follow_the_floating_address(connections):
    pairs = connections(FLOATING)
    for host in ("host2", "host1"):
        assign(host)
        exchange(pairs)


def test_syn_cookies_work(connections):
    for host in HOSTS:
        run(host, "sysctl -qw net.ipv4.tcp_syncookies=2")
    exchange(connections(FLOATING))


@pytest.fixture(scope="module")
def keeper(servers, tmp_path_factory):
    """Of host1."""
    tools, etc = tmp_path_factory.mktemp("tools"), Path("/etc/netns/host1")
    for name, text in {"systemctl": SYSTEMCTL, "systemd-notify": "#!/bin/sh\n"}.items():
        (tools / name).write_text(text)
        (tools / name).chmod(0o755)
    (etc / "ha-web/firewall.nft").write_text(FIREWALL)
    (etc / "sysctl.d").mkdir()
    (etc / "sysctl.d/60-ha-web-test.conf").write_text(PARAMETERS)
    (etc / "keepalived").mkdir()
    (etc / "keepalived/keepalived.conf").write_text(f"virtual_server {VIP} 80 {{\n}}\n")
    (etc / "keepalived/table").write_text(run("host1", "ipvsadm --save --numeric"))
    Path("/run/checkers.pid").write_text("1\n")
    with subprocess.Popen(
        ["ip", "netns", "exec", "host1", SCRIPTS / "keep.sh", "watch"],
        env={"PATH": f"{tools}:{os.environ['PATH']}", "NOTIFY_SOCKET": ""},
        start_new_session=True,
    ) as process:
        try:
            wait_until(lambda: "table inet ha_web\n" in run("host1", "nft list tables"))
            yield
        finally:
            os.killpg(process.pid, signal.SIGKILL)
            Path("/run/checkers.pid").unlink(missing_ok=True)


def wait_until(holds):
    deadline = time.monotonic() + WAIT_S
    while not holds():
        assert time.monotonic() < deadline
        time.sleep(0.1)


@pytest.mark.parametrize(
    "damage",
    [
        "sysctl -qw net.ipv4.ip_forward=1 net.ipv4.ip_forward=0",
        "for one in /proc/sys/net/ipv4/conf/*/rp_filter; do echo 1 >$one; done",
        "sysctl -qw net.ipv4.conf.haweb0.accept_local=0",
        "sysctl -qw net.ipv4.tcp_fwmark_accept=0",
        f"ip route flush table main; {OWN_NETWORK}",
        "ip route flush table local dev haweb0",
        "ip route flush table 214",
        "ip rule flush",
        "ip address flush dev haweb0",
        "ip address flush dev hawebwg",
        "ip link set haweb0 down",
        "ip link set haweb0 mtu 1300",
        "nft flush ruleset",
        "nft flush table inet ha_web",
        "nft flush table inet ha_web_overlay",
        "nft flush table ip ha_web_handover",
        # The keeper must have seen the table filled, and looks once a second.
        "sleep 2; ipvsadm --clear",
    ],
)
def test_what_others_change_comes_back(keeper, connections, damage):
    before = run("host1", STATE)
    run("host1", damage)
    began = time.monotonic()
    wait_until(lambda: run("host1", STATE) == before)
    print(f"back after {time.monotonic() - began:.1f} s")
    exchange(connections(FLOATING))


def test_narrow_path_to_the_visitor(connections):
    run("router", f"ip route replace {VISITOR} dev visitor mtu lock 1000")
    exchange(connections(FLOATING))
