# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Which mails are due, and when."""

from __future__ import annotations

from email.message import EmailMessage

import pytest
from ha_web.monitor.findings.causes import Cause
from ha_web.monitor.findings.model import Finding
from ha_web.monitor.mailer import subject
from ha_web.monitor.outbox import Outbox

HOST = Finding("warning", "host_down", "host", "", [], [{"node": "a"}])
SERVER = Finding("warning", "server_down", "server", "", [], [{"server": "a"}])
PAGES = Finding("critical", "pages_failing", "pages", "", [], [{"site": "blog"}])
MORE = PAGES._replace(text="more pages", alerts=[{"site": "blog"}, {"site": "shop"}])
REMINDER = {"critical": 3600, "warning": 10000}
ONCE = ["Warning: host", "Resolved: host"]
# Phases, each with its seconds and a cause with its consequences; then the mails.
STORIES = {
    "a moment": ([(40, PAGES), (10,), (40, PAGES)], []),
    "no alert": ([(900, HOST._replace(alerts=()))], []),
    "another mailer starts late": ([(180, HOST._replace(code="mail_failing"))], []),
    "it lasts": ([(9000, HOST, SERVER)], ONCE),
    "its words change": ([(60, HOST), (900, HOST._replace(text="other"))], ONCE),
    "it flickers": ([(60, HOST), (10,), (90, HOST)], ONCE),
    "it returns": ([(60, HOST), (30,), (60, HOST)], 2 * ONCE),
    "the consequence is seen first": ([(30, SERVER), (90, HOST, SERVER)], ONCE),
    "the consequence comes and goes late": ([(60, HOST), (60, HOST, SERVER), (200, SERVER)], ONCE),
    "the consequence stays": (
        [(60, HOST, SERVER), (400, SERVER)],
        ["Warning: host", "Warning: server", "Resolved: host", "Resolved: server"],
    ),
    "it gets worse": ([(60, HOST), (900, HOST, PAGES)], ["Warning: host", "Critical: host", "Resolved: host"]),
    "a warning is recalled": ([(21000, HOST)], ["Warning: host", *2 * ["Reminder: host"], "Resolved: host"]),
    "what gets worse is recalled sooner, and not at once": (
        [(9000, HOST), (4000, HOST, PAGES)],
        ["Warning: host", "Critical: host", "Reminder: host", "Resolved: host"],
    ),
    "it spreads": ([(60, PAGES), (900, MORE)], ["Critical: pages", "Critical: more pages", "Resolved: more pages"]),
}


@pytest.mark.parametrize("name", STORIES)
def test_mails(name):
    phases, expected = STORIES[name]
    rounds = [found for seconds, *found in (*phases, (60,)) for _round in range(seconds // 10)]
    outbox, sent = Outbox(REMINDER), []
    for number, found in enumerate(rounds):
        outbox.see([Cause(found[0], found[1:])] if found else [], 10 * number)
        while letter := outbox.due():
            outbox.sent(letter)
            sent.append(letter.subject)
    assert sent == expected


def test_causes_with_a_common_alert_are_told_once_each():
    outbox, sent = Outbox(REMINDER), []
    other = SERVER._replace(level="critical", alerts=[*SERVER.alerts, {"code": "host_down", "node": "a"}])
    for now in range(0, 900, 10):
        outbox.see([Cause(other, [HOST]), Cause(HOST, [SERVER])], now)
        if letter := outbox.due():
            outbox.sent(letter)
            sent.append(letter.subject)
    assert len(sent) == len(set(sent))


@pytest.mark.parametrize(("seconds", "reminders"), [(400, 2 * ["Reminder: pages And 1 more."]), (0, [])])
def test_one_reminder_for_all_faults(seconds, reminders):
    outbox, sent = Outbox({"critical": seconds, "warning": 0}), []
    for now in range(0, 900, 10):
        outbox.see([Cause(PAGES, []), Cause(HOST, [])], now)
        while letter := outbox.due():
            outbox.sent(letter)
            sent.append(letter.subject)
    assert sent == ["Critical: pages", "Warning: host", *reminders]


def test_name_of_a_file_stays_text_in_a_subject():
    message = EmailMessage()
    message["Subject"] = subject("ä\r\nBcc: x =?utf-8?q?=0A?=")
    assert message["Subject"] == "ä Bcc: x = ?utf-8?q?=0A?="
