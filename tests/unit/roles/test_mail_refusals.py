# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What becomes of a mail that the relay refuses: Postfix itself with the role's files, in a folder of its own."""

from __future__ import annotations

import json
import os
import re
import shutil
import smtplib
import socket
import socketserver
import subprocess
import tempfile
import threading
from contextlib import contextmanager, suppress
from pathlib import Path

import jinja2
import pytest
from ha_web.mail.queue import figures
from lab.report import wait_for
from lab.settings import REPO

pytestmark = pytest.mark.skipif(os.geteuid() or not shutil.which("postfix"), reason="it needs root and postfix")

STAGES = ("MAIL", "RCPT", "DATA", "END")
OF_SENDER = [
    "530 5.7.0 Authentication required",
    "550 5.1.0 <site@example.test>: Sender address rejected: User unknown in virtual mailbox table",
    "550 5.1.1 <site@example.test>: Sender address rejected: User unknown",
    "553 5.1.2 The sender's domain is not verified.",
    "553 5.1.3 Invalid sender address",
    "501 Invalid MAIL FROM address",
    "550 Sender verify failed",
    "550 5.2.1 Account disabled",
    "550 5.2.1 Your mailbox is blocked",
    "552 5.2.2 Quota exceeded",
    "554 5.2.2 mailbox full; STOREDRV.Submission.Exception: quota exceeded",
    "552 5.3.4 Monthly quota exceeded",
    "552 5.2.3 Sending limit reached",
    "550 5.4.5 Daily user sending limit exceeded.",
    "554 Message rejected: Email address is not verified.",
    "554 5.7.1 <to@example.test>: Recipient address rejected: Access denied",
    "550-5.1.1 No.\r\n550 5.1.1 This account is suspended.",
    "452 4.2.2 Sender is over quota",
    "450 4.2.1 Rate limited",
    "550 No",
]
WAITING = [
    *((stage, answer) for stage in STAGES for answer in OF_SENDER),
    *(("MAIL", f"550 5.{code} Refused") for code in ("1.1", "1.2", "1.3", "1.6", "1.10", "2.1", "2.2")),
    *((stage, "552 5.2.2 Mailbox full") for stage in ("MAIL", "END")),
]
BOUNCING = [
    ("RCPT", "550 5.1.1 <sender@example.test>: Recipient address rejected: User unknown"),
    ("RCPT", "550-5.1.1 The email account that you tried to reach\r\n550 5.1.1 does not exist."),
    ("RCPT", "553 5.1.3 login@quota.test is not valid"),
    ("RCPT", "556 5.1.10 Null MX"),
    ("RCPT", "552 5.2.2 Mailbox full"),
    ("RCPT", "501 Invalid RCPT TO address provided"),
    ("RCPT", "550 No such user here"),
    ("RCPT", "504 5.5.2 <to@example>: Recipient address rejected: need fully-qualified address"),
    ("END", "550 5.1.1 Unknown recipient"),
    ("MAIL", "552 5.3.4 Message size exceeds fixed limit"),
    ("END", "552 5.2.3 Refused"),
    ("END", "552 Message is too long."),
]


class Session(socketserver.StreamRequestHandler):
    """The relay. A mail's sender has its number, by which the relay finds its refusal."""

    def answer(self, stage: str, usual: str) -> bool:
        refusal = self.server.refusals.get((stage, self.number)) or self.server.refusals.get((stage, None))
        self.wfile.write(f"{refusal or usual}\r\n".encode())
        return not refusal

    def handle(self) -> None:
        with suppress(ConnectionError):
            self.talk()

    def talk(self) -> None:
        self.number = None
        self.answer("GREETING", "220 relay")
        for line in self.rfile:
            verb = line[:4].decode().upper()
            if verb == "MAIL":
                self.number = line.decode().partition("<")[2].partition(">")[0].partition("@")[0]
            if verb == "DATA":
                if self.answer(verb, "354 go on") and b".\r\n" in self.rfile and self.answer("END", "250 taken"):
                    self.server.taken.append(self.number)
            else:
                usual = {"EHLO": "250-relay\r\n250 AUTH PLAIN", "AUTH": "235 welcome", "QUIT": "221 bye"}
                self.answer(verb, usual.get(verb, "250 ok"))


