# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The providers' clients, against local servers. Each has an endpoint and credentials."""

import socket
import threading
import time
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path

import pytest
from ha_web.floating_address import providers
from ha_web.floating_address.election import NOBODY, STRANGER
from ha_web.floating_address.providers import base
from ha_web.floating_address.providers.base import ApiError
from lab.in_nodes.provider_api import TOKEN, Cloud
from lab.report import wait_for

ADDRESS, OTHER = "203.0.113.100", "192.0.2.99"
DIRECTORS = {f"host{n}": {"public_address": f"192.0.2.{n}", "anchor": f"10.0.0.10{n}"} for n in (1, 2, 3)}
AWS = {"provider": "aws", "region": "eu-central-1", "access_key": "AKIALAB", "secret_key": TOKEN}


@pytest.fixture(autouse=True)
def only_the_loopback(monkeypatch):
    resolve = socket.getaddrinfo

    def guarded(host, *arguments, **options):
        if host != "127.0.0.1":
            pytest.fail(f"a client asks for {host}")
        return resolve(host, *arguments, **options)

    monkeypatch.setattr(socket, "getaddrinfo", guarded)
    monkeypatch.setenv("no_proxy", "*")


def connect(api, host="host3", directors=DIRECTORS, **changes):
    return providers.connect({"api": {"address": ADDRESS, **api, **changes}, "host": host, "directors": directors})


@pytest.fixture(params=[("hetzner", "v1"), ("digitalocean", "v2")], ids=lambda one: one[0])
def cloud(request):
    with Cloud(("127.0.0.1", 0), ADDRESS, [OTHER, *(one["public_address"] for one in DIRECTORS.values())], str) as made:
        threading.Thread(target=made.serve_forever, args=(0.01,)).start()
        endpoint = f"http://127.0.0.1:{made.server_port}/{request.param[1]}"
        made.api = {"provider": request.param[0], "token": TOKEN, "endpoint": endpoint}
        made.set({"move_s": 0.05})
        yield made
        made.ended.set()
        made.shutdown()


def failure(provider):
    with pytest.raises(ApiError) as raised:
        provider.holder() and provider.take()
    assert TOKEN not in str(raised.value)
    return raised.value


@pytest.mark.parametrize("fault", ["", "unassign-first"])
def test_address_is_read_and_moved(cloud, fault):
    provider = connect(cloud.api)
    for holder, name in (("", NOBODY), (OTHER, STRANGER), ("192.0.2.1", "host1")):
        cloud.set({"holder": holder, "fault": fault})
        assert provider.holder() == name
    provider.take()
    assert cloud.state["holder"] == "192.0.2.3"


@pytest.mark.parametrize(
    ("fault", "words", "lasting"),
    [
        (401, "401 unauthorized", True),
        ("read-only", "does not assign 203.0.113.100: 403", True),
        (500, "500 server_error", False),
        ("locked", "does not assign 203.0.113.100: 42", False),
        ("failing", "failed", False),
        ("garbage", "does not tell the holder", False),
    ],
)
def test_failure_is_told_and_the_next_attempt_works(cloud, fault, words, lasting):
    provider = connect(cloud.api)
    cloud.set({"fault": fault, "move_s": 0})
    error = failure(provider)
    assert (words in str(error), error.lasting, cloud.state["holder"]) == (True, lasting, ""), error
    cloud.set({"fault": ""})
    assert provider.holder() == NOBODY
    provider.take()
    assert cloud.state["holder"] == "192.0.2.3"


def test_rate_limit_is_not_tried_again_at_once(cloud):
    cloud.set({"fault": 429})
    assert (failure(connect(cloud.api)).wait_s >= 5, cloud.state["calls"]) == (True, 1)


def test_silent_api_is_given_up(cloud, monkeypatch):
    monkeypatch.setattr(base, "CALL_S", 0.3)
    cloud.set({"fault": "silent"})
    assert "no answer within 0.3 s" in str(failure(connect(cloud.api)))


def test_address_or_host_of_another_project(cloud):
    assert failure(connect(cloud.api, address="203.0.113.7")).lasting
    assert "with 192.0.2.7" in str(failure(connect(cloud.api, directors={"host3": {"public_address": "192.0.2.7"}})))


def test_three_directors_keep_below_hetzners_limit(monkeypatch):
    provider, slept = connect({"provider": "hooks"}), [0]
    monkeypatch.setattr(time, "sleep", slept.append)
    monkeypatch.setattr(time, "monotonic", lambda: sum(slept))
    while sum(slept) < 3600:
        with provider.call():
            assert 3 * len(slept) < 2000


