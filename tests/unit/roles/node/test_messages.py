# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""No message of PHP, a local user, a peer or a provider ends a program on the nodes, or keeps it for ever."""

from __future__ import annotations

import asyncio
import io
import json
import multiprocessing
import os
import socket
import sys
import tarfile
import threading
import time
from contextlib import ExitStack, closing, suppress
from itertools import islice
from pathlib import Path
from tempfile import TemporaryDirectory, TemporaryFile

import pytest
from ansible_collections.lvs.ha_web.plugins.module_utils._application.model import Application, ReleaseError
from ha_web.acme import authority
from ha_web.floating_address import election, providers
from ha_web.floating_address import heartbeats as floating
from ha_web.floating_address.providers import base
from ha_web.logs import files
from ha_web.logs.entry import dated
from ha_web.logs.sources import File
from ha_web.monitor import mailer, outside
from ha_web.quarantine import heartbeats as quarantine
from ha_web.quarantine import metrics, web_server
from ha_web.quarantine.generations import Letter, Witness
from ha_web.quarantine.model import EVERY_TIER, Case, Report, Symptom
from ha_web.quarantine.voting import Voter
from ha_web.releases import intake, lobby
from ha_web.releases.heartbeats import Heartbeats
from ha_web.releases.line import Line
from ha_web.releases.settings import Settings
from ha_web.status.ask import ask
from ha_web.storage import local_reads, mend
from ha_web.tail import Tail
from ha_web.updates import orders
from ha_web.web import cache_lock
from hypothesis import example, given
from lab.report import wait_for
from unit.support.garbage import SEEDED, damaged, endless, nearly

HOSTS = {"a": "127.0.0.31", "b": "127.0.0.32", "c": "127.0.0.33"}
HEAD = {"application": "blog", "release": "r", "label": "l", "by": "me", "items": {"plugins/p": "plugin p"}}
REPORT = Report(
    {"php": Symptom(9, 9, "hangs")},
    {"a": Symptom(9, 9, "is cut")},
    *(["c"], list(EVERY_TIER), ["a", "b"], {"web": Case("b", "php", "hangs")}, ["web"], False, ["b"]),
)


@pytest.fixture
def udp():
    """Sockets of all hosts, on one port."""
    with ExitStack() as stack:
        lines, port = {}, 0
        for name, address in HOSTS.items():
            lines[name] = stack.enter_context(socket.socket(type=socket.SOCK_DGRAM))
            lines[name].bind((address, port))
            port = lines[name].getsockname()[1]
        yield lines, port


def connected() -> tuple[socket.socket, socket.socket]:
    with socket.create_server(("127.0.0.1", 0)) as server:
        return socket.create_connection(server.getsockname()), server.accept()[0]


def lines_of_one_key() -> tuple[Line, Line]:
    calling, called = connected()
    answering = Line(called, "key", calls=False)
    return Line(calling, "key", calls=True), answering


def test_any_head_from_php_is_plain_or_refused() -> None:
    for text in nearly(HEAD):
        with suppress(ReleaseError):
            head = intake.head(io.BytesIO(text))
            assert "".join([*head[:4], *head.items, *head.items.values()]).isprintable()


@SEEDED
@given(damaged(b"2 plugins/p/a/b.php\nab0 plugins/p/%C3%A4\n\n"))
def test_any_files_from_php_are_plain_or_refused(request_body: bytes) -> None:
    with TemporaryFile() as archive, suppress(ReleaseError):
        intake.files(Application("blog", "/", "/"), io.BytesIO(request_body), HEAD["items"], archive)
        archive.seek(0)
        for member in tarfile.open(fileobj=archive):  # noqa: SIM115
            assert member.isfile() and f"{os.path.normpath(member.name)}/".startswith("plugins/p/")