class Queue:
    def __init__(self, folder: Path, relay, copy: bool) -> None:
        self.relay, self._folder = relay, folder
        with socket.create_server(("127.0.0.1", 0)) as free:
            self._port = free.getsockname()[1]
        config = {"name": "web.example.test", "next_hop": f"[127.0.0.1]:{relay.server_address[1]}", "tls": "none"}
        given = {"__mail_config": {**config, "user": "site", "password": "x"}, "__mail_copy": {"stdout": "x" * copy}}
        templates = jinja2.Environment(loader=jinja2.FileSystemLoader(REPO / "roles/mail/templates"), trim_blocks=True)
        for name in ("main.cf", "master.cf", "deferrals", "login"):
            text = templates.get_template(f"{name}.j2").render(given).replace("/etc/postfix/ha-web-", f"{folder}/")
            (folder / name).write_text(re.sub(r"(?m)^smtp(?= +inet)", str(self._port), text) + "\n")
        (folder / "queue").mkdir()
        places = (f"queue_directory={folder}/queue", f"data_directory={folder}/data", f"maillog_file={folder}/log")
        self.run("postconf", *places, f"maillog_file_prefixes={folder}")

    def run(self, program: str, *arguments: str) -> str:
        return subprocess.run(
            [program, "-c", self._folder, *arguments], capture_output=True, check=True, text=True
        ).stdout

    def send(self, number: str, source: str = "127.0.0.1") -> None:
        with smtplib.SMTP("127.0.0.1", self._port, "web.example.test", source_address=(source, 0)) as queue:
            queue.sendmail(f"{number}@example.test", "to@example.test", "Subject: Hello\n\nHello\n")

    def settled(self) -> dict[str, dict]:
        """Return the mails that wait by their numbers, when each has been tried."""

        def mails() -> list[dict]:
            return list(map(json.loads, self.run("postqueue", "-j").splitlines()))

        wait_for("the relay's answers", lambda: all(one["queue_name"] == "deferred" for one in mails()), 120)
        return {one["sender"].partition("@")[0]: one for one in mails()}

    def mend(self, numbers) -> None:
        """Each arrives, and only once."""
        self.relay.refusals.clear()
        self.run("postqueue", "-f")
        wait_for("an empty queue", lambda: not self.run("postqueue", "-j"), 120)
        assert sorted(filter(None, self.relay.taken)) == sorted(numbers)


@contextmanager
def started(copy: bool = False):
    with tempfile.TemporaryDirectory() as folder, socketserver.ThreadingTCPServer(("127.0.0.1", 0), Session) as relay:
        os.chmod(folder, 0o755)
        relay.refusals, relay.taken, relay.daemon_threads = {}, [], True
        threading.Thread(target=relay.serve_forever, daemon=True).start()
        queue = Queue(Path(folder), relay, copy)
        queue.run("postfix", "start")
        try:
            yield queue
        finally:
            queue.run("postfix", "stop")
            relay.shutdown()


def is_finding(mail: dict) -> bool:
    return "ha_web_mail_queue_messages 1" in figures([mail])


def test_only_a_wrong_recipient_or_the_size_bounces():
    cases = {f"n{number}": one for number, one in enumerate([*WAITING, *BOUNCING])}
    cases["typo"] = ("RCPT", "450 4.1.2 <to@example.test>: Recipient address rejected: Domain not found")
    with started() as queue:
        for number, (stage, answer) in cases.items():
            queue.relay.refusals[stage, number] = answer
            queue.send(number)
        waiting = queue.settled()
        assert [one for number, one in cases.items() if number not in waiting] == BOUNCING
        assert [number for number, mail in waiting.items() if not is_finding(mail)] == ["typo"]
        queue.mend(waiting)


@pytest.mark.parametrize(
    ("stage", "answer"),
    [("GREETING", "554 5.2.1 Blocked"), ("EHLO", "550 5.1.1 Who?"), ("AUTH", "535 5.2.1 Mailbox disabled")],
)
def test_mail_waits_for_a_relay_that_refuses_the_session(stage, answer):
    """Of so many, Postfix does not try the last."""
    numbers = [f"n{number}" for number in range(15)]
    with started() as queue:
        queue.relay.refusals |= {(stage, None): answer, ("HELO", None): answer}
        for number in numbers:
            queue.send(number)
        waiting = queue.settled()
        assert (sorted(waiting), all(map(is_finding, waiting.values()))) == (sorted(numbers), True)
        queue.mend(numbers)


def test_copy_sends_only_alerts():
    with started(copy=True) as queue:
        with pytest.raises(smtplib.SMTPRecipientsRefused, match="this cluster is a copy"):
            queue.send("order")
        queue.send("alert", source="127.0.0.2")
        queue.mend(["alert"])
