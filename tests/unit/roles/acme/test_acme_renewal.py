# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""ha-web-acme with openssl and real handshakes. The CA, nginx and systemd are scripts; the soak has the real ones."""

from __future__ import annotations

import io
import json
import os
import shutil
import socket
import ssl
import threading
import time
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from dataclasses import replace
from pathlib import Path

import pytest
import yaml
from ansible_collections.lvs.ha_web.plugins.module_utils import _acme_paths as paths
from ansible_collections.lvs.ha_web.plugins.plugin_utils._acme import new_keys
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat
from ha_web.acme import authority, commands, pairs, report, schedule
from ha_web.acme.configuration import Configuration
from ha_web.acme.schedule import Failure
from ha_web.acme.store import RUN, Store
from unit.support.certificates import KEY, KEY_TEXT, certificate

WWW, SHOP = "www.example.org", "shop.example.org"
DAY = 86400
VARIABLES = Path(__file__).parents[4] / "roles/acme/vars/main.yml"
OTHER_KEYS = new_keys("https://ca.invalid/dir", 1)
PUBLIC = KEY.public_key().public_bytes(Encoding.PEM, PublicFormat.SubjectPublicKeyInfo).decode()
KEYS = {**OTHER_KEYS, "server": KEY_TEXT, "server_public": PUBLIC}
CONFIGURATION = Configuration([], ["127.0.0.2"], 0, 900, 0, "", {}, "", {})
# It issues what lies in the folder ca, and logs each order.
UACME = r"""#!/bin/sh
echo >>$ROOT/calls
test -e $ROOT/ca || { echo "uacme: curl_get: GET https://ca.invalid/dir failed: Could not resolve"; exit 2; }
echo "uacme: retrieving account at https://ca.invalid/account"
for request; do :; done
test -f "$request" || exit 0
name=$(openssl req -in "$request" -noout -text | sed -n 's/ *DNS://p')
echo "$name" >>$ROOT/orders
cp "$ROOT/ca/$name" "${request%.csr}-cert.pem" || { echo '    "detail": "no \"A\" record",'; exit 2; }
"""


class Server:
    def __init__(self, root: Path) -> None:
        self.root = root
        for folder in (paths.CERTIFICATES, os.path.dirname(paths.NGINX_VARIABLES), RUN, "/etc/nginx", "/bin", "/ca"):
            self.path(folder).mkdir(parents=True)
        self.program("uacme", UACME)
        self.program("nginx", "#!/bin/sh\n")
        self.program("systemctl", "#!/bin/sh\necho $1 >>$ROOT/reloads\n")
        self.path(paths.KEYS).write_text(json.dumps(KEYS))
        self.declare(WWW)

    def path(self, absolute: str) -> Path:
        return self.root / absolute.lstrip("/")

    def program(self, name: str, text: str) -> None:
        self.path(f"/bin/{name}").write_text(text)
        self.path(f"/bin/{name}").chmod(0o755)

    def declare(self, *names: str, port: int = 1, peers: tuple[str, ...] = ()) -> None:
        wanted = [{"name": name, "port": port, "challenge": "http-01"} for name in names]
        values = {**vars(CONFIGURATION), "certificates": wanted, "servers": ["127.0.0.2", *peers]}
        self.path(paths.CONFIGURATION).write_text(json.dumps(values))

    def file(self, name: str) -> Path:
        return self.path(paths.CERTIFICATES) / paths.file_name(name)

    def has(self, name: str, **days: int) -> str:
        self.file(name).write_text(certificate(name, **days) + KEY_TEXT)
        return self.file(name).read_text()

    def ca_issues(self, name: str, **days: int) -> str:
        self.path(f"/ca/{name}").write_text(certificate(name, **days))
        return self.path(f"/ca/{name}").read_text() + KEY_TEXT

    def lines(self, log: str) -> list[str]:
        return self.path(log).read_text().splitlines() if self.path(log).exists() else []

    @property
    def store(self) -> Store:
        return Store(self.root)

    def run(self, command: str, **offered: list[str]) -> int:
        with pytest.MonkeyPatch.context() as patch:
            patch.setattr("sys.stdin", io.StringIO(json.dumps(offered)))
            return commands.COMMANDS[command](self.store, [])


