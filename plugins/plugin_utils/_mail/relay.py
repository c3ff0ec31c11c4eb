# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""A mail relay, as ha_web_mail_relay declares it."""

from __future__ import annotations

import ipaddress
import re
from dataclasses import dataclass, field
from pathlib import Path
from ssl import PROTOCOL_TLS_CLIENT, SSLContext, SSLError
from typing import Any

from .._fields import PORTS, Entry, Problems, ip, quote, with_port
from .._host_names import in_ascii

VARIABLE = "ha_web_mail_relay"
KEYS = ("host", "port", "user", "password", "sender", "tls", "ca")
QUEUE = ("127.0.0.1", 25)
HOST = re.compile(r"(?=.{1,253}$)(?:[a-z0-9](?:[a-z0-9-]{0,61}[a-z0-9])?\.)*[a-z0-9](?:[a-z0-9-]{0,61}[a-z0-9])?")
_SUBMISSION = 587
# Ports at which TLS comes first. Providers offer the second where hosters block the first.
_TLS_PORTS = (465, 2465)
_TLS = ("starttls", "tls", "none")
_USUAL_PORTS = {"": _SUBMISSION, "starttls": _SUBMISSION, "tls": _TLS_PORTS[0], "none": 25}
_OTHER_WORDS = {"ssl": "tls", "smtps": "tls", "ssl/tls": "tls", "implicit": "tls", "off": "none", "no": "none"}
_LOCAL_PART = re.compile(r"[A-Za-z0-9_+=-]+(\.[A-Za-z0-9_+=-]+)*")
_CERTIFICATE = re.compile(r"-----BEGIN CERTIFICATE-----.*?-----END CERTIFICATE-----", re.DOTALL)
_EXAMPLE = "Write {host: smtp.example.org, user: ..., password: ..., sender: site@example.org}."
_REMEDIES = {
    key: f"Write {ours}."
    for ours, keys in {
        "host": "relay server smtp hostname",
        "user": "username login",
        "password": "pass secret token api_key",
        "sender": "from from_address",
        "tls: starttls, tls or none": "ssl starttls encryption secure security",
    }.items()
    for key in keys.split()
}


@dataclass(frozen=True)
class Relay:
    host: str
    port: int
    # One of starttls, tls and none.
    tls: str = "none"
    user: str = ""
    password: str = field(default="", repr=False)
    sender: str = ""
    # Certificates in PEM, which replace the host's own list of CAs.
    ca: str = ""
    queued: bool = False

    @property
    def submission(self) -> tuple[str, int]:
        """Where the programs of a host hand their mail over."""
        return QUEUE if self.queued else (self.host, self.port)


def is_queued(value: Any) -> bool:
    """HOST and HOST:PORT are a server of one's own network that needs no TLS, unless the port says otherwise."""
    if not isinstance(value, str):
        return isinstance(value, dict) and bool(value)
    host, port = with_port(value)
    return port in (_SUBMISSION, *_TLS_PORTS) and not ip(host) and host.lower() != "localhost"


def read_relay(problems: Problems, value: Any, item: str = VARIABLE) -> Relay | None:
    """Return None if there is none, or if it has an error. No problem quotes the password."""
    if not value:
        return None
    if not isinstance(value, (str, dict)) or (isinstance(value, str) and re.search("[@/]", value)):
        problems.add(item, f"{quote(value)} is not a server.", _EXAMPLE)
        return None
    before, queued = len(problems.found), is_queued(value)
    entry = Entry(problems, item, value if isinstance(value, dict) else {"host": value}, KEYS, _REMEDIES)
    if len(problems.found) > before:
        return None
    asked = _asked(entry) if queued else "none"
    host, port = _server(entry, _USUAL_PORTS[asked])
    tls = _tls(entry, asked, port) if queued else "none"
    relay = Relay(host, port, tls, *_login(entry, tls), _sender(entry), _ca(entry), queued)
    return relay if len(problems.found) == before else None


def is_loopback(host: str) -> bool:
    return host == "localhost" or (bool(ip(host)) and ipaddress.ip_address(host).is_loopback)


def _name(text: str) -> str:
    """Return a host name as the DNS has it, or an empty string."""
    name: str = in_ascii(text.strip()).removesuffix(".").lower()
    return name if HOST.fullmatch(name) else ""


def _server(entry: Entry, usual: int) -> tuple[str, int]:
    written, port = with_port(entry.get("host", ""))
    host = ip(written) or (_name(written) if isinstance(written, str) else "")
    if "host" not in entry:
        entry.problem("no host.", _EXAMPLE)
    elif not host or not PORTS[0] <= (usual if port is None else port) <= PORTS[1]:
        entry.problem(f"{quote(entry.get('host'))} is not a server.", "Write HOST or HOST:PORT.")
    return host, entry.integer("port", PORTS, port or usual)


def _asked(entry: Entry) -> str:
    """Return the key tls; empty where the port decides."""
    word = str(entry.get("tls", True)).lower()
    if word in ("true", "yes", "on"):
        return ""
    return "none" if word == "false" else entry.choice("tls", _TLS, "", _OTHER_WORDS)


def _tls(entry: Entry, asked: str, port: int) -> str:
    usual = "tls" if port in _TLS_PORTS else "starttls"
    tls = asked or usual
    # Other programs call STARTTLS tls. Either mistake would leave both ends waiting.
    if (port == _TLS_PORTS[0] and tls != "tls") or (port in (25, _SUBMISSION) and tls == "tls"):
        entry.problem(f"port {port} does not speak tls: {tls}.", f"Remove the key tls, or write tls: {usual}.")
    return tls


def _login(entry: Entry, tls: str) -> tuple[str, str]:
    user, password = str(entry.get("user", "")).strip(), entry.get("password", "")
    if not isinstance(password, str):
        entry.problem("password is not a string.", "Put it into quotes.")
        return user, ""
    # A file or a vault may end with a line break.
    password = password.rstrip("\r\n")
    if bool(user) != bool(password):
        entry.problem("a user without a password." if user else "a password without a user.", "Write both, or neither.")
    elif not user.isprintable() or re.search("[: ]", user):
        entry.problem("user has a colon, a space or a control character.", "Write the user's name alone.")
    elif not password.isprintable() or password != password.strip():
        entry.problem("password has a control character, or a space at one end.", "Copy it again.")
    elif user and tls == "none":
        entry.problem("without TLS the password would travel in clear.", "Remove the key tls, or the login.")
    return user, password


def _sender(entry: Entry) -> str:
    if "sender" not in entry:
        return ""
    local, _at, domain = str(entry.get("sender")).strip().rpartition("@")
    if not (_LOCAL_PART.fullmatch(local) and "." in _name(domain)):
        remedy = "Write the address alone, without a name: site@example.org."
        entry.problem(f"sender {quote(entry.get('sender'))} is not a mail address.", remedy)
    return f"{local}@{_name(domain)}"


def _ca(entry: Entry) -> str:
    if not (text := str(entry.get("ca", ""))):
        return ""
    try:
        text = text if "-----BEGIN" in text else Path(text).read_text(encoding="utf-8", errors="replace")
    except (OSError, ValueError):
        entry.problem(f"ca {quote(text)} cannot be read.", "Write the absolute path of a file on the controller.")
        return ""
    pem = "".join(f"{one}\n" for one in _CERTIFICATE.findall(text.replace("\r", "")))
    try:
        SSLContext(PROTOCOL_TLS_CLIENT).load_verify_locations(cadata=pem)
    except (SSLError, TypeError, ValueError):
        entry.problem("ca has no certificate in PEM.", "Convert it: openssl x509 -inform der.")
    return pem
