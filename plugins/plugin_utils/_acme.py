# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The role acme: which certificates a web server needs, and the keys that all of them share."""

from __future__ import annotations

import hashlib
import json
import re
import time
from base64 import urlsafe_b64encode
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from typing import Any
from urllib.parse import urlsplit
from zlib import crc32

from ..module_utils._acme_paths import file_name
from ..module_utils._problems import Problem, report
from ._application import derived
from ._fields import FILE, Entry, Problems
from ._host_names import in_ascii
from ._nginx.model import Site
from ._nginx.sites import acme_sites, tls_ports
from ._role import Role
from ._topology.declared.fields import names

# ansible-core brings it along; only the environments in which ansible-test imports every plugin lack it.
with suppress(ImportError):
    from cryptography.hazmat.primitives import serialization
    from cryptography.hazmat.primitives.asymmetric import ec, rsa

_DIRECTORY = re.compile(r"https://[^\s/@]+(/\S*)?")
_EMAIL = re.compile(r"(?a)(\w[\w.+'-]*@[\w-]+(\.[\w-]+)+)?")
_VARIABLE = re.compile(r"[A-Za-z_][A-Za-z0-9_]*")
_BASE64 = re.compile(r"[A-Za-z0-9_+/-]{16,}=*")
_INTERVALS = (10, 12, 15, 20, 30, *(60 * minutes for minutes in range(1, 31) if 60 % minutes == 0))
_PUBLIC_CA = re.compile(
    r"(.*\.)?(letsencrypt\.org|pki\.goog|harica\.gr|actalis\.(com|it)|certum\.pl|buypass\.(com|no)"
    r"|(zerossl|ssl|sectigo|digicert|globalsign)\.com)"
)
# What is reserved, and what is usual in private networks without being a top-level domain.
_PRIVATE_ENDINGS = (
    *("local", "localhost", "test", "example", "invalid", "internal", "onion", "alt", "arpa", "home", "corp", "mail"),
    *("lan", "localdomain", "localnet", "domain", "intranet", "intra", "intern", "private", "priv", "lab", "loc"),
    *("localdev", "homelab", "staging", "stage", "vpn", "dmz", "svc", "consul", "docker", "vagrant", "lxd"),
)
_HOOK_FILE = "/etc/ha-web-acme/dns-hook"
_KEY_FIELDS = {"directory", "generation", "created", "account", "jwk", "thumbprint", "server", "server_public"}


def configure(role: Role, stored: Sequence[Mapping[str, Any]] | None = None) -> dict[str, Any]:
    """With ``stored``, the answers of the module acme_info, return the keys instead of the configuration."""
    declared = derived.sites(role.other("nginx")["sites"], role.applications)
    if not (sites := acme_sites(declared)):
        return {"errors": ""}
    problems = Problems()
    directory, generation = _directory(problems, role), int(role["key_generation"])
    if stored is None:
        result = _configuration(problems, role, sites, _has_plain_port(role, declared))
    else:
        result = _shared(problems, stored, directory, generation, sites)
    errors = report(problems.found, "the settings of ACME", "no certificate was ordered") if problems.found else ""
    return {**result, "errors": errors}


def doubts(role: Role) -> Iterator[Problem]:
    declared = derived.sites(role.other("nginx")["sites"], role.applications)
    ca = urlsplit(str(role["directory"]).strip()).hostname or ""
    for site in acme_sites(declared):
        item = f'site "{site.name}"'
        private = [name for name in site.server_names if name.rpartition(".")[2] in _PRIVATE_ENDINGS]
        if private and _PUBLIC_CA.fullmatch(ca):
            remedy = "Write a name of a domain that you own, or set acme_directory to a CA of your own."
            yield Problem(item, f"{ca} certifies only names of the public DNS, not {names(private)}.", remedy)
        by_http = any(one["challenge"] == "http-01" for one in _wanted(Problems(), role, [site], True))
        if by_http and not _answers_at_80(role, site, declared):
            remedy = "Add 80 to the ports of its service and of the site, or set acme_challenge: dns."
            yield Problem(item, "the CA validates only at port 80 of the VIP, which does not lead to it.", remedy)