@pytest.fixture
def server(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Server:
    monkeypatch.setenv("ROOT", str(tmp_path))
    monkeypatch.setenv("PATH", f"{tmp_path}/bin:{os.environ['PATH']}")
    monkeypatch.setattr(schedule, "has_turn", lambda *_: True)
    return Server(tmp_path)


@contextmanager
def peer(folder: Path, text: str) -> Iterator[int]:
    """Present a pair at 127.0.0.1; yield the port."""
    (folder / "peer.pem").write_text(text)
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(folder / "peer.pem")

    def serve(listener: socket.socket) -> None:
        with suppress(OSError):
            while True:
                with context.wrap_socket(listener.accept()[0], server_side=True) as connection:
                    connection.recv(1)

    with socket.create_server(("127.0.0.1", 0)) as listener:
        thread = threading.Thread(target=serve, args=(listener,))
        thread.start()
        try:
            yield listener.getsockname()[1]
        finally:
            listener.shutdown(socket.SHUT_RDWR)
            thread.join()


def test_stand_in_lets_nginx_start_and_turns_no_redirect_on(server: Server, capsys: pytest.CaptureFixture) -> None:
    server.run("prepare")
    ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER).load_cert_chain(server.file(WWW))
    assert server.file(WWW).stat().st_mode & 0o777 == 0o600
    assert WWW not in server.path(paths.NGINX_VARIABLES).read_text()
    assert not server.lines("/reloads")
    capsys.readouterr()
    server.run("prepare")
    assert not capsys.readouterr().out
    assert server.run("status") == 1


def test_timer_leaves_a_first_order_to_site_and_goes_on_renewing(server: Server) -> None:
    server.declare(WWW, SHOP)
    server.has(SHOP, begins=-61, ends=29)
    server.ca_issues(SHOP), server.ca_issues(WWW)
    server.path(yaml.safe_load(VARIABLES.read_text())["__acme_deploying"]).touch()
    server.run("renew")  # the role has written the configuration, and nothing else yet
    server.run("prepare")
    server.run("renew")
    assert server.lines("/orders") == [SHOP]
    server.run("fetch")
    server.run("renew")
    assert server.lines("/orders") == [SHOP, WWW]
    assert f'"{WWW}" 1;' in server.path(paths.NGINX_VARIABLES).read_text()


def test_new_server_takes_the_best_of_the_others(server: Server) -> None:
    old, new = (certificate(WWW, begins=day) + KEY_TEXT for day in (-9, -2))
    server.run("prepare", **{WWW: ["damaged", pairs.stand_in(KEY_TEXT).text, new, old]})
    assert server.file(WWW).read_text() == new


@pytest.mark.parametrize(("name", "ends", "kept"), [("*.example.org", 9, True), (SHOP, 9, False), (WWW, -1, False)])
def test_own_certificate_is_served_until_the_first_is_issued(server: Server, name: str, ends: int, kept: bool) -> None:
    own = server.path("/own.pem")
    own.write_text(certificate(name, begins=-2, ends=ends) + KEY_TEXT)
    server.path("/etc/nginx/nginx.conf").write_text(f"  ssl_certificate {own};\n  ssl_certificate_key {own};\n")
    server.run("prepare")
    assert (server.file(WWW).read_text() == own.read_text()) is kept
    server.run("order")
    assert server.lines("/orders") == [WWW]


@pytest.mark.parametrize(("begins", "ends", "due"), [(-59, 31, False), (-61, 29, True), (-3, 3, False), (-5, 1, True)])
def test_renewal_is_due_when_a_third_is_left(server: Server, begins: int, ends: int, due: bool) -> None:
    old, new = server.has(WWW, begins=begins, ends=ends), server.ca_issues(WWW, begins=0, ends=6)
    server.run("renew")
    server.run("renew")
    assert server.file(WWW).read_text() == (new if due else old)
    assert len(server.lines("/orders")) == due
    assert server.lines("/reloads") == ["try-reload-or-restart"]


def test_new_keys_make_it_due_and_the_old_one_is_served_meanwhile(server: Server) -> None:
    old = server.has(WWW)
    server.path(paths.KEYS).write_text(json.dumps(OTHER_KEYS))
    server.ca_issues(WWW)
    assert server.run("order") == 1
    assert server.store.failures[WWW].cause == "the CA has sent a certificate for another name or key"
    assert server.file(WWW).read_text() == old


