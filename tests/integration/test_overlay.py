# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Two entrances behind a router that drops foreign source addresses, each in a network namespace."""

import ctypes
import shutil
import socket
import subprocess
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


def test_narrow_path_to_the_visitor(connections):
    run("router", f"ip route replace {VISITOR} dev visitor mtu lock 1000")
    exchange(connections(FLOATING))
