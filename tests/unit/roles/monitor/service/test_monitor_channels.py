# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Mail, webhook and heartbeat against servers on the loopback."""

from __future__ import annotations

import json
import os
import socketserver
import ssl
import subprocess
import sys
import threading
import time
from base64 import b64decode, b64encode
from contextlib import ExitStack, contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib.parse import parse_qsl, urlsplit

import pytest
from ansible_collections.lvs.ha_web.plugins.module_utils import _copy
from ha_web.monitor.findings import findings
from ha_web.monitor.heartbeat import Beat, Heart, figures
from ha_web.monitor.mailer import Mailer, greeting
from ha_web.monitor.messenger import Messenger
from ha_web.monitor.outbox import Letter
from ha_web.monitor.outside import Receiver, UndeliveredError
from ha_web.monitor.state import situation
from ha_web.monitor.webhook import Webhook
from unit.roles.monitor.service import cluster
from unit.roles.monitor.service.cluster import BACKUP, DEAD, MASTER, NOW, directors, seen, well
from unit.roles.monitor.service.live import free_port
from unit.support.certificates import KEY_TEXT, certificate

SECRET, PASSWORD = "t0ken", "pässword"
OWN, OTHER = certificate("127.0.0.1"), certificate("other.example.org")
ORIGIN = {"url": "https://10.0.0.100:9443"}
LETTER = Letter("fault", "critical", "Critical: ä", "<!channel> @all [a](b) *c* unit@1\n", {})


class Web(BaseHTTPRequestHandler):
    def do_GET(self):
        body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        self.server.got.append((self.path, self.headers, body))
        self.send_response(self.server.status)
        self.send_header("Location", "https://elsewhere.example.test/")
        self.end_headers()
        self.wfile.write(self.server.text)

    def do_POST(self):
        self.do_GET()

    def log_message(self, *_words):
        pass


class Smtp(socketserver.BaseRequestHandler):
    """It takes no mail without TLS and a login."""

    def ask(self, words):
        self.request.sendall(f"{words}\r\n".encode())
        with self.request.makefile("rb", buffering=0) as file:
            return file.readline().decode().strip()

    def handle(self):
        known, line = False, self.ask("220 hello")
        while line and line != "QUIT":
            self.server.got.append(line)
            verb, secure, answer = line[:4].upper(), isinstance(self.request, ssl.SSLSocket), "250 fine"
            if verb == "EHLO":
                answer = f"250-hello\r\n250 AUTH {self.server.method}" if secure else self.server.offer
            elif verb == "STAR":
                self.request.sendall(b"220 go\r\n")
                self.request = self.server.context.wrap_socket(self.request, server_side=True)
                line = self.request.recv(512).decode().strip()
                continue
            elif verb == "AUTH":
                parts = line.split()[2:] or [self.ask("334 VXNlcm5hbWU6"), self.ask("334 UGFzc3dvcmQ6")]
                known = secure and b"\0".join(map(b64decode, parts)).decode().lstrip("\0") == f"ops\0{PASSWORD}"
                answer = "235 fine" if known else f"535 not {line}"
            elif not known:
                answer = "530 log in first"
            elif verb == "DATA":
                self.request.sendall(b"354 go\r\n")
                with self.request.makefile("rb") as file:
                    self.server.got += [one.decode().strip() for one in iter(file.readline, b".\r\n")]
            line = self.ask(answer)
        self.request.close()


@contextmanager
def listening(folder, handler, address, *, pem, tls):
    with ThreadingHTTPServer(address, handler) as server:
        (folder / "pair.pem").write_text(pem + KEY_TEXT)
        server.context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        server.context.load_cert_chain(folder / "pair.pem")
        if tls:
            server.socket = server.context.wrap_socket(server.socket, server_side=True)
        server.got, server.status, server.text = [], 200, b"OK"
        server.method, server.offer = "PLAIN", "250-hello\r\n250 STARTTLS"
        server.url = f"http{'s' * tls}://{address[0]}:{server.server_port}/{SECRET}"
        server.handle_error = lambda *_request: None
        thread = threading.Thread(target=server.serve_forever, args=(0.01,))
        thread.start()
        yield server
        server.shutdown()
        thread.join()


@pytest.fixture
def serve(tmp_path, monkeypatch):
    for name in [name for name in os.environ if name.lower().endswith("_proxy")]:
        monkeypatch.delenv(name)
    (tmp_path / "trusted.pem").write_text(OWN)
    monkeypatch.setenv("SSL_CERT_FILE", str(tmp_path / "trusted.pem"))
    with ExitStack() as stack:
        yield lambda handler=Web, address="127.0.0.1", port=0, pem=OWN, tls=True: stack.enter_context(
            listening(tmp_path, handler, (address, port), pem=pem, tls=tls)
        )


