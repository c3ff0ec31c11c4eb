# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Creates an account that is bound to one of the CA's customers: RFC 8555, section 7.3.4.

uacme would take the secret only on its command line, where every user of the host can read it.
"""

from __future__ import annotations

import hmac
import json
import subprocess
from base64 import urlsafe_b64decode, urlsafe_b64encode
from collections.abc import Callable
from http.client import HTTPException
from pathlib import Path
from typing import Any
from urllib.error import HTTPError
from urllib.request import Request, urlopen

from ansible_collections.lvs.ha_web.plugins.module_utils import _bounded

from .configuration import Configuration, Keys

_ANSWER_S, _IN_ALL_S = 10, 60
_NONCES = 5
_LONGEST = 1 << 16


def register(configuration: Configuration, keys: Keys, key_file: Path) -> str:
    """Return what has gone wrong; nothing if the account exists now."""

    def sign(data: bytes) -> bytes:
        command = ["openssl", "dgst", "-sha256", "-sign", str(key_file)]
        return subprocess.run(command, input=data, capture_output=True, check=True).stdout

    try:
        with _bounded.within(_IN_ALL_S), urlopen(keys.directory, timeout=_ANSWER_S) as answer:
            urls = _bounded.message(answer.read(_LONGEST), {"newAccount": str, "newNonce": str})
        account = _account(configuration, keys, urls["newAccount"])
        for _attempt in range(_NONCES):
            with (
                _bounded.within(_IN_ALL_S),
                urlopen(Request(urls["newNonce"], method="HEAD"), None, _ANSWER_S) as answer,
            ):
                nonce = answer.headers["Replay-Nonce"]
            header = {"alg": "RS256", "jwk": keys.jwk, "nonce": nonce, "url": urls["newAccount"]}
            refusal = _post(urls["newAccount"], _signed(header, account, sign))
            if "badNonce" not in refusal:
                break
    except (OSError, HTTPException, ValueError, KeyError) as error:
        return repr(error)
    return refusal


def _account(configuration: Configuration, keys: Keys, url: str) -> dict[str, Any]:
    secret = urlsafe_b64decode(f"{configuration.external_account['key']}==")
    header = {"alg": "HS256", "kid": configuration.external_account["key_id"], "url": url}
    return {
        "termsOfServiceAgreed": True,
        "contact": [f"mailto:{configuration.email}"] if configuration.email else [],
        "externalAccountBinding": _signed(header, keys.jwk, lambda data: hmac.digest(secret, data, "sha256")),
    }


def _post(url: str, body: dict[str, str]) -> str:
    request = Request(url, json.dumps(body).encode(), {"Content-Type": "application/jose+json"})
    with _bounded.within(_IN_ALL_S):
        try:
            with urlopen(request, timeout=_ANSWER_S):
                return ""
        except HTTPError as error:
            return error.read(_LONGEST).decode(errors="replace") or str(error)


def _signed(header: dict[str, Any], payload: dict[str, Any], sign: Callable[[bytes], bytes]) -> dict[str, str]:
    protected, content = (_encoded(json.dumps(one).encode()) for one in (header, payload))
    return {"protected": protected, "payload": content, "signature": _encoded(sign(f"{protected}.{content}".encode()))}


def _encoded(data: bytes) -> str:
    return urlsafe_b64encode(data).decode().rstrip("=")
