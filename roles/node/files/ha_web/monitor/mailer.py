# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Tells people of faults: ha-web monitor-mail CONFIGURATION TEXTFILE.

Every host with the page runs it, and the first that is ready sends. Each publishes what has been told in a textfile of
its node exporter, so that the next can go on where a dead one has stopped.
"""

from __future__ import annotations

import smtplib
import socket
import sys
import time
from email.message import EmailMessage
from email.utils import formatdate, make_msgid
from pathlib import Path
from typing import NoReturn

from ansible_collections.lvs.ha_web.plugins.module_utils._atomic_write import replace
from ansible_collections.lvs.ha_web.plugins.module_utils._metrics import gauge, metric
from ansible_collections.lvs.ha_web.plugins.module_utils._quarantine import standing

from .configuration import Configuration, Mail, load
from .figures import Figures, Reader
from .findings import findings
from .findings.causes import causes
from .outbox import Letter, Outbox, Told
from .scrape import Rounds
from .state import situation
from .view import NOTHING, Scrapes, latest, sends_mail

_EVERY = 10.0  # seconds
_PATIENCE = 10.0  # seconds for each answer of the relay
_TAKEOVER = 15.0  # seconds: one missed scrape makes no second sender


class Mailer:
    """That of one host."""

    def __init__(self, configuration: Configuration, mail: Mail, textfile: Path) -> None:
        self._configuration, self._mail, self._textfile = configuration, mail, textfile
        self._host = socket.getfqdn()
        self._sender = mail.sender or f"ha-web-monitor@{self._host}"
        self._outbox = Outbox()
        self._sent = 0.0  # by all hosts: who knows of the most mails knows best
        self._ready = False
        self._first_since: float | None = None
        if textfile.exists():
            self._learn(Reader().read(textfile.read_text("utf-8")))

    def turn(self, scrapes: Scrapes, now: float) -> None:
        """Send what is due, if that is up to this host."""
        hosts = {name: scrapes.get((name, "node"), NOTHING) for name in self._configuration.monitors}
        for seen in hosts.values():
            self._learn(latest(seen))
        known = situation(self._configuration, scrapes, time.time())
        self._outbox.see(causes(known, findings(known)), now)
        own = self._configuration.node
        if not self._ready or next((name for name, seen in hosts.items() if sends_mail(seen)), own) != own:
            self._first_since = None
        elif self._first_since is None:
            self._first_since = now
        # The others may not hear what it has told, and would tell it again.
        if "directors" in standing().tiers and len(hosts) > 1:
            self._ready = False
            self._publish()
            return
        try:
            if not self._ready:
                self._try_relay()
            elif self._first_since is not None and now - self._first_since >= _TAKEOVER:
                while letter := self._outbox.due():
                    self._send(letter)
            self._ready = True
        except (OSError, ValueError) as error:
            print(f"Cannot send mail through {self._mail.relay}, port {self._mail.port}: {error}", flush=True)
            self._ready = False
        self._publish()

    def _learn(self, figures: Figures) -> None:
        if (sent := figures.one("ha_web_mail_sent") or 0) > self._sent:
            told = figures.by("ha_web_mail_told", "alert", "level", "text")
            self._outbox.told = {alert: Told(level, text, bool(cause)) for (alert, level, text), cause in told.items()}
            self._sent = sent

    def _publish(self) -> None:
        told = [
            ({"alert": alert, "level": one.level, "text": one.text}, int(one.as_cause))
            for alert, one in self._outbox.told.items()
        ]
        text = (
            gauge("ha_web_mail_ready_timestamp_seconds", "When this host was ready to send.", time.time() * self._ready)
            + gauge("ha_web_mail_sent", "Mails of all hosts.", self._sent)
            + metric("ha_web_mail_told", "gauge", "Alerts that were mailed.", told)
        )
        replace(str(self._textfile), text, durable=False)

    def _relay(self) -> smtplib.SMTP:
        return smtplib.SMTP(self._mail.relay, self._mail.port, self._host, _PATIENCE)

    def _try_relay(self) -> None:
        """Find out that it refuses before there is a fault to tell."""
        with self._relay() as relay:
            relay.ehlo_or_helo_if_needed()
            code, words = max(relay.mail(self._sender), min(relay.rcpt(one) for one in self._mail.to))
            if code >= 400:
                raise smtplib.SMTPResponseException(code, words)

    def _send(self, letter: Letter) -> None:
        own = self._configuration.node
        cluster = next((vip for router in self._configuration.routers for vip in router.vips), own)
        message = EmailMessage()
        message["From"], message["To"] = self._sender, ", ".join(self._mail.to)
        message["Subject"] = subject(f"[{self._mail.cluster or cluster}] {letter.subject}")
        message["Date"], message["Message-ID"] = formatdate(localtime=True), make_msgid(domain=self._host)
        message["Auto-Submitted"] = "auto-generated"
        message.set_content(f"{letter.body}\nSent by the monitor on {own}: {self._mail.url}\n", cte="quoted-printable")
        with self._relay() as relay:
            refused = relay.send_message(message, self._sender, self._mail.to)
            self._outbox.told, self._sent = letter.told, self._sent + 1
        self._publish()
        print(f"Sent: {message['Subject']}" + (f" Refused: {refused}" if refused else ""), flush=True)


def subject(text: str) -> str:
    """Return one line. Findings may name files, which must neither break it nor pass for an encoded word."""
    return " ".join(text.replace("=?", "= ?").split())[:200]


def main(path: str, textfile: str) -> NoReturn:
    """Look again and again."""
    configuration = load(path)
    if not configuration.mail:
        sys.exit("monitor_mail is not set. Run site.yml again.")
    mailer, rounds = Mailer(configuration, configuration.mail, Path(textfile)), Rounds(configuration)
    while True:
        began = time.monotonic()
        mailer.turn(rounds.ask(), began)
        time.sleep(max(began + _EVERY - time.monotonic(), 0))
