# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""ha_web_mail_relay, as people write it."""

from __future__ import annotations

import pytest
from ansible_collections.lvs.ha_web.plugins.plugin_utils._mail.role import configure, doubts, submission
from lab.on_call import certificate
from unit.support.role_variables import role

SECRET = "s3cret!"
LOGIN = {"host": "smtp.example.org", "user": "site", "password": SECRET}
BLOG = {"name": "blog", "kind": "wordpress", "source": "blog.zip"}
WEB = {"nodes": {"web1": {"tiers": ["web"]}}}


def mail(relay, **variables):
    return role("mail", ha_web_mail_relay=relay, **variables)


@pytest.mark.parametrize(
    ("relay", "next_hop", "tls", "queued"),
    [
        ("mail", "[mail]:25", "none", False),
        ("[2001:db8::1]:2525", "[ipv6:2001:db8::1]:2525", "none", False),
        ("192.0.2.5:587", "[192.0.2.5]:587", "none", False),
        ("localhost:587", "[localhost]:587", "none", False),
        ("smtp.example.org:587", "[smtp.example.org]:587", "starttls", True),
        (" SMTP.Example.org.:465\n", "[smtp.example.org]:465", "tls", True),
        (LOGIN, "[smtp.example.org]:587", "starttls", True),
        ({**LOGIN, "port": "465", "tls": True}, "[smtp.example.org]:465", "tls", True),
        ({**LOGIN, "tls": "SSL"}, "[smtp.example.org]:465", "tls", True),
        ({"host": "post.bücher.example", "tls": False}, "[post.xn--bcher-kva.example]:25", "none", True),
    ],
)
def test_forms(relay, next_hop, tls, queued) -> None:
    made = configure(mail(relay))
    assert (made["errors"], made["next_hop"], made["tls"], made["queued"]) == ("", next_hop, tls, queued)
    assert (submission(mail(relay))["host"] == "127.0.0.1") == queued
    assert SECRET not in str(submission(mail(relay)))


@pytest.mark.parametrize(
    ("relay", "words"),
    [
        (f"smtps://site:{SECRET}@smtp.example.org:465", "Write {host: "),
        (["smtp.example.org"], "is not a server"),
        ("smtp.example.org:70000", "is not a server"),
        ({"user": "site", "password": SECRET}, "no host"),
        ({**LOGIN, "host": "smtp.example.org\nmydestination = x"}, "is not a server"),
        ({"host": "smtp.example.org", "username": "site", "password": SECRET}, "Write user."),
        ({**LOGIN, "password": None}, "a user without a password"),
        ({**LOGIN, "password": 123456}, "Put it into quotes"),
        ({**LOGIN, "password": f"{SECRET}\nmore"}, "control character"),
        ({**LOGIN, "user": f"site:{SECRET}"}, "user has a colon"),
        ({**LOGIN, "tls": False}, "would travel in clear"),
        ({**LOGIN, "port": 587, "tls": "tls"}, "write tls: starttls"),
        ({**LOGIN, "port": 465, "tls": "starttls"}, "write tls: tls"),
        ({**LOGIN, "sender": "Blog <blog@example.org>"}, "Write the address alone"),
        ({**LOGIN, "sender": "$1@example.org"}, "is not a mail address"),
        ({**LOGIN, "ca": "/nowhere.pem"}, "cannot be read"),
        ({**LOGIN, "ca": "-----BEGIN CERTIFICATE-----\nx\n-----END CERTIFICATE-----"}, "no certificate in PEM"),
        ({"host": "localhost", "tls": False}, "the queue itself"),
    ],
)
def test_one_error_without_the_password(relay, words) -> None:
    errors = configure(mail(relay))["errors"]
    assert errors.startswith("1 error in") and words in errors
    assert SECRET not in errors


def test_files_of_windows(tmp_path) -> None:
    pem, key = certificate(9)
    (tmp_path / "ca.pem").write_text(key + pem, encoding="utf-8-sig", newline="\r\n")
    made = configure(mail({**LOGIN, "password": f"{SECRET}\r\n", "ca": str(tmp_path / "ca.pem")}))
    assert (made["password"], made["ca"]) == (SECRET, pem)


@pytest.mark.parametrize(
    ("relay", "variables", "name"),
    [
        (LOGIN, {"inventory_hostname": "Web1.example.net"}, "web1.example.net"),
        ({**LOGIN, "sender": "a@example.net"}, {"inventory_hostname": "192.0.2.1"}, "192-0-2-1.example.net"),
        (LOGIN, {"ha_web_applications": [{**BLOG, "server_names": ["www.example.net"]}]}, "web1.example.net"),
        ("smtp.example.org", {}, "web1.example.org"),
        ("192.0.2.5", {"inventory_hostname": "web_1"}, "web-1.localdomain"),
    ],
)
def test_greeting_has_a_full_name(relay, variables, name) -> None:
    assert submission(mail(relay, **variables))["name"] == name


@pytest.mark.parametrize(
    ("relay", "variables", "words"),
    [
        (None, {}, "password reset"),
        (False, {}, ""),
        (None, {"php_settings": {"sendmail_path": "/bin/own"}}, ""),
        ("mail", {}, ""),
        ({**LOGIN, "host": "192.0.2.5"}, {}, "certificates are for names"),
    ],
)
def test_warnings(relay, variables, words) -> None:
    found = doubts(mail(relay, ha_web_applications=[BLOG], ha_web_topology=WEB, **variables))
    assert [words in one.message for one in found] == [True] * bool(words)