def _answers_at_80(role: Role, site: Site, sites: Any) -> bool:
    """A service without a port takes all, or those that a firewall mark stands for."""
    heard = {
        server["port"] or 80
        for service in role.topology["virtual_services"]
        if service["port"] in (0, 80)
        for server in service["real_servers"]
        if server["name"] in role.topology["groups"]["web"]
    }
    return bool(heard - tls_ports(sites) if site.ports is None else heard.intersection(site.ports))


def _directory(problems: Problems, role: Role) -> str:
    directory = re.sub(r"(?i)^https:", "https:", in_ascii(str(role["directory"]).strip()))
    if not _DIRECTORY.fullmatch(directory):
        problems.add("acme_directory", "is not a URL with https.", "Write https://ca.example.org/directory.")
    if not Entry(problems, "acme_agree_terms", {"": role["agree_terms"]}, [""]).boolean("", False):
        problems.add(
            "acme_agree_terms",
            "is not true, and tls: acme needs an account with the CA.",
            f"Read the terms that {directory} links to as termsOfService. If you agree, set acme_agree_terms: true.",
        )
    return directory


def _has_plain_port(role: Role, sites: Any) -> bool:
    return not role.node or bool({one["port"] for one in role.node["listeners"]} - tls_ports(sites))


def _configuration(problems: Problems, role: Role, sites: Sequence[Site], has_plain_port: bool) -> dict[str, Any]:
    hosts = role.topology["groups"]["web"] if role.node else [role.host]
    servers = [role.topology["nodes"][host]["address"] for host in hosts] if role.node else ["127.0.0.1"]
    interval = int(role["interval"])
    if interval not in _INTERVALS:
        problems.add("acme_interval", f"{interval} is no step of the clock.", "Write 10, 20, 30, 60, 300, 900 or 1800.")
        interval = _INTERVALS[0]
    # CAs ask that not all their clients come on the hour.
    offset = crc32(" ".join(sorted(sites[0].server_names)).encode()) % interval
    email = in_ascii(str(role["email"] or "").strip())
    if not _EMAIL.fullmatch(email):
        problems.add("acme_email", "is not a mail address.", "Write one: ops@example.org.")
    hook = str(role["dns_hook"] or "").strip()
    configuration = {
        "certificates": list({one["name"]: one for one in _wanted(problems, role, sites, has_plain_port)}.values()),
        "servers": servers,
        "place": hosts.index(role.host) if role.host in hosts else 0,
        "interval": interval,
        "offset": offset,
        "email": email,
        "external_account": _external_account(problems, role["external_account"] or {}),
        "dns_hook": _hook_path(problems, hook),
        "environment": _environment(problems, role["environment"] or {}),
    }
    script = f"{hook}\n" if hook.startswith("#!") else ""
    return {"text": _text(configuration), "calendar": _calendar(interval, offset), "script": script}


def _wanted(problems: Problems, role: Role, sites: Sequence[Site], has_plain_port: bool) -> Iterator[dict[str, Any]]:
    spellings = {"http-01": "http", "dns-01": "dns"}
    usual = problems.choice("acme_challenge", "challenge", role["challenge"], ("http", "dns"), spellings)
    for site in sites:
        challenges = {name: "dns" if "*" in name else usual for name in site.server_names}
        by_dns = [name for name, challenge in challenges.items() if challenge == "dns"]
        if by_dns and not role["dns_hook"]:
            remedy = "Set it to a script that writes the TXT record, or list the names without a wildcard."
            problems.add("acme_dns_hook", f"is not set, and the CA validates {names(by_dns)} by DNS.", remedy)
        if "http" in challenges.values() and not (has_plain_port if site.ports is None else site.ports):
            remedy = "Let it serve port 80 too, or set acme_challenge: dns."
            problems.add(f'site "{site.name}"', "has no port without TLS, where the CA could validate it.", remedy)
        port = site.tls.ports[0] if site.tls and site.tls.ports else 443
        yield from ({"name": name, "port": port, "challenge": f"{one}-01"} for name, one in challenges.items())