@pytest.mark.parametrize("shows", ["renewed", "another name", "another key", "stand-in"])
def test_only_a_fitting_certificate_of_a_peer_saves_the_order(server: Server, shows: str) -> None:
    server.has(WWW, begins=-80, ends=10)
    foreign = ("req", "-x509", "-key", "/dev/stdin", "-subj", "/CN=x", "-addext", f"subjectAltName=DNS:{WWW}")
    text = {
        "renewed": certificate(WWW) + certificate("intermediate") + KEY_TEXT,
        "another name": certificate(SHOP) + KEY_TEXT,
        "another key": pairs.openssl(*foreign, given=OTHER_KEYS["server"]) + OTHER_KEYS["server"],
        "stand-in": pairs.stand_in(KEY_TEXT).text,
    }[shows]
    with peer(server.root, text) as port:
        server.declare(WWW, port=port, peers=("127.0.0.3", "127.0.0.1"))
        server.run("renew")
    assert (server.file(WWW).read_text() == text) is (shows == "renewed")
    assert server.lines("/orders") == ([] if shows == "renewed" else [WWW])


def test_peers_with_the_same_certificate_cost_no_process(server: Server) -> None:
    """While the CA is down, each run asks each peer for each name."""
    own = server.has(WWW, begins=-80, ends=10)
    server.program("openssl", f'#!/bin/sh\necho $1 >>$ROOT/started\nexec {shutil.which("openssl")} "$@"\n')
    with peer(server.root, own) as port:
        server.declare(WWW, port=port, peers=("127.0.0.1",) * 3)
        server.run("fetch")
    assert server.lines("/started") == ["x509"]


def test_name_that_fails_holds_up_no_other_and_is_not_tried_again_at_once(server: Server) -> None:
    server.declare(SHOP, WWW)
    issued = server.ca_issues(WWW)
    server.run("renew")
    server.run("renew")
    assert server.lines("/orders") == [SHOP, WWW]
    assert server.file(WWW).read_text() == issued
    assert f'{{name="{SHOP}",cause="the CA says: no \\"A\\" record"}}' in report.metrics(server.store, [SHOP, WWW])
    server.ca_issues(SHOP)
    assert server.run("order") == 0
    assert server.run("status") == 0


def test_ca_that_is_down_is_asked_once_and_changes_nothing(server: Server) -> None:
    server.declare(SHOP, WWW)
    old = server.has(WWW, begins=-80, ends=10)
    server.path("/ca").rmdir()
    assert server.run("order") == 1
    assert len(server.lines("/calls")) == 1
    assert server.file(WWW).read_text() == old
    assert server.store.failures[WWW].cause == "https://ca.invalid/dir is out of reach: Could not resolve"


def test_damaged_files_are_replaced(server: Server) -> None:
    server.file(WWW).write_text("damaged")
    server.path(f"{paths.STATE}/failures.json").write_text("{")
    issued = server.ca_issues(WWW)
    server.run("renew")
    assert server.file(WWW).read_text() == issued


def test_ca_that_wants_a_binding_names_the_variable(server: Server) -> None:
    said = "retrieving account at x\\nno account associated\\nthis ACME server requires external credentials"
    server.program("uacme", f"#!/bin/sh\nprintf '{said}'; exit 2\n")
    server.run("order")
    assert server.store.failures[WWW].cause.endswith("set acme_external_account")


def test_wrong_clock_does_not_order_in_every_turn(server: Server) -> None:
    server.ca_issues(WWW, begins=-80, ends=10)
    server.run("renew")
    server.run("renew")
    assert server.lines("/orders") == [WWW]
    assert "clock" in server.store.failures[WWW].cause


def test_reload_that_fails_is_reported_and_tried_again(server: Server) -> None:
    server.ca_issues(WWW)
    server.program("nginx", "#!/bin/sh\necho unknown directive >&2; exit 1\n")
    server.run("renew")
    assert 'reload_failed{cause="unknown directive"} 1' in report.metrics(server.store, [])
    assert not server.lines("/reloads")
    server.program("nginx", "#!/bin/sh\n")
    server.run("renew")
    assert server.lines("/reloads")
    assert server.run("status") == 0


