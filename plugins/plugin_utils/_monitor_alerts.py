# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""How the monitor tells people: mail, webhook, reminders and the heartbeat. No problem quotes a secret URL."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any
from urllib.parse import SplitResult, urlsplit
from urllib.parse import quote as percent_encoded

from ..module_utils._application.model import Application
from ._application.derived import guarded, installs
from ._fields import Entry, Problems, quote
from ._host_names import in_ascii
from ._mail.relay import QUEUE, Relay, read_relay
from ._topology.declared.mail import ADDRESS, MAIL_KEYS, read_mail
from ._topology.model import bracketed, endpoint

FORMATS = ("json", "slack", "discord", "ntfy")
_LIKE_SLACK = dict.fromkeys(("mattermost", "rocketchat", "rocket.chat", "google chat"), "slack")
_ACCESS = ("user", "password", "tls", "ca")
_REMINDER = {"critical": "4h", "warning": "24h"}
_SECONDS = {"m": 60, "h": 3600, "d": 86400}
_PORTS = {"http": 80, "https": 443}
_IN_URL = "%/:=&?~+!$,;'@()*[]"


@dataclass
class Alerts:
    """``mail`` and ``heartbeat`` are what anybody may know. ``secrets`` has a key for each channel in use."""

    mail: dict[str, Any] = field(default_factory=dict)
    heartbeat: dict[str, Any] = field(default_factory=dict)
    reminder: dict[str, int] = field(default_factory=dict)
    secrets: dict[str, dict[str, str]] = field(default_factory=dict, repr=False)


def read_alerts(found: Problems, values: Mapping[str, Any]) -> Alerts:
    """``values`` are the role's variables without monitor_, and mail_relay."""
    alerts = Alerts(reminder=_reminder(found, values.get("reminder", _REMINDER)))
    if values.get("mail"):
        _mail(found, alerts, values["mail"], values.get("mail_relay"))
    if values.get("webhook"):
        _webhook(found, alerts, values["webhook"])
    if values.get("heartbeat"):
        _heartbeat(found, alerts, values["heartbeat"])
    return alerts


def _mail(found: Problems, alerts: Alerts, value: Any, usual: Any) -> None:
    before = len(found.found)
    entry = Entry(found, "monitor_mail", value if isinstance(value, dict) else {"to": value}, (*MAIL_KEYS, *_ACCESS))
    mail = read_mail(found, {key: entry.get(key) for key in MAIL_KEYS}, entry.item)
    if not mail or len(found.found) > before:
        return
    access = {key: entry.get(key) for key in _ACCESS if key in entry}
    if "relay" in entry:
        port = {"port": mail.port} if "port" in entry else {}
        plain = endpoint(mail.relay, mail.port) if port or mail.relay.count(":") > 1 else mail.relay
        if not (relay := read_relay(found, {"host": mail.relay, **port, **access} if access else plain, entry.item)):
            return
        way = relay
    elif access:
        entry.problem(f"{next(iter(access))} without a relay.", "Add relay: HOST, or move it to ha_web_mail_relay.")
        return
    else:
        # The role mail reports its errors.
        relay = read_relay(Problems(), usual) or Relay(*QUEUE)
        way = Relay(relay.host, mail.port) if "port" in entry and not relay.queued else Relay(*relay.submission)
    sender = mail.sender or relay.sender or (relay.user if ADDRESS.fullmatch(relay.user) else "")
    alerts.mail = {"to": mail.to, "sender": sender, "relay": way.host, "port": way.port}
    alerts.secrets["mail"] = {key: getattr(way, key) for key in _ACCESS}


def _receiver(found: Problems, item: str, value: Any, *keys: str) -> tuple[Entry, dict[str, str]]:
    """Return its entry, with its URL and token."""
    values, known = value if isinstance(value, dict) else {"url": value}, ("url", "token", *keys)
    # YAML reads {https://...} as a key.
    if any(re.search(r"\W", str(key)) for key in values):
        values = {}
    entry = Entry(found, item, values, known)
    if not (url := _url(entry.get("url"))):
        entry.problem("no URL with https:// or http://.", "Write one URL as its service shows it, or {url: ...}.")
    token = entry.get("token", "")
    if not isinstance(token, str) or not re.fullmatch(r"[!-~]*", token.strip()):
        entry.problem("token is not one word.", "Write the token alone, in quotes and without Bearer.")
    elif token and url and "@" in url.netloc:
        entry.problem("both a token and a login in the URL.", "Remove one of them.")
    return entry, {"url": url.geturl() if url else "", "token": str(token).strip()}


def _url(value: Any) -> SplitResult | None:
    """Return it in ASCII. A vault's text may end with a line break."""
    if not isinstance(value, str) or not value.strip().isprintable():
        return None
    try:
        parts = urlsplit(value.strip())
        name = in_ascii(parts.hostname or "").encode("ascii").decode()
        host = bracketed(name) + (f":{parts.port}" if parts.port else "")
    except ValueError:
        return None
    if parts.scheme not in _PORTS or not re.fullmatch(r"[\w.:-]+", name) or re.search(r"\shttps?:", value.strip()):
        return None
    login, at, _host = parts.netloc.rpartition("@")
    login, path, query = (percent_encoded(one, _IN_URL) for one in (login, parts.path, parts.query))
    return SplitResult(parts.scheme, login + at + host, path, query, "")


