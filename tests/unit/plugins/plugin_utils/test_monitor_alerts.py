# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The settings of mail, webhook, reminders and heartbeat."""

from __future__ import annotations

import json

import pytest
from ansible_collections.lvs.ha_web.plugins.plugin_utils import _monitor
from ansible_collections.lvs.ha_web.plugins.plugin_utils._fields import Problems
from ansible_collections.lvs.ha_web.plugins.plugin_utils._monitor_alerts import read_alerts
from ansible_collections.lvs.ha_web.plugins.plugin_utils._topology.build import build
from unit.plugins.plugin_utils.test_monitor_roles import KEPT, role
from unit.support.topology_inventories import short

SECRET = "s3cret"
URL = f"https://example.org/{SECRET}"
TO = {"to": "ops@example.org"}
LOGIN = {"user": "site@example.org", "password": SECRET}


def read(**values):
    found = Problems()
    alerts = read_alerts(found, values)
    assert found.found == []
    return alerts


@pytest.mark.parametrize(
    ("mail", "usual", "way"),
    [
        (TO, "smtp.example.org:587", ("127.0.0.1", 25, "none", "")),
        (TO, {"host": "smtp", "sender": "a@example.org", **LOGIN}, ("127.0.0.1", 25, "none", "a@example.org")),
        ({**TO, "port": 2525}, "usual", ("usual", 2525, "none", "")),
        ({**TO, "port": 2525}, None, ("127.0.0.1", 2525, "none", "")),
        ({**TO, "relay": "2001:db8::1"}, None, ("2001:db8::1", 25, "none", "")),
        ({**TO, "relay": "own", "port": 587}, None, ("own", 587, "starttls", "")),
        ({**TO, "relay": "own", **LOGIN}, None, ("own", 587, "starttls", "site@example.org")),
        ({**TO, "relay": "own:465", "from": "b@example.org", **LOGIN}, None, ("own", 465, "tls", "b@example.org")),
    ],
)
def test_way_of_mail(mail, usual, way):
    alerts = read(mail=mail, mail_relay=usual)
    assert (alerts.mail["relay"], alerts.mail["port"], alerts.secrets["mail"]["tls"], alerts.mail["sender"]) == way
    assert alerts.secrets["mail"]["password"] == mail.get("password", "")


@pytest.mark.parametrize(
    ("webhook", "kind"),
    [
        ("https://hooks.slack.com/services/T/B/x", "slack"),
        (f"https://chat.example.org/hooks/{26 * 'a'}", "slack"),
        (" HTTPS://Discord.com/api/webhooks/1/x\n", "discord"),
        ("https://discord.com/api/webhooks/1/x/slack", "slack"),
        ("https://ntfy.sh/topic", "ntfy"),
        ("https://example.org/hooks/deploy", "json"),
        ({"url": URL, "format": "Mattermost"}, "slack"),
    ],
)
def test_format_follows_from_the_url(webhook, kind):
    assert read(webhook=webhook).secrets["webhook"]["format"] == kind


def test_url_becomes_ascii():
    url = read(heartbeat="https://bücher.example/ä%20?msg=all well#x").secrets["heartbeat"]["url"]
    assert url == "https://xn--bcher-kva.example/%C3%A4%20?msg=all%20well"


@pytest.mark.parametrize(
    ("reminder", "critical", "warning"),
    [("30m", 1800, 1800), ("1 D", 86400, 86400), (False, 0, 0), ("off", 0, 0), ({"warning": False}, 14400, 0)],
)
def test_reminder(reminder, critical, warning):
    assert read(reminder=reminder).reminder == {"critical": critical, "warning": warning}


@pytest.mark.parametrize(
    ("name", "value"),
    [
        *(
            (name, value)
            for name in ("webhook", "heartbeat")
            for value in (
                *(
                    f"example.org/{SECRET}",
                    f"ftp://a/{SECRET}",
                    f"https://a:{SECRET}/",
                    f"{URL}\n{URL}",
                    f"{URL} {URL}",
                ),
                *([URL], True, {URL: None}, {"ulr": URL, "url": URL}, {"url": URL, "token": f"Bearer {SECRET}"}),
            )
        ),
        ("webhook", {"url": URL, "format": "teams"}),
        ("webhook", "https://ntfy.sh/"),
        ("heartbeat", {"url": URL, "interval": 1}),
        ("heartbeat", {"url": URL, "pages": ["/shop"]}),
        ("reminder", 4),
        ("reminder", {"urgent": "1h"}),
        ("mail", {**TO, **LOGIN}),
        ("mail", {**TO, "relay": "own", "password": SECRET}),
        ("mail", {**TO, "relay": "own", "tls": "none", **LOGIN}),
    ],
)
def test_wrong_value_is_one_error_without_the_secret(name, value):
    found = Problems()
    read_alerts(found, {name: value})
    [problem] = found.found
    assert problem.item == f"monitor_{name}" and SECRET not in str(problem)


def test_secrets_are_apart_from_the_configuration():
    mail = {**TO, "relay": "own", **LOGIN}
    made = _monitor.configure(role("monitor", monitor_mail=mail, monitor_webhook=URL, monitor_heartbeat=URL), KEPT)
    assert SECRET not in json.dumps(made["service"])
    assert [one["name"] for one in made["channels"] if SECRET in one["secrets"]] == ["mail", "webhook", "heartbeat"]


def visits(heartbeat, **variables):
    topology = build(short(**variables)).as_dict()
    made = _monitor.configure(role("monitor", monitor_heartbeat=heartbeat, ha_web_topology=topology, **variables), KEPT)
    return made["errors"] or [(x["name"], x["url"] + x["pages"][0]) for x in made["service"]["heartbeat"]["visits"]]


def test_pages_of_the_heartbeat():
    assert visits(URL) == [("", "http://192.0.2.100/")]
    shop = {"ha_web_applications": [{"name": "shop", "source": "/a", "server_names": ["a.test"], "warm": ["/b", "/c"]}]}
    assert visits(URL, **shop) == [("shop", "http://a.test/b")]
    pages = ["http://a.test/d?e", "http://other.test"]
    assert visits({"url": URL, "pages": pages}, **shop) == [("shop", pages[0]), ("", "http://other.test/")]
    assert "no virtual service leads to" in visits({"url": URL, "pages": "https://a.test"})


def test_mail_without_a_relay_gets_a_note():
    [note] = _monitor.doubts(role("monitor", monitor_mail="ops@example.org"))
    assert "ha_web_mail_relay" in note.remedy
    assert not list(_monitor.doubts(role("monitor", monitor_mail={**TO, "relay": "localhost"})))
    assert not list(_monitor.doubts(role("monitor", monitor_mail=TO, ha_web_mail_relay="mail")))
