# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Mails faults: ha-web monitor-mail CONFIGURATION TEXTFILE."""

from __future__ import annotations

import smtplib
import socket
import sys
from base64 import b64encode
from collections.abc import Iterator
from contextlib import closing, contextmanager, suppress
from email.message import EmailMessage
from email.utils import formatdate, make_msgid
from typing import NoReturn

from ansible_collections.lvs.ha_web.plugins.module_utils import _bounded
from ansible_collections.lvs.ha_web.plugins.module_utils._copy import is_copy

from .configuration import Configuration, Mail, Origin, load
from .messenger import serve, signed
from .outbox import Letter
from .outside import PATIENCE, UndeliveredError, cause, trust

_CHALLENGE, _LOGGED_IN = 334, 235
# The queue of a copy takes mail from this address alone: roles/mail/templates/main.cf.j2.
_LONGEST_REPLY = 1 << 16
_QUEUE, _OF_ALERTS = "127.0.0.1", ("127.0.0.2", 0)


class _Relay(smtplib.SMTP):
    def getreply(self) -> tuple[int, bytes]:
        """smtplib would read lines without end."""
        if self.sock:
            self.file = _bounded.stream(self.sock, _LONGEST_REPLY, PATIENCE)
        return super().getreply()


class _TlsRelay(_Relay, smtplib.SMTP_SSL):
    pass


class Mailer:
    """A channel."""

    name = "mail"

    def __init__(self, configuration: Configuration, mail: Mail) -> None:
        self._configuration, self._mail = configuration, mail
        # 0.5.0 has written none.
        self._access = {"tls": "none", "ca": "", "user": "", "password": "", **configuration.secrets(self.name)}
        host = socket.getfqdn()
        self._sender = mail.sender or f"ha-web-monitor@{host}"
        address = next(one.address for one in configuration.hosts() if one.name == configuration.node)
        self._greeting = greeting(host, mail.sender, address)

    def probe(self) -> None:
        """Go as far as a mail would, without its text."""
        with self._relay() as relay:
            code, words = relay.mail(self._sender)
            if code < 400:
                code, words = min(relay.rcpt(one) for one in self._mail.to)
            if code >= 400:
                raise smtplib.SMTPResponseException(code, words)

    def send(self, letter: Letter) -> None:
        """One receiver that takes it is enough."""
        letter = signed(letter, self._configuration, Origin(self._mail.url, self._mail.cluster))
        message = EmailMessage()
        message["From"], message["To"] = self._sender, ", ".join(self._mail.to)
        message["Subject"] = subject(letter.subject)
        message["Date"] = formatdate(localtime=True)
        message["Message-ID"] = make_msgid(domain=self._sender.rpartition("@")[2])
        message["Auto-Submitted"] = "auto-generated"
        message.set_content(letter.body, cte="quoted-printable")
        with self._relay() as relay:
            if refused := relay.send_message(message, self._sender, self._mail.to):
                print(f"Refused: {refused}", flush=True)

    @contextmanager
    def _relay(self) -> Iterator[smtplib.SMTP]:
        try:
            with closing(self._connect()) as relay:
                if self._access["tls"] == "starttls":
                    relay.starttls(context=trust(self._access["ca"]))
                relay.ehlo_or_helo_if_needed()
                if self._access["user"]:
                    _log_in(relay, self._access["user"], self._access["password"])
                yield relay
                # The mail is taken, however the relay says goodbye.
                with suppress(OSError):
                    relay.quit()
        except smtplib.SMTPRecipientsRefused as error:
            raise _refusal(*min(error.recipients.values())) from None
        except smtplib.SMTPResponseException as error:
            raise _refusal(error.smtp_code, error.smtp_error) from None
        except (smtplib.SMTPException, UnicodeError) as error:
            raise UndeliveredError(str(error)) from None
        except OSError as error:
            raise UndeliveredError(cause(error)) from None

    def _connect(self) -> smtplib.SMTP:
        host, port = self._mail.relay, self._mail.port
        if self._access["tls"] == "tls":
            return _TlsRelay(host, port, self._greeting, timeout=PATIENCE, context=trust(self._access["ca"]))
        return _Relay(host, port, self._greeting, PATIENCE, _OF_ALERTS if host == _QUEUE and is_copy() else None)


def _log_in(relay: smtplib.SMTP, user: str, password: str) -> None:
    """smtplib's own login takes only ASCII, and tries a wrong password by each method."""

    def encoded(text: str) -> str:
        return b64encode(text.encode()).decode()

    methods = relay.esmtp_features.get("auth", "").upper().split()
    if "PLAIN" in methods:
        code, _words = relay.docmd("AUTH PLAIN", encoded(f"\0{user}\0{password}"))
    elif "LOGIN" in methods:
        code, _words = relay.docmd("AUTH LOGIN")
        for answer in (user, password):
            if code == _CHALLENGE:
                code, _words = relay.docmd(encoded(answer))
    else:
        raise UndeliveredError("it offers no login by PLAIN or LOGIN", refused=True)
    if code != _LOGGED_IN:
        # Its words may repeat what it was sent.
        raise UndeliveredError(f"it refuses the login ({code})", refused=True)


def _refusal(code: int, words: bytes | str) -> UndeliveredError:
    text = words.decode(errors="replace") if isinstance(words, bytes) else words
    return UndeliveredError(f"it answers {code} {text}", refused=True)


def greeting(host: str, sender: str, address: str) -> str:
    """Return this host's name for EHLO. Relays refuse one without a domain."""
    short = host.partition(".")[0]
    if short != "localhost" and "." in host and not host.endswith(".arpa"):
        return host
    if short != "localhost" and "." in (domain := sender.rpartition("@")[2]):
        return f"{short}.{domain}"
    return f"[IPv6:{address}]" if ":" in address else f"[{address}]"


def subject(text: str) -> str:
    """Return one line. Findings may name files, which must neither break it nor pass for an encoded word."""
    return " ".join(text.replace("=?", "= ?").split())


def main(path: str, textfile: str) -> NoReturn:
    """Serve."""
    configuration = load(path)
    if not configuration.mail:
        sys.exit("monitor_mail is not set. Run site.yml again.")
    serve(configuration, Mailer(configuration, configuration.mail), textfile)