def _webhook(found: Problems, alerts: Alerts, value: Any) -> None:
    entry, receiver = _receiver(found, "monitor_webhook", value, "format")
    kind = entry.choice("format", FORMATS, _format(urlsplit(receiver["url"])), _LIKE_SLACK)
    if kind == "ntfy" and receiver["url"] and not urlsplit(receiver["url"]).path.strip("/"):
        entry.problem("the URL names no topic.", "Write https://ntfy.sh/TOPIC.")
    alerts.secrets["webhook"] = {**receiver, "format": kind}


def _format(url: SplitResult) -> str:
    host = url.hostname or ""
    if re.search(r"(^|\.)discord(app)?\.com$", host):
        return "slack" if url.path.endswith("/slack") else "discord"
    if host.startswith("ntfy."):
        return "ntfy"
    # The paths of Mattermost and Rocket.Chat.
    chat = re.search(r"/hooks/([a-z0-9]{26}|\w{17,24}/\w{48})$", url.path)
    return "slack" if chat or host in ("hooks.slack.com", "hooks.slack-gov.com", "chat.googleapis.com") else "json"


def _heartbeat(found: Problems, alerts: Alerts, value: Any) -> None:
    entry, alerts.secrets["heartbeat"] = _receiver(found, "monitor_heartbeat", value, "interval", "pages")
    listed = entry.get("pages", [])
    pages = []
    for page in listed if isinstance(listed, list) else [listed]:
        if (url := _url(page)) and "@" not in url.netloc:
            pages.append(url)
        else:
            entry.problem(f"pages {quote(page)} is not a URL without a login.", "Write https://www.example.org/shop.")
    written = entry.get("interval")
    interval = found.seconds(entry.item, "interval", _duration(written) or written, (10, 3600), 60)
    alerts.heartbeat = {"interval": interval, "pages": pages}


def _duration(value: Any) -> int | None:
    found = re.fullmatch(r"([0-9]{1,5}) ?([mhd])", str(value).strip().lower())
    return int(found[1]) * _SECONDS[found[2]] if found else None


def _reminder(found: Problems, value: Any) -> dict[str, int]:
    """Return seconds by level, 0 for none."""

    def seconds(one: Any) -> int:
        if str(one).strip().lower() in ("false", "no", "off", "never", "none", "0", ""):
            return 0
        if (duration := _duration(one)) is None:
            found.add("monitor_reminder", f"{quote(one)} is not a time.", "Write 30m, 4h or 1d; false for none.")
        return duration or 0

    if isinstance(value, dict):
        entry = Entry(found, "monitor_reminder", value, _REMINDER)
        return {level: seconds(entry.get(level, usual)) for level, usual in _REMINDER.items()}
    return _reminder(found, {}) if value is True else dict.fromkeys(_REMINDER, seconds(value))


def visits(
    found: Problems,
    topology: Mapping[str, Any],
    pages: Sequence[SplitResult],
    applications: Sequence[Application] = (),
    virtual_hosts: Any = None,
) -> list[dict[str, Any]]:
    """Return what the heartbeat requests: the declared pages, or one of each application, or the default site's."""
    declared = {one.name: one for one in applications}

    def visit(name: str, way: Mapping[str, Any], page: str = "") -> dict[str, Any]:
        one = declared.get(name)
        return {
            **way,
            "name": name,
            "pages": [page or (one.warm[0] if one and one.warm else "/")],
            "guarded": guarded(one, virtual_hosts) if one else ["/"] if name else [],
            "installer": one.installer if one else "",
            "installs": bool(one and installs(one)),
        }

    entrances = {name: one for name, one in topology["applications"].items() if one["address"]}
    offered = list(_offered(topology))
    if not pages:
        usual = sorted(offered, key=lambda one: (not one["tls"], one["port"] != _PORTS["http"]))
        return [visit(name, one) for name, one in entrances.items()] or [visit("", one) for one in usual[:1]]
    made = []
    for page in pages:
        names = (
            name
            for name, one in entrances.items()
            if page.hostname in (urlsplit(one["url"]).hostname, *getattr(declared.get(name), "server_names", ()))
        )
        name, port = next(names, ""), page.port or _PORTS[page.scheme]
        addresses = [one["address"] for one in offered if one["port"] == port]
        if not addresses:
            remedy = "Name a page that the cluster serves at a VIP."
            found.add("monitor_heartbeat", f"no virtual service leads to {quote(page.geturl())}.", remedy)
            continue
        address = next(
            one for one in (page.hostname, entrances.get(name, {}).get("address"), *addresses) if one in addresses
        )
        way = {"url": f"{page.scheme}://{page.netloc}", "address": address, "port": port, "tls": page.scheme == "https"}
        made.append(visit(name, way, (page.path or "/") + f"?{page.query}" * bool(page.query)))
    return made


def _offered(topology: Mapping[str, Any]) -> Iterator[dict[str, Any]]:
    """Yield where the cluster speaks HTTP, as the entrances of applications have it."""
    for service in topology["virtual_services"]:
        for one in service["endpoints"] or [service] if service["http"] else ():
            if one["address"] and one["port"] and "-" not in one["address"]:
                tls = one["port"] == _PORTS["https"] or service["check"]["type"] == "https"
                scheme, host = "https" if tls else "http", service["virtual_host"] or bracketed(one["address"])
                url = f"{scheme}://{host}" + f":{one['port']}" * (one["port"] != _PORTS[scheme])
                yield {"url": url, "address": one["address"], "port": one["port"], "tls": tls}
    yield from (one for one in topology["applications"].values() if one["address"])