def configured(folder, secrets, **changes):
    for name, values in secrets.items():
        (folder / f"{name}.json").write_text(json.dumps(values))
    return cluster.configuration(folder, channels_folder=str(folder), **changes)


def webhook(folder, url, kind="json", **changes):
    known = configured(folder, {"webhook": {"url": url, "token": "", "format": kind}}, webhook=ORIGIN, **changes)
    return known, Webhook(known, known.webhook)


def mailer(folder, server, **access):
    mail = {"to": ["ops@example.org"], "sender": "site@example.org", "relay": "127.0.0.1", "port": server.server_port}
    access = {"tls": "starttls", "user": "ops", "password": PASSWORD, **access}
    known = configured(folder, {"mail": access}, mail={**mail, **ORIGIN})
    return Mailer(known, known.mail)


@pytest.mark.parametrize(("tls", "method"), [("starttls", "PLAIN"), ("tls", "LOGIN")])
def test_mail_with_tls_and_a_login(tmp_path, serve, monkeypatch, tls, method):
    monkeypatch.delenv("SSL_CERT_FILE")
    server = serve(Smtp, tls=tls == "tls")
    server.method = method
    channel = mailer(tmp_path, server, tls=tls, ca=OWN)
    channel.probe()
    channel.send(LETTER._replace(subject="Critical: all"))
    assert {"mail FROM:<site@example.org>", "Subject: [10.0.0.100] Critical: all"} <= set(server.got)
    assert "." in server.got[0]


@pytest.mark.parametrize(
    ("access", "pem", "offer", "words"),
    [
        ({"password": "wrong"}, OWN, "250 STARTTLS", r"^it refuses the login \(535\)$"),
        ({"tls": "none", "user": ""}, OWN, "250 STARTTLS", "it answers 530 log in first"),
        ({}, OTHER, "250 STARTTLS", "its certificate is not trusted"),
        ({"ca": OTHER}, OTHER, "250 STARTTLS", "it is for another name"),
        ({}, OWN, "250 AUTH PLAIN", "STARTTLS extension not supported"),
    ],
    ids=["password", "no login", "stranger", "other name", "no STARTTLS"],
)
def test_mail_that_fails(tmp_path, serve, *, access, pem, offer, words):
    server = serve(Smtp, pem=pem, tls=False)
    server.offer = f"250-hello\r\n{offer}"
    with pytest.raises(UndeliveredError, match=words):
        mailer(tmp_path, server, **access).probe()
    assert any("AUTH" in line for line in server.got) == ("password" in access)


def test_mailer_reads_the_settings_of_the_release_before(tmp_path, serve):
    mail = {"to": ["ops@example.org"], "sender": "", "relay": "127.0.0.1", "port": serve(Smtp, tls=False).server_port}
    known = cluster.configuration(tmp_path, mail={**mail, **ORIGIN})
    with pytest.raises(UndeliveredError, match="530"):
        Mailer(known, known.mail).probe()


@pytest.mark.parametrize(
    ("host", "sender", "name"),
    [
        ("host1.example.net", "site@example.org", "host1.example.net"),
        ("host1", "site@example.org", "host1.example.org"),
        ("host1", "", "[192.0.2.11]"),
        ("localhost.localdomain", "site@example.org", "[192.0.2.11]"),
    ],
)
def test_greeting_has_a_full_name(host, sender, name):
    assert greeting(host, sender, "192.0.2.11") == name


def test_formats(tmp_path, serve):
    server = serve()
    for kind in ("json", "slack", "discord", "ntfy"):
        webhook(tmp_path, f"{server.url}?a=1", kind)[1].send(LETTER._replace(body=LETTER.body + 3000 * "ü"))
    generic, slack, discord = (json.loads(body) for _path, _headers, body in server.got[:3])
    title = "[10.0.0.100] Critical: ä"
    assert generic.pop("text").startswith(LETTER.body)
    assert generic == {"event": "fault", "level": "critical", "title": title, "host": "lvs1", **ORIGIN}
    assert list(slack) == ["text"]
    assert slack["text"].startswith(f"{title}\n&lt;!channel&gt; @\u200ball [a]\u200b(b) *c* unit@1\n")
    assert r"\<!channel> @all \[a](b) \*c\*" in discord["content"] and len(discord["content"]) == 2000
    assert discord["allowed_mentions"] == {"parse": []}
    path, _headers, body = server.got[3]
    query = dict(parse_qsl(urlsplit(path).query))
    assert query == {"a": "1", "title": title, "priority": "high", "tags": "rotating_light"}
    assert body.decode().startswith(LETTER.body) and len(body) < 4096


