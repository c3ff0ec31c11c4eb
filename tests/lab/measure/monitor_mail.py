# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""A mail server in the client node, and what the monitor has sent to it."""

from __future__ import annotations

import email
import email.policy
import quopri
from email.message import Message

from ..cluster import Cluster
from ..report import wait_for

_BOX = "/home/ops/Maildir/new"
_INSTALL = f"""set -e
test -x /usr/sbin/smtpd || {{ apt-get update; DEBIAN_FRONTEND=noninteractive apt-get install --yes opensmtpd; }}
id ops || useradd --create-home ops
printf '%s\\n' 'listen on 0.0.0.0' 'action "box" maildir' 'match from any for domain "example.test" action "box"' \\
    >/etc/smtpd.conf
rm --force {_BOX}/*
systemctl restart opensmtpd
"""


class Mailbox:
    """An empty one. ``declared`` is the value of monitor_mail that leads to it."""

    def __init__(self, cluster: Cluster) -> None:
        self._cluster = cluster
        route = cluster.run(cluster.client, f"ip -o route get {cluster.vip}").split()
        self.declared = {"to": "ops@example.test", "relay": route[route.index("src") + 1]}
        cluster.run(cluster.client, _INSTALL)

    def take(self) -> list[Message]:
        """Return the new mails, and remove them."""
        run, client = self._cluster.run, self._cluster.client
        files = run(client, f"ls {_BOX}/* 2>/dev/null || true").split()
        texts = [run(client, f"cat {file} && rm {file}") for file in files]
        print(*texts, sep="\n", end="")
        return [email.message_from_string(text, policy=email.policy.default) for text in texts]

    def expect(self, subject: str, seconds: float = 150) -> str:
        """Wait for the next mail, which must come alone and have these words in its subject. Return its text."""
        [mail] = wait_for(f"the mail {subject}", self.take, seconds, every=2)
        assert subject in mail["Subject"], mail["Subject"]
        return quopri.decodestring(str(mail.get_payload()).encode()).decode()

    def wait_for(self, subject: str, seconds: float = 400) -> None:
        """Wait for such a mail among others. Members that are slow to join have mails of their own."""
        wait_for(f"the mail {subject}", lambda: any(subject in one["Subject"] for one in self.take()), seconds, every=2)
