# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Secrets, users and certificates of the role monitor. Each filter has its page beside this file."""

from __future__ import annotations

import re
import secrets
import string
from base64 import b64decode
from collections.abc import Callable, Mapping, Sequence
from typing import Any

from .nginx_certificates import nginx_certificates

Values = Mapping[str, Any]

_CERTIFICATE = re.compile("-----BEGIN CERTIFICATE-----.+?-----END CERTIFICATE-----", re.DOTALL)


def monitor_credentials(slurped: Sequence[Values]) -> dict[str, str]:
    kept = "\n".join(map(_text, slurped))
    secret, admin = re.search("(?m)^[0-9a-f]{64}$", kept), re.search(r"(?m)^admin:(\$.+)$", kept)
    password = "".join(secrets.choice(string.ascii_letters + string.digits) for _place in range(24))
    return {
        "secret": secret[0] if secret else secrets.token_hex(32),
        "hash": admin[1] if admin else "",
        "password": "" if admin else password,
    }


def monitor_accounts(users: Sequence[Values], credentials: Mapping[str, str]) -> dict[str, dict[str, str]]:
    known = users or [{"name": "admin", "password": credentials["password"], "password_hash": credentials["hash"]}]
    return {
        "passwords": {user["name"]: user["password"] for user in known if user.get("password")},
        "hashes": {user["name"]: user["password_hash"] for user in known if user.get("password_hash")},
    }


def monitor_given(certificate: str, key: str) -> list[dict[str, str]]:
    """The file of the key has both, so that the key never stands beside another certificate."""
    if not certificate:
        return []
    [joined] = nginx_certificates({"sites": [{"name": "monitor", "tls": {"certificate": certificate, "key": key}}]})
    chain = "".join(f"{one}\n" for one in _CERTIFICATE.findall(joined["content"]))
    return [{"file": "key.pem", "content": joined["content"]}, {"file": "certificate.pem", "content": chain}]


def monitor_trusted(slurped: Sequence[Values]) -> list[dict[str, str]]:
    """The first of a file is the host's own; those above it would have other hosts trusted as well."""
    shown = {one["item"]: _CERTIFICATE.search(_text(one)) for one in slurped}
    return [{"file": f"{host}.pem", "content": f"{first[0]}\n"} for host, first in shown.items() if first]


def nonlocal_bind(addresses: Sequence[str]) -> dict[str, int]:
    return {f"net.ipv{6 if ':' in address else 4}.ip_nonlocal_bind": 1 for address in addresses}


def _text(slurped: Values) -> str:
    return b64decode(slurped.get("content", "")).decode(errors="replace").strip()


class FilterModule:
    def filters(self) -> dict[str, Callable[..., Any]]:
        offered = (monitor_accounts, monitor_credentials, monitor_given, monitor_trusted, nonlocal_bind)
        return {one.__name__: one for one in offered}