def test_logins(serve):
    server = serve()
    Receiver(server.url.replace("//", "//ops:a%40b@")).ask()
    Receiver(server.url, "tk_1").ask()
    basic = f"Basic {b64encode(b'ops:a@b').decode()}"
    assert [headers["Authorization"] for _path, headers, _body in server.got] == [basic, "Bearer tk_1"]


def test_errors_name_no_part_of_the_url(serve):
    moved = serve()
    moved.status = 302
    for url, words in {
        moved.url: "it answers with status 302, a redirect, which is not followed",
        moved.url.replace("127.0.0.1", "localhost"): "its certificate is not trusted: it is for another name",
        f"https://127.0.0.1:{free_port()}/{SECRET}": "Connection refused",
        f"{moved.url} x": "no proper answer",
    }.items():
        with pytest.raises(UndeliveredError) as raised:
            Receiver(url).ask(b"{}")
        assert str(raised.value) == words
    with pytest.raises(UndeliveredError, match="not trusted"):
        Receiver(serve(pem=OTHER).url).probe()


class Hosts:
    """Two messengers, which read each other's textfiles, while store1 is dead."""

    def __init__(self, folder, url):
        self.files = {name: folder / f"{name}.prom" for name in ("lvs1", "lvs2")}
        self.now, self.changes = 0, {("store1", "node"): DEAD}
        self.running = {}
        for name, file in self.files.items():
            self.known, channel = webhook(folder, url, node=name, reminder={"critical": 600})
            self.running[name] = Messenger(self.known, channel, file, 0)

    def scrapes(self):
        texts = {name: file.read_text() if file.exists() else "" for name, file in self.files.items()}
        clock = time.time()
        own = (seen(one.but(clock=clock).text() + text) for one, text in zip((MASTER, BACKUP), texts.values()))
        return {**well(), **directors(*own), **self.changes}

    def wait(self, seconds):
        for _round in range(seconds // 10):
            self.now += 10
            for one in self.running.values():
                one.turn(self.scrapes(), self.now)

    def found(self):
        return [x.text for x in findings(situation(self.known, self.scrapes(), NOW)) if x.code == "webhook_failing"]


def told(server):
    bodies = [json.loads(body) for _path, _headers, body in server.got]
    return [(one["host"], one["event"]) for one in bodies if "store1" in one["title"]]


def test_one_host_tells_and_the_next_goes_on(tmp_path, serve):
    server = serve()
    hosts = Hosts(tmp_path, server.url)
    hosts.wait(500)
    assert told(server) == [("lvs1", "fault")]
    del hosts.running["lvs1"]
    hosts.files["lvs1"].unlink()
    hosts.wait(200)
    hosts.changes = {}
    hosts.wait(60)
    assert told(server) == [("lvs1", "fault"), ("lvs2", "reminder"), ("lvs2", "resolved")]


def test_failed_delivery_is_repeated_and_stays_a_finding(tmp_path, serve):
    server = serve()
    server.status = 404
    hosts = Hosts(tmp_path, server.url)
    hosts.wait(120)
    for _round in range(30):
        hosts.wait(10)
        assert hosts.found() == [f"{x} cannot post to the webhook: it answers with status 404." for x in hosts.files]
    assert 4 < len(server.got) < 12
    server.status, server.got = 200, []
    hosts.wait(200)
    assert [event for _host, event in told(server)] == ["fault"]
    assert hosts.found() == []


class Site:
    """Pages at a VIP and on two servers, and the service that takes heartbeats."""

    def __init__(self, folder, serve):
        self.folder, self.port, self.outside = folder, free_port(), serve()
        self.vip, *self.servers = (serve(address=f"127.0.0.{x}", port=self.port, tls=False) for x in (100, 21, 22))

    def beat(self, node, changes=(), name="blog"):
        data = cluster.data(self.folder)
        visit = {"name": name, "url": "http://blog", "address": cluster.VIP, "port": 80, "tls": False, "pages": ["/"]}
        visits = [{**visit, "guarded": [], "installer": ""}]
        moved = {"10.0.0.100:80": f"127.0.0.100:{self.port}", "10.0.0.2": "127.0.0.2", "10.0.0.100": "127.0.0.100"}

        def local(text):
            for old, new in moved.items():
                text = text.replace(old, new)
            return text

        visits[0] |= {"address": "127.0.0.100", "port": self.port}
        known = configured(
            self.folder,
            {"heartbeat": {"url": self.outside.url, "token": ""}},
            node=node,
            heartbeat={"interval": 60, "visits": visits},
            **json.loads(local(json.dumps({key: data[key] for key in ("services", "routers")}))),
        )
        texts = {"lvs1": MASTER.text(), "lvs2": BACKUP.text(), **dict(changes)}
        scrapes = {**well(), **{(host, "node"): seen(local(x)) if x else DEAD for host, x in texts.items()}}
        self.outside.got.clear()
        beat = Heart(known, known.heartbeat).beat(scrapes)
        assert len(self.outside.got) == (not beat.stopped and not _copy.is_copy())
        return beat


@pytest.fixture
def site(tmp_path, serve):
    return Site(tmp_path, serve)


def test_heartbeat_rests_on_a_page_at_the_vip_past_the_cache(site):
    assert site.beat("lvs2") == Beat(at_vip=True)
    [(path, headers, _body)] = site.vip.got
    assert (path, headers["Host"], headers["Cookie"]) == ("/", "blog", "ha_web_uncached=1")
    for site.vip.status in (500, 404):
        assert site.beat("lvs2").stopped == f"http://blog/ answers with status {site.vip.status}"
    assert site.beat("lvs2", name="").stopped == "http://blog/ answers with status 404"
    assert site.vip.got[-1][0].startswith("/?ha_web_heartbeat=")


def test_holder_of_the_vip_asks_the_servers_in_the_pool(site):
    site.servers[0].status = 500
    assert site.beat("lvs1", {"lvs2": ""}) == Beat()
    assert site.vip.got == []
    assert "status 500" in site.beat("lvs1", {"lvs1": MASTER.but(checks={"web1": 1, "web2": 0}).text()}).stopped


def test_holder_believes_the_host_that_takes_the_whole_way(site):
    backup = BACKUP.but(clock=time.time() + 1).text() + figures(Beat("no answer", at_vip=True))
    assert site.beat("lvs1", {"lvs2": backup}).stopped == "from lvs2, no answer"


def test_pages_that_no_visitor_can_reach_do_not_count(site):
    stopped = BACKUP.but(state="stopped", vrrp=0, checkers=0, weights={}).text()
    assert site.beat("web1", {"lvs1": stopped, "lvs2": stopped}).stopped == "No director holds 127.0.0.100"
    empty = MASTER.but(weights={}, checks={"web1": 0, "web2": 0}).text()
    assert "no server with any weight" in site.beat("web1", {"lvs1": empty}).stopped


def test_heartbeat_goes_on_in_maintenance(site):
    site.vip.status = 503
    closed = 'ha_web_maintenance{application="blog"} 1\nha_web_site_recent_requests{site="blog",result="nginx"} 1\n'
    assert site.beat("lvs2", dict.fromkeys(("web1", "web2"), cluster.WEB + closed)) == Beat()


def test_copy_sends_no_heartbeat(site, tmp_path, monkeypatch):
    monkeypatch.setattr(_copy, "MARK", str(tmp_path))
    assert (site.beat("lvs2"), site.outside.got) == (Beat(), [])


def test_heartbeat_that_is_not_taken(site):
    site.outside.text = b"OK (not found)"
    assert site.beat("lvs2").failing == "it knows no such check"
    site.outside.status = 404
    assert site.beat("lvs2").failing == "it answers with status 404"


def test_command_tries_each_channel(tmp_path, serve):
    relay, hook, ping = serve(Smtp, tls=False), serve(), serve()
    mail = {"to": ["ops@example.org"], "sender": "", "relay": "127.0.0.1", "port": relay.server_port, **ORIGIN}
    secrets = {"mail": {}, "webhook": {"url": hook.url, "token": "", "format": "json"}, "heartbeat": {"url": ping.url}}
    nodes = [{"name": "lvs1", "address": "127.0.0.11", "groups": ["directors"]}]
    alone = {"nodes": nodes, "directors": nodes, "services": [], "shares": [], "monitors": ["lvs1"]}
    alone |= {"web_ports": {"node": free_port()}, "prometheus": f"http://127.0.0.1:{free_port()}"}
    configured(tmp_path, secrets, mail=mail, webhook=ORIGIN, heartbeat={"interval": 60, "visits": []}, **alone)
    command = [sys.executable, "-m", "ha_web", "test-alert", f"--configuration={tmp_path}/config.json"]
    environment = {**os.environ, "PYTHONPATH": os.pathsep.join(sys.path)}
    done = subprocess.run(command, env=environment, capture_output=True, text=True, check=False)
    assert done.stdout.splitlines() == [
        "The test alert was not sent by mail: it answers 530 log in first.",
        "The test alert was sent by webhook.",
        "The heartbeat was delivered.",
    ], done.stderr
    assert (done.returncode, len(hook.got), len(ping.got)) == (1, 1, 1)
