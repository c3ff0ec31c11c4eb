# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""From Postfix' listing to findings. test_mail_refusals.py has Postfix itself."""

from __future__ import annotations

from types import SimpleNamespace

import pytest
from ha_web.mail.queue import figures
from ha_web.monitor.figures import Reader
from ha_web.monitor.findings import mail_queue
from ha_web.monitor.view import Seen
from hypothesis import given
from unit.support.garbage import SEEDED, damaged

REFUSED = 'connect to "smtp.example.org": Connection refused'
TYPO = "only for this recipient: host smtp.example.org[192.0.2.5] said: 450 4.1.2 Domain not found"


def mail(arrival, *reasons, **more):
    recipients = [{"address": "a@example.org", **({"delay_reason": one} if one else {})} for one in reasons]
    return {
        "queue_name": "deferred",
        "sender": "site@example.org",
        "arrival_time": arrival,
        "recipients": recipients,
    } | more


@pytest.mark.parametrize(
    ("queues", "texts"),
    [
        ({"web1": []}, []),
        ({"web1": [mail(900, REFUSED)]}, []),
        ({"web1": [mail(1, TYPO), mail(1, REFUSED, sender="MAILER-DAEMON"), mail(1, "", queue_name="hold")]}, []),
        ({"web1": [mail(1, TYPO, REFUSED)]}, [f"1 mail is stuck in the queue of web1: {REFUSED}."]),
        (
            {"web1": [mail(1, "old"), mail(2, REFUSED), mail(999, "")], "web2": [mail(5, REFUSED)], "web3": []},
            [f"4 mails are stuck in the queue of web1, web2: {REFUSED}."],
        ),
    ],
)
def test_stuck_mail_is_one_finding(queues, texts) -> None:
    read = {name: SimpleNamespace(age=0, figures=Reader().read(figures(mails))) for name, mails in queues.items()}
    seen = {name: Seen((sample,)) for name, sample in read.items()}
    nodes = SimpleNamespace(nodes=[SimpleNamespace(name=name) for name in queues])
    situation = SimpleNamespace(configuration=nodes, seen=seen.get, state={"at": 1000})
    assert [one.text for one in mail_queue.find(situation)] == texts


@SEEDED
@given(damaged(REFUSED.encode(), b'x"} 1\nha_web_mail_queue_messages 0\\', b"long " * 999))
def test_any_words_of_a_relay_stay_one_short_label(said: bytes) -> None:
    read = Reader().read(figures([mail(7, said.decode(errors="replace"))]))
    [((reason,), arrival)] = read.by("ha_web_mail_queue_oldest_timestamp_seconds", "reason").items()
    assert (arrival, list(read.by("ha_web_mail_queue_messages").values())) == (7, [1])
    assert len(reason) <= 300
