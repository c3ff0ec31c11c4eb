# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Sends a test mail as this host's applications do, and shows what the relay answers."""

from __future__ import annotations

import argparse
import re
import smtplib
import subprocess
import time
from email.errors import MessageError
from email.headerregistry import Address
from email.message import EmailMessage
from email.utils import formatdate, make_msgid

from .. import settings, terminal

_WAIT_S = 60


def main(*arguments: str) -> str | None:
    parser = argparse.ArgumentParser(prog="ha-web test-mail", description=__doc__)
    parser.add_argument("to", type=address, metavar="ADDRESS")
    parser.add_argument("--from", dest="sender", type=address, metavar="ADDRESS", help="if the relay has no sender")
    given = parser.parse_args(arguments)
    terminal.prepare()
    if not (mail := settings.load().get("mail")):
        return "This host has no mail relay. Set ha_web_mail_relay, run site, and try on a web server."
    started, sender = time.time(), given.sender or mail["sender"] or f"ha-web@{mail['name']}"
    try:
        answer = _submit(mail, sender, given.to)
    except OSError as error:
        remedy = "Run systemctl status ha-web-mail." if mail["queued"] else "For TLS or a login see docs/mail.md."
        return terminal.printable(f"{mail['host']}:{mail['port']} has not taken the mail: {error}. {remedy}")
    if mail["queued"]:
        return _follow(answer.split()[-1], started)
    print(terminal.printable(f"Sent. The relay said: {answer}"))
    return None


def address(text: str) -> str:
    local, _at, domain = text.strip().rpartition("@")
    try:
        return Address(addr_spec=f"{local}@{domain.encode('idna').decode()}").addr_spec
    except (MessageError, IndexError) as error:
        raise ValueError(text) from error


def _submit(mail: settings.Settings, sender: str, to: str) -> str:
    """Return the server's last answer, which has the mail's ID in its queue."""
    message = EmailMessage()
    message["From"], message["To"], message["Subject"] = sender, to, f"Test mail from {mail['name']}"
    message["Date"], message["Message-ID"] = formatdate(), make_msgid(domain=mail["name"])
    message.set_content("This host can send mail.")
    with smtplib.SMTP(mail["host"], mail["port"], mail["name"], timeout=15) as server:
        server.ehlo()
        _accepted(*server.mail(sender))
        _accepted(*server.rcpt(to))
        return _accepted(*server.data(message.as_string()))


def _accepted(code: int, answer: bytes) -> str:
    if code >= 300:
        raise smtplib.SMTPException(f"{code} {answer.decode(errors='replace')}")
    return answer.decode(errors="replace")


def _follow(queue_id: str, since: float) -> str | None:
    """Only Postfix' log has the relay's answer."""
    print(f"Queued as {queue_id}. Waiting for the relay ...")
    journal = ["journalctl", "--quiet", "--output=cat", "--unit=ha-web-mail", f"--since=@{since - 1:.0f}"]
    while time.time() < since + _WAIT_S:
        log = subprocess.run(journal, capture_output=True, text=True, errors="replace", check=False).stdout
        if found := re.search(rf"(?m)^{re.escape(queue_id)}: to=.* status=(\w+) \((.*)\)$", log):
            status, words = found[1], terminal.printable(found[2])
            if status == "sent":
                print(f"Sent. The relay said: {words}")
                return None
            subprocess.run(["/usr/sbin/postsuper", "-d", queue_id], capture_output=True, check=False)
            return f"Not sent: {words}"
        time.sleep(0.3)
    return f"No answer in {_WAIT_S} s. Your hoster may block the relay's port. As root, mailq shows the queue."