def _hook_path(problems: Problems, value: str) -> str:
    if value.startswith("#!"):
        if "\r" in value.partition("\n")[0]:
            problems.add("acme_dns_hook", "has the line ends of Windows, and would not start.", "Convert them.")
        return _HOOK_FILE
    if value and not FILE.fullmatch(value):
        remedy = "Begin the script with #!/bin/sh. For a file of the controller: \"{{ lookup('file', 'PATH') }}\"."
        problems.add("acme_dns_hook", "is neither a script nor an absolute path on the web servers.", remedy)
    return value


def _external_account(problems: Problems, value: Mapping[str, Any]) -> dict[str, str]:
    entry = Entry(problems, "acme_external_account", value, ("key_id", "key"))
    found = {key: str(entry.get(key, "")).strip() for key in ("key_id", "key")} if value else {}
    if found and not (found["key_id"] and _BASE64.fullmatch(found["key"]) and len(found["key"].rstrip("=")) % 4 != 1):
        entry.problem("needs key_id, and key in base64.", "Write both as the CA shows them.")
    return found


def _environment(problems: Problems, value: Mapping[str, Any]) -> dict[str, str]:
    if not all(_VARIABLE.fullmatch(str(name)) and isinstance(one, (str, int)) for name, one in value.items()):
        problems.add("acme_environment", "is not a mapping of names to strings.", "Write {DNS_TOKEN: ...}.")
    return {str(name): str(one) for name, one in value.items()}


def _calendar(interval: int, offset: int) -> str:
    if interval < 60:
        return f"*:*:{offset}/{interval} UTC"
    return f"*:{offset // 60}/{interval // 60}:{offset % 60} UTC"


def _shared(
    problems: Problems, stored: Sequence[Mapping[str, Any]], directory: str, generation: int, sites: Sequence[Site]
) -> dict[str, Any]:
    """Return the newest keys for this CA, and by name the certificates that the servers have."""
    answers = [one for one in stored if "certificates" in one]
    fitting = [keys for keys in _keys(answers) if (keys["directory"], keys["generation"]) == (directory, generation)]
    if not fitting and 2 * len(answers) < len(stored):
        silent = names([one["item"] for one in stored if one not in answers])
        problems.add(silent, "cannot be reached, and may have the keys and certificates.", "Bring one of them back.")
        return {}
    files = {name: file_name(name) for site in sites for name in site.server_names}
    return {
        "text": _text(max(fitting, key=lambda keys: keys["created"]) if fitting else new_keys(directory, generation)),
        "certificates": {
            name: sorted({one["certificates"][file] for one in answers if file in one["certificates"]})
            for name, file in files.items()
        },
    }


def _keys(answers: Sequence[Mapping[str, Any]]) -> Iterator[dict[str, Any]]:
    """Yield those that are whole."""
    for answer in answers:
        with suppress(ValueError):
            if isinstance(keys := json.loads(answer["key_file"]), dict) and set(keys) == _KEY_FIELDS:
                yield keys


def new_keys(directory: str, generation: int) -> dict[str, Any]:
    account, server = rsa.generate_private_key(65537, 3072), ec.generate_private_key(ec.SECP256R1())
    numbers = account.public_key().public_numbers()
    jwk = {"e": _encoded(numbers.e.to_bytes(3, "big")), "kty": "RSA", "n": _encoded(numbers.n.to_bytes(384, "big"))}
    pem = serialization.Encoding.PEM
    private = (pem, serialization.PrivateFormat.PKCS8, serialization.NoEncryption())
    return {
        "directory": directory,
        "generation": generation,
        "created": int(time.time()),
        "account": account.private_bytes(*private).decode(),
        "jwk": jwk,
        # RFC 7638.
        "thumbprint": _encoded(hashlib.sha256(json.dumps(jwk, separators=(",", ":")).encode()).digest()),
        "server": server.private_bytes(*private).decode(),
        "server_public": server.public_key()
        .public_bytes(pem, serialization.PublicFormat.SubjectPublicKeyInfo)
        .decode(),
    }


def _encoded(data: bytes) -> str:
    return urlsafe_b64encode(data).decode().rstrip("=")


def _text(values: Mapping[str, Any]) -> str:
    return json.dumps(values, indent=1, sort_keys=True) + "\n"
