# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""An application's one secret. All its servers keep it, and each of its named secrets is derived from it.

One that was replaced goes into the list of former ones, for good: data may be encrypted with it. By that list a server
that has missed a renewal, or a backup from before it, is known to be outdated.
"""

from __future__ import annotations

import base64
import hmac
import json
import secrets
import time
from contextlib import suppress
from pathlib import Path
from typing import Any

from .._atomic_write import replace
from .model import Application

FORMER = "former-secrets.json"
FILES = ("secret", FORMER)


def generate() -> str:
    return secrets.token_hex(32)


def read(home: str) -> str:
    with suppress(FileNotFoundError, NotADirectoryError):
        return Path(home, "secret").read_text(encoding="utf-8").strip()
    return ""


def tell(home: str) -> str:
    """Return what another server is to ``keep``."""
    return read(home) and f"{read(home)}\n{json.dumps(_former(home))}"


def keep(home: str, told: str) -> None:
    """One that is there is replaced only by its successor."""
    secret, _end, listed = told.partition("\n")
    former = json.loads(listed or "[]")
    if secret and read(home) in ("", *(one["secret"] for one in former)):
        _write(home, secret, [*former, *(one for one in _former(home) if one not in former)])


def renew(application: Application, new: str = "") -> None:
    """The values are for the operator to read."""
    home, now = application.home, time.strftime("%Y-%m-%d %H:%M UTC", time.gmtime())
    if former := read(home):
        replaced = {"until": now, "values": _values(application), "secret": former}
        _write(home, new or generate(), [replaced, *_former(home)])
    elif new:
        _write(home, new, [])


def was_replaced(home: str, secret: str) -> bool:
    return any(one["secret"] == secret for one in _former(home))


def restore(home: str, saved: str) -> None:
    """Take the secret of the folder ``saved``, unless it has been renewed since: it may have leaked."""
    if read(saved) and not was_replaced(home, read(saved)):
        _write(home, read(saved), _former(saved))


def disown(home: str, saved: str) -> None:
    """Keep no secret that the folder ``saved`` has or had. The next run of site makes a new one."""
    own, theirs = ({read(one), *(former["secret"] for former in _former(one))} - {""} for one in (home, saved))
    for file in FILES if own & theirs else ():
        Path(home, file).unlink(missing_ok=True)


def fingerprint(home: str) -> str:
    """What servers compare; empty without a secret. No named secret has an empty name."""
    return fingerprint_of(read(home))


def fingerprint_of(secret: str) -> str:
    return secret and _derive(secret, "")[:8]


def former_fingerprints(home: str) -> list[str]:
    return [fingerprint_of(one["secret"]) for one in _former(home)]


def filled(application: Application) -> Application:
    return application.filled(_values(application))


def _values(application: Application) -> dict[str, str]:
    secret = read(application.home)
    return {name: _derive(secret, name) for name in application.secrets if secret}


def _former(home: str) -> list[dict[str, Any]]:
    """The newest first. After a crash between the two files the list has the one that is still in use."""
    with suppress(FileNotFoundError, NotADirectoryError):
        return [one for one in json.loads(Path(home, FORMER).read_bytes()) if one["secret"] != read(home)]
    return []


def _write(home: str, secret: str, former: list[dict[str, Any]]) -> None:
    if former:
        replace(f"{home}/{FORMER}", json.dumps(former, indent=1) + "\n", 0o600)
    replace(f"{home}/secret", f"{secret}\n", 0o600)


def _derive(secret: str, name: str) -> str:
    """32 letters and digits. Users' data is encrypted with them: this must never change."""
    return base64.b64encode(hmac.digest(secret.encode(), name.encode(), "sha256"), b"Aa").decode()[:32]
