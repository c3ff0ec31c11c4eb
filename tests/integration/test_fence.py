# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What visitors and PHP get from a web server that the quarantine has fenced."""

import socket
import subprocess
from contextlib import suppress

import pytest
from ha_web.quarantine.fence import CLIENTS, Fence, ruleset

SERVER = "10.9.7.1", 8070
SETTINGS = {"host": "own", "hosts": {"own": "10.9.0.1"}, "vip": SERVER[0], "ports": {"own": [SERVER[1]]}}
NETWORK = f"""
ip netns add visitor
ip link add fenced type veth peer eth0 netns visitor
ip address add {SERVER[0]}/24 dev fenced
ip link set fenced up
ip -n visitor address add 10.9.7.2/24 dev eth0
ip -n visitor link set eth0 up
"""
ANSWER = b"HTTP/1.0 200 OK\r\nSet-Cookie: PHPSESSID=new\r\n\r\n" + 5000 * b"x"
CURL_RESET = 56


@pytest.fixture
def server():
    subprocess.run(["sh", "-ec", NETWORK], check=True)
    with socket.create_server(SERVER) as listener:
        listener.settimeout(30)
        yield listener
    subprocess.run(["sh", "-ec", "ip link delete fenced; ip netns delete visitor"], check=True)


@pytest.fixture
def mute():
    fence = Fence()
    yield lambda muted: fence.apply(ruleset(SETTINGS, [(CLIENTS, "own")] * muted, muted))
    fence.apply(ruleset(SETTINGS, (), False))


def visit():
    ask = "ip netns exec visitor curl --silent --include --max-time 30 http://{}:{}/".format(*SERVER)
    return subprocess.Popen(ask.split(), stdout=subprocess.PIPE)


def test_answer_becomes_a_reset(server, mute):
    with visit() as visitor, server.accept()[0] as connection:
        connection.recv(1000)
        mute(True)
        connection.send(ANSWER)
        assert (visitor.communicate()[0], visitor.returncode) == (b"", CURL_RESET)


def test_new_visitor_is_neither_served_nor_refused(server, mute):
    mute(True)
    with visit() as visitor:
        server.settimeout(2)
        with pytest.raises(TimeoutError):
            server.accept()
        mute(False)
        server.settimeout(30)
        with server.accept()[0] as connection:
            connection.recv(1000)
            connection.sendall(ANSWER)
        assert visitor.communicate()[0] == ANSWER


def test_host_still_reaches_its_own_server(server, mute):
    mute(True)
    with socket.create_connection(SERVER, 30) as own, server.accept()[0] as connection:
        connection.sendall(b"well")
        assert own.recv(4) == b"well"


def test_writer_can_end_the_wait_of_its_own_clients(server, mute):
    with socket.create_server((SERVER[0], 3306)) as writer, socket.create_connection((SERVER[0], 3306), 10) as client:
        with writer.accept()[0]:
            mute(True)
        with suppress(ConnectionResetError):
            assert client.recv(1) == b""
        with pytest.raises(ConnectionRefusedError):
            socket.create_connection((SERVER[0], 3306), 10)
