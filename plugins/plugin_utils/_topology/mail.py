# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Which hosts have a mail queue. The role reads the relay itself: the topology must not hold its password."""

from __future__ import annotations

from .._mail.relay import VARIABLE, is_queued
from .declared.declaration import Declaration
from .declared.inventory import Reader
from .model import Topology


def read(reader: Reader, declared: Declaration) -> None:
    senders = dict.fromkeys([*declared.directors, *declared.web, *declared.monitors])
    declared.mail_queues = [host for host in senders if is_queued(reader.as_written(host, VARIABLE))]


def derive(topology: Topology, declared: Declaration) -> None:
    for host in declared.mail_queues:
        topology.nodes[host].roles.append("mail")