def test_hooks(tmp_path, capfd):
    file = tmp_path / "holder"
    hooks = {"provider": "hooks", "token": TOKEN, "where": f"cat {file}", "assign": f"echo $HA_WEB_HOST >{file}"}
    for said, name in (("null", NOBODY), ('"192.0.2.2"\r\n', "host2"), ("HOST1", "host1"), ("old", STRANGER)):
        file.write_text(said)
        assert connect(hooks).holder() == name
    connect(hooks).take()
    assert file.read_text() == "host3\n"
    assert failure(connect(hooks, where="no-such-command | cat")).lasting
    assert "assign exits with 7" in str(failure(connect(hooks, assign="echo bad $HA_WEB_TOKEN >&2; exit 7")))
    assert capfd.readouterr().err.endswith("bad ...\n")


def test_hook_that_hangs_is_killed_with_its_children(tmp_path):
    """The hook itself brings the time limit's signal, when its child is there."""
    where = f"sleep 100 & echo $! >{tmp_path}/pid; head -c 2M /dev/zero; kill -ALRM $PPID; wait"
    assert "no answer within" in str(failure(connect({"provider": "hooks", "where": where})))
    child = Path("/proc", (tmp_path / "pid").read_text().strip(), "exe")
    wait_for("the child's end", lambda: not child.exists(), 10)


class ThrottlingEc2(BaseHTTPRequestHandler):
    """moto has no rate limit."""

    def do_POST(self):
        self.rfile.read(int(self.headers["Content-Length"]))
        self.server.calls += 1
        self.send_response(503)
        self.end_headers()
        self.wfile.write(b"<Response><Errors><Error><Code>RequestLimitExceeded</Code></Error></Errors></Response>")


def test_aws_rate_limit_is_not_tried_again_at_once():
    with HTTPServer(("127.0.0.1", 0), ThrottlingEc2) as server:
        server.calls = 0
        threading.Thread(target=server.serve_forever, args=(0.01,)).start()
        try:
            error = failure(connect(AWS, endpoint=f"http://127.0.0.1:{server.server_port}"))
        finally:
            server.shutdown()
    assert (error.wait_s >= 5, error.lasting, server.calls) == (True, False, 1), error


def test_silent_aws_is_given_up(monkeypatch):
    monkeypatch.setattr(base, "CALL_S", 0.3)
    with socket.create_server(("127.0.0.1", 0)) as silent:
        error = failure(connect(AWS, endpoint=f"http://127.0.0.1:{silent.getsockname()[1]}"))
    assert "no answer within 0.3 s" in str(error)


@pytest.fixture
def aws(monkeypatch):
    monkeypatch.setenv("MOTO_EC2_LOAD_DEFAULT_AMIS", "false")
    monkeypatch.setenv("MOTO_EC2_ENABLE_AMI_VALIDATION", "")
    monkeypatch.setattr(base, "CALL_S", 100)
    from moto.server import ThreadedMotoServer  # noqa: PLC0415

    server = ThreadedMotoServer("127.0.0.1", 0, verbose=False)
    server.start()
    yield {**AWS, "endpoint": f"http://127.0.0.1:{server.get_host_and_port()[1]}"}
    server.stop()


@pytest.mark.filterwarnings("ignore:Could not find AMI")
def test_aws(aws):
    ec2, directors, interfaces = connect(aws)._client, {}, {}
    vpc = ec2.create_vpc(CidrBlock="10.0.0.0/16")["Vpc"]["VpcId"]
    card = {"SubnetId": ec2.create_subnet(VpcId=vpc, CidrBlock="10.0.0.0/24")["Subnet"]["SubnetId"], "DeviceIndex": 0}
    for number, (name, one) in enumerate(DIRECTORS.items(), 11):
        cards = [{**card, "AssociatePublicIpAddress": True, "PrivateIpAddress": f"10.0.0.{number}"}]
        [made] = ec2.run_instances(ImageId="ami-12345678", MinCount=1, MaxCount=1, NetworkInterfaces=cards)["Instances"]
        interfaces[name] = made["NetworkInterfaces"][0]["NetworkInterfaceId"]
        ec2.assign_private_ip_addresses(NetworkInterfaceId=interfaces[name], PrivateIpAddresses=[one["anchor"]])
        directors[name] = {**one, "public_address": made["PublicIpAddress"]}
    assert failure(connect(aws, directors=directors)).lasting
    address, before = ec2.allocate_address(Domain="vpc")["PublicIp"], NOBODY
    swapped = {**directors, "host3": {**directors["host3"], "anchor": "10.0.0.13"}}
    assert "no instance has" in str(failure(connect(aws, directors=swapped, address=address)))
    for name in directors:
        provider = connect(aws, name, directors, address=address)
        assert provider.holder() == before
        provider.take()
        assert ec2.describe_addresses()["Addresses"][0]["NetworkInterfaceId"] == interfaces[name]
        before = name