def test_removed_name_loses_its_file_when_nginx_does_without(server: Server) -> None:
    server.has(WWW), server.has(SHOP)
    server.path("/etc/nginx/nginx.conf").write_text(f"ssl_certificate {paths.CERTIFICATES}/{SHOP}.pem;")
    server.run("fetch")
    assert server.file(SHOP).exists()
    server.path("/etc/nginx/nginx.conf").write_text("")
    server.run("fetch")
    assert list(server.path(paths.CERTIFICATES).iterdir()) == [server.file(WWW)]


def test_no_two_servers_have_the_turn_and_each_gets_it() -> None:
    servers = [replace(CONFIGURATION, servers=["a", "b", "c"], place=place, offset=7) for place in range(3)]
    turns = [[one.place for one in servers if schedule.has_turn(one, now)] for now in range(7, 2707, 300)]
    assert turns == [[0], [0], [], [1], [1], [], [2], [2], []]


@pytest.mark.parametrize(("failures", "hours"), [(1, 0.75), (2, 1.5), (3, 3), (4, 6), (11, 6)])
def test_pause_doubles_up_to_six_hours(failures: int, hours: float) -> None:
    three, failure = replace(CONFIGURATION, servers=["a", "b", "c"]), Failure(failures, 0, "")
    assert schedule.backs_off(three, failure, None, hours * 3600 - 900)
    assert not schedule.backs_off(three, failure, None, hours * 3600 - 5)
    # The clock was set back.
    assert not schedule.backs_off(three, failure, None, -DAY)


@pytest.mark.parametrize(("ends", "daily"), [(None, 1), (-4, 1), (20, 12)])
def test_name_that_keeps_failing_costs_one_order_a_day_unless_it_has_a_certificate(
    ends: int | None, daily: int
) -> None:
    pair = pairs.parse(certificate(WWW, begins=ends - 90, ends=ends)) if ends else pairs.stand_in(KEY_TEXT)
    servers = [replace(CONFIGURATION, servers=["a", "b", "c"], place=place) for place in range(3)]
    start, failures, orders = int(time.time()) // DAY * DAY, dict.fromkeys(range(3)), []
    for now in range(start, start + 10 * DAY, 900):
        [one] = [one for one in servers if schedule.has_turn(one, now)]
        if not schedule.backs_off(one, before := failures[one.place], pair, now):
            failures[one.place] = Failure(before.number + 1 if before else 1, now, "")
            orders.append((now - start) // DAY)
    assert [orders.count(day) for day in range(4, 10)] == [daily] * 6


def test_ca_that_always_lists_an_unknown_challenge_first_is_given_up(server: Server) -> None:
    server.program("uacme", UACME.replace('cp "', 'echo "uacme: failed to parse challenge"; exit 2; cp "'))
    server.run("order")
    assert len(server.lines("/orders")) == 20
    assert server.store.failures[WWW].cause == "the CA lists a challenge first that uacme cannot read"


def test_short_life_has_short_pauses() -> None:
    pair = pairs.parse(certificate(WWW, begins=-1, ends=0))
    assert not schedule.backs_off(CONFIGURATION, Failure(9, time.time() - 3000, ""), pair, time.time())


@pytest.mark.parametrize(
    ("said", "cause"),
    [
        ('{\n "detail": "too many\\ncertificates.",\n}\nuacme: failed', "the CA says: too many certificates"),
        ("the DNS hook has exited with 7\nuacme: no challenge completed", "the DNS hook has exited with 7; journalctl"),
        ('"detail": "bad nonce"\nthe CA has not answered in 120 s', "the CA has not answered in 120 s"),
        ("uacme: version 1\nuacme: no challenge completed\n", "no challenge completed"),
        ("", "uacme has failed"),
    ],
)
def test_cause_is_one_line(said: str, cause: str) -> None:
    assert authority.cause(said).startswith(cause)


def test_retired_server_keeps_no_unit() -> None:
    role = VARIABLES.parents[1]
    units = {file.stem for kind in ("service", "timer") for file in role.glob(f"templates/*.{kind}.j2")}
    steps = yaml.safe_load((role / "tasks/retire.yml").read_text())[0]["lvs.ha_web.ensure"]["steps"]
    removed = {
        step["file"]["path"].format(item=item) for step in steps if "file" in step for item in step.get("each", [""])
    }
    assert units and {f"/etc/systemd/system/{unit}" for unit in units} <= removed
