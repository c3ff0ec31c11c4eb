# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""A mail provider in the client node: aiosmtpd, which demands TLS and a login."""

from __future__ import annotations

import email
import email.policy
import shlex
from email.message import EmailMessage
from typing import Any

from ..cluster import Cluster
from ..report import wait_for
from ..settings import IN_NODES

NAME, USER, SENDER = "smtp.example.test", "site@example.test", "site@example.test"
PASSWORD = "a #wörd: $with \"all\" 'kinds' {item}"
_HOME = "/etc/mail-provider"
_BOX = f"{_HOME}/box/new"
_INSTALL = f"""set -e
python3 -c 'import aiosmtpd' || {{ apt-get update; apt-get install --yes --no-install-recommends python3-aiosmtpd; }}
systemctl stop mail-provider || true
rm --recursive --force {_HOME}; mkdir {_HOME}; cd {_HOME}
openssl req -x509 -newkey rsa:2048 -nodes -keyout key -out certificate \\
    -subj /CN={NAME} -addext subjectAltName=DNS:{NAME}
printf %s {shlex.quote(f"{USER}:{PASSWORD}")} >login
printf %s {shlex.quote((IN_NODES / "mail_provider.py").read_text())} >server.py
"""
_START = f"""systemd-run --collect --unit=mail-provider --working-directory={_HOME} python3 server.py
timeout 90 sh -c 'until ss --listening --numeric --tcp | grep --quiet :2525; do sleep 0.2; done'
"""


class Provider:
    """It takes only senders of example.test. At port 2525 it is a relay of one's own network, which takes all."""

    def __init__(self, cluster: Cluster) -> None:
        self._cluster = cluster
        cluster.run(cluster.client, _INSTALL)
        self.start()
        route = cluster.run(cluster.client, f"ip -o route get {cluster.vip}").split()
        self.address = route[route.index("src") + 1]
        for host in cluster.web:
            cluster.run(host, f"echo {self.address} {NAME} other.example.test >>/etc/hosts")
        ca = cluster.run(cluster.client, f"cat {_HOME}/certificate")
        self.declared: dict[str, Any] = {"host": NAME, "user": USER, "password": PASSWORD, "sender": SENDER, "ca": ca}

    def start(self) -> None:
        self._cluster.run(self._cluster.client, _START)

    def stop(self) -> None:
        self._cluster.run(self._cluster.client, "systemctl stop mail-provider")

    def mails(self, subject: str) -> list[EmailMessage]:
        """Return all that have these words in their subject."""
        texts = self._cluster.run(self._cluster.client, f"for one in {_BOX}/*; do cat $one; echo ====; done; true")
        read = (email.message_from_string(text, policy=email.policy.default) for text in texts.split("====\n"))
        return [one for one in read if subject in one.get("Subject", "")]

    def expect(self, subject: str, count: int = 1, seconds: float = 180) -> list[EmailMessage]:
        """Wait for that many, and no more."""
        wait_for(f"the mail {subject}", lambda: len(self.mails(subject)) >= count, seconds, every=2)
        found = self.mails(subject)
        assert len(found) == count, [one["Subject"] for one in found]
        return found