def test_folders_count_as_files(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(intake, "MOST_FILES", 30)
    request = io.BytesIO(b"0 plugins/p/" + b"a/" * 30 + b"x\n\n")
    with pytest.raises(ReleaseError, match="30 files and folders"):
        intake.files(Application("blog", "/", "/"), request, HEAD["items"], io.BytesIO())


@SEEDED
@given(damaged(bytes(16) + b"\0\0\0\2" + bytes(32) + b"{}"))
def test_no_bytes_without_the_key_get_a_process(sent: bytes) -> None:
    calling, called = connected()
    with calling, closing(lobby.Lobby("key")) as waiting:
        waiting.enter(called, "127.0.0.1")
        calling.sendall(sent)
        assert waiting.admit(called) is None


def test_any_signed_frame_is_a_message_or_ends_the_line() -> None:
    calling, called = lines_of_one_key()
    with closing(calling), closing(called):
        for text in (*nearly({"step": "look"}), b"\xff"):
            calling._send(text)
            with suppress(ConnectionError):
                assert isinstance(called.receive(), dict)


def test_frame_that_drips_ends_in_time() -> None:
    with endless(bytes(16) + b"\0\1\0\0", b"x", 0.01) as port:
        line = Line(socket.create_connection(("127.0.0.1", port)), "key", calls=True)
        with closing(line), pytest.raises(TimeoutError):
            line.ask("look", wait_s=0.2)


def releases_of(udp, folder: Path, host: str, homes: str = "") -> Heartbeats:
    settings = Settings(host, HOSTS, "key", udp[1], peers=f"{folder}/.{host}", homes=f"{folder}/{homes}")
    return Heartbeats(settings, udp[0][host])


def test_any_signed_heartbeat_of_releases_is_taken_or_not(udp, tmp_path: Path) -> None:
    well = releases_of(udp, tmp_path, "a")
    releases_of(udp, tmp_path, "c", "not mounted").send()
    well.receive()

    @SEEDED
    @given(damaged(b"0a 1b", b"0a 1b \t"))
    @example(b" ")
    def feed(text: bytes) -> None:
        udp[0]["b"].sendto(well._signature("b", text) + text, (HOSTS["a"], udp[1]))
        well.receive()

    feed()
    assert list(well.heard()) == ["b"]


def test_heartbeat_of_releases_counts_once_and_has_the_two_words_of_former_ones(udp, tmp_path: Path) -> None:
    well, other = (releases_of(udp, tmp_path, host) for host in "ab")
    other.send()
    first = udp[0]["c"].recv(256)
    assert tuple(first[32:].decode().split()) == other.own
    well.receive()
    other.own, other._look = other.own._replace(releases="0"), lambda: None
    other.send()
    udp[0]["b"].sendto(first, (HOSTS["a"], udp[1]))
    well.receive()
    well.receive()
    assert well.heard() == {"b": other.own}


def test_any_heartbeat_of_the_quarantine_leaves_a_vote(udp, monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    lines, port = udp
    lines["a"].close()
    monkeypatch.setattr(quarantine, "PORT", port)
    heard = quarantine.Heartbeats("a", HOSTS["a"], {name: HOSTS[name] for name in "bc"})
    voter, witness = Voter(list(HOSTS), dict.fromkeys(EVERY_TIER, tuple(HOSTS)), 30), Witness(f"{tmp_path}/w", ["b"])
    valid = {"host": "b", "misses": ["c"], "report": REPORT._asdict()}
    letter = {"letter": Letter({"system": (1, 2)}, {"system": (3, 4)})}
    with heard._line:
        for now, text in enumerate(nearly(valid) + nearly(letter) + [json.dumps(valid).encode()]):
            lines["b"].sendto(text, (HOSTS["a"], port))
            heard.receive(now)
            reports = {"a": REPORT, "c": REPORT, **heard.reports(now)}
            votes = voter.vote(reports, now)
            assert metrics.figures(votes | voter.out, reports, []).encode()
            assert "b" in {name for one in reports.values() for name in one.writers}
            for one in heard.letters.values():
                witness.hear("b", one.own)
    assert heard.reports(now) == {"b": REPORT}
    witness.hear("b", {str(number): (1, 1) for number in range(5000)})
    assert len(json.dumps(witness.remembered)) < 60000


def test_name_of_a_local_users_socket_ends_no_check(monkeypatch: pytest.MonkeyPatch) -> None:
    with TemporaryDirectory() as folder, socket.socket(socket.AF_UNIX) as pool, socket.socket(socket.AF_UNIX) as odd:
        monkeypatch.setattr(web_server, "_SOCKETS", f"{folder}/ha-web-")
        pool.bind(path := f"{folder}/ha-web-www.sock")
        odd.bind(f"\0x\n        {path}")
        (pools := web_server.Pools()).probe()
        assert not pools.read().level


def test_any_heartbeat_of_the_floating_address_leaves_an_election(udp, monkeypatch: pytest.MonkeyPatch) -> None:
    lines, port = udp
    lines["a"].close()
    monkeypatch.setattr(floating, "HEARTBEAT_PORT", port)
    heard = floating.Heartbeats({"host": "a", "hosts": HOSTS, "voters": list(HOSTS)})
    vote = election.Vote(election.LEAVING, False, ["a", "b"], "b")
    valid = {**vote._asdict(), "valid_s": 20}
    with heard._line:
        for text in (*nearly(valid), json.dumps(valid).encode()):
            lines["b"].sendto(text, (HOSTS["a"], port))
            heard._receive()
            votes = {**heard.votes(), "a": vote._replace(fitness=election.FIT)}
            election.move("a", list(HOSTS), votes, election.undisputed_master(list(HOSTS), votes))
            assert {one.holder for one in votes.values()} and heard._valid_until["b"] < time.monotonic() + 61
    assert heard.votes() == {"b": vote}


@pytest.fixture
def bricks(tmp_path: Path):
    """As the host a, on which the service listens."""
    (tmp_path / "v/bricks").mkdir(parents=True)
    (tmp_path / "v/info").write_text("".join(f"brick-{n}={one}:x\n" for n, one in enumerate(HOSTS.values())))
    for name, address in HOSTS.items():
        (tmp_path / f"v/bricks/{address}:x").write_text(f"path={tmp_path}/{name}\nbrick-id={name}\n")
    (tmp_path / "a/.glusterfs/indices/xattrop").mkdir(parents=True)
    with socket.create_server((HOSTS["a"], 0)) as free:
        pool = local_reads.Pool(str(tmp_path), free.getsockname()[1], HOSTS["a"], list(HOSTS.values()))
    (
        service := multiprocessing.get_context("fork").Process(target=local_reads.serve, args=(pool,), daemon=True)
    ).start()

    def listens() -> bool:
        with socket.socket() as line:
            return not line.connect_ex((pool.address, pool.port))

    wait_for("the service", listens, 30)
    yield pool
    service.kill()
    service.join()


def test_local_users_get_few_threads_of_the_bricks_service_and_crowd_no_host_out(bricks, tmp_path: Path) -> None:
    def call(host: str) -> socket.socket:
        return socket.create_connection((bricks.address, bricks.port), 30, (HOSTS[host], 0))

    with ExitStack() as stack:
        peer, first, *_more = (stack.enter_context(call(host)) for host in "b" + 40 * "a")
        assert first.recv(1) == b""

        @SEEDED
        @given(damaged(b"v other\n", b"v/folder\n"))
        def feed(question: bytes) -> None:
            calling, called = socket.socketpair()
            with calling:
                calling.sendall(question)
                calling.shutdown(socket.SHUT_WR)
                local_reads.answer(bricks, called, HOSTS["b"])

        feed()
        peer.sendall(b"v\n")
        assert json.loads(peer.recv(4096)) == {f"{tmp_path}/b": True}


def test_host_gets_the_word_of_another_for_its_own_brick(bricks, tmp_path: Path, monkeypatch) -> None:
    leases, own, shares = local_reads.Leases(), bricks._replace(address=HOSTS["b"]), [local_reads.Share("v", "", "")]
    with monkeypatch.context() as patch, pytest.raises(SystemExit):
        # One round, however slow the machine is.
        patch.setattr(local_reads, "LEASE_S", 60)
        patch.setattr(time, "sleep", sys.exit)
        leases.ask(own, HOSTS["a"], shares)
    assert list(leases._said) == [(f"{tmp_path}/b", True)]
    leases._note(own, shares, {"/another": True}, 1)
    assert len(leases._said) == 1


@SEEDED
@given(damaged(b"00000000-0000-0000-0000-000000000001/2e2e61", b"00000000-0000-0000-0000-000000000001/61c3a4"))
def test_any_folder_that_a_peer_names_is_one_name_below_a_handle(word: bytes) -> None:
    with suppress(ValueError):
        gfid, name = mend.name_of(word.decode(errors="replace"))
        assert Path(os.path.normpath(mend.handle(Path("/brick"), gfid) / name)).parts[1:3] == ("brick", ".glusterfs")
        assert (len(gfid), os.path.basename(os.path.normpath(f"/a/{name}"))) == (36, name)


def test_any_answer_about_folders_is_their_copies_or_refused() -> None:
    for text in nearly({"v/a": {"gfid": "01", "has_files": False}}):
        with endless(text + b"\n", b"\n", 0.01) as port, suppress(ValueError):
            for copy in mend.copies_on("127.0.0.1", port, "v", ["a"]).values():
                assert (type(copy.gfid), type(copy.has_files)) == (str, bool)


@pytest.mark.parametrize("text", ["RewriteRule a" + " " * 8000 + "," + " " * 8000, "<Files *.php>\n" * 1100], ids="ab")
def test_no_htaccess_keeps_the_bricks_service_from_its_watchdog(text: str) -> None:
    began = time.thread_time()
    assert not local_reads._has_rules(text)
    assert time.thread_time() - began < 1


def provider(**api: str) -> base.Provider:
    directors = {"a": {"public_address": "192.0.2.1"}}
    return providers.connect({"api": {"address": "203.0.113.1", **api}, "host": "a", "directors": directors})


@pytest.mark.parametrize("name", ["hetzner", "digitalocean", "aws"])
@pytest.mark.parametrize("status", [200, 500])
def test_endless_answer_of_a_provider_is_given_up(name: str, status: int, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("no_proxy", "*")
    with endless(b"HTTP/1.1 %d -\r\n\r\n" % status, bytes(1 << 16)) as port:
        keys = {"token": "secret", "access_key": "AKIALAB", "secret_key": "secret", "region": "eu-central-1"}
        api = provider(provider=name, endpoint=f"http://127.0.0.1:{port}", **keys)
        with pytest.raises(base.ApiError, match="more than 8 MiB"):
            api.holder()


@pytest.mark.parametrize("name", ["hetzner", "digitalocean"])
def test_endless_list_of_a_provider_is_given_up(name: str, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(base, "MOVE_S", 0.05)
    api = provider(provider=name, token="secret", endpoint="http://127.0.0.1:9")
    page = {"floating_ips": [], "meta": {"pagination": {"next_page": 2}}, "droplets": [{"networks": {"v4": []}}]}
    api._request = lambda *_request, **_options: page
    with pytest.raises(base.ApiError, match="list has not ended"):
        api.holder()


def test_words_of_a_provider_can_be_logged() -> None:
    with pytest.raises(base.ApiError) as raised, provider(provider="hooks")._explained("assign"):
        raise base.refusal(500, "error", json.loads(r'"\ud800"'))
    assert str(raised.value).encode()


def test_hook_that_prints_in_a_loop_ends_in_time_and_little_is_kept() -> None:
    done, said = authority._run(["sh", "-c", "yes | head -c 20M; yes"], 0.3)
    assert not done and len(said) < 2 << 20 and "has not answered" in said


@SEEDED
@given(damaged(rb'uacme: {"detail": "no \"such\" name \ud800 \x"}', rb'{"detail": "\ud800"}'))
def test_any_words_of_the_ca_are_one_line(said: bytes) -> None:
    assert authority.cause(said.decode(errors="replace")).isprintable()


def test_endless_greeting_of_a_relay_is_given_up() -> None:
    with endless(b"", b"220-more\r\n" * 100) as port, pytest.raises(OSError, match="more than 65536 bytes"):
        mailer._Relay("127.0.0.1", port, "a.test")


def test_receiver_of_alerts_that_drips_is_given_up(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("no_proxy", "*")
    monkeypatch.setattr(outside, "IN_ALL", 0.2)
    with endless(b"HTTP/1.1 200 OK\r\nA: ", b"x", 0.01) as port, pytest.raises(outside.UndeliveredError):
        outside.Receiver(f"http://127.0.0.1:{port}/").ask()


@pytest.mark.parametrize(("again", "pause_s", "seconds"), [(bytes(1 << 16), 0, 60), (b"x", 0.01, 0.4)], ids="ab")
def test_endless_report_is_given_up(again: bytes, pause_s: float, seconds: float) -> None:
    with endless(b"", again, pause_s) as port:
        nodes = [{"name": "a", "address": "127.0.0.1"}]
        [seen] = ask({"port": port, "sources": {"ipv4": "127.0.0.1"}, "cluster": {"nodes": nodes}}, seconds).values()
    assert seen.refused and ("gives no report" if seconds > 1 else "has not reported") in seen.error
    wait_for("the end of the reading", lambda: "fetch" not in str(threading.enumerate()), 30)


def test_order_that_drips_is_given_up(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(orders, "_ANSWER_S", 0.2)
    began = time.monotonic()
    with endless(b"", b"x", 0.1) as port, socket.create_connection(("127.0.0.1", port)) as line:
        orders.accept({"director": None}, line, "127.0.0.1")
    assert time.monotonic() - began < 20


@SEEDED
@given(damaged(b"leave a\n"))
def test_no_bytes_are_an_order_for_another_host(sent: bytes) -> None:
    calling, called = socket.socketpair()
    with calling, called:
        calling.sendall(sent)
        calling.shutdown(socket.SHUT_WR)
        orders.accept({"director": {"name": "c"}, "updates": {"senders": HOSTS}}, called, HOSTS["b"] + "0")
        called.shutdown(socket.SHUT_WR)
        assert calling.recv(1) == b""


@SEEDED
@given(damaged(b"POST / HTTP/1.0\r\nContent-Length: 1\r\n\r\nk"), damaged(b"<190>Jan  1 00:00:00 nginx: 0a.1b:OK:1"))
@example(b"x" * 100_000, b"")
def test_lock_of_the_cache_outlives_any_request_and_line(request_text: bytes, logged: bytes) -> None:
    async def answer(path: str, sent: bytes) -> bytes:
        reader, writer = await asyncio.open_unix_connection(path)
        with closing(writer), suppress(ConnectionError):
            writer.write(sent)
            writer.write_eof()
            return await asyncio.wait_for(reader.read(), 30)
        return b""

    async def feed(folder: str) -> None:
        serving = asyncio.create_task(cache_lock.serve(f"{folder}/ask", f"{folder}/log"))
        while not os.path.exists(f"{folder}/log"):
            await asyncio.sleep(0)
        with socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as log:
            log.sendto(logged, f"{folder}/log")
        await answer(f"{folder}/ask", request_text)
        assert b" 204 " in await answer(f"{folder}/ask", b"Content-Length: 5\r\n\r\nother")
        assert not serving.done()

    with TemporaryDirectory() as folder:
        asyncio.run(feed(folder))


@SEEDED
@given(
    damaged(
        b"2026/01/02 03:04:05 [error] x",
        b'192.0.2.1 - - [02/Jan/2026:03:04:05 +0000] "GET /"',
        b"[02-Jan-2026 03:04:05 UTC] PHP Warning",
        b"[2026-01-02T03:04:05.1+00:00] app.ERROR",
        b'{"client":"x","time":"2026-01-02T03:04:05Z",',
    )
)
def test_any_line_of_a_log_has_a_time_or_none(line: bytes) -> None:
    at, _text = dated(line.decode(errors="replace"))
    assert at is None or time.localtime(at)


def test_log_that_grows_as_fast_as_it_is_read_has_an_end(tmp_path: Path) -> None:
    with open(log := tmp_path / "log", "ab", buffering=0) as file:
        file.write(b"line\n")
        assert len([file.write(b"more\n") for _line in islice(Tail(log, start=True).lines(), 100)]) == 1


def test_log_that_is_a_hole_is_not_read_to_its_start(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(files, "_MOST_UNTRUSTED", 1 << 20)
    with open(log := tmp_path / "debug.log", "wb") as file:
        file.write(b"first\n")
        file.seek(64 << 20)
        file.write(b"\nlast\n")
    assert [one.text for one in files.newest(File("blog", str(log), untrusted=True), str(log), 0)] == ["last"]
