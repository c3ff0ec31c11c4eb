# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""An application's one secret. All its servers keep it, and each of its named secrets is derived from it."""

from __future__ import annotations

import base64
import hmac
import secrets
from contextlib import suppress
from pathlib import Path

from .._atomic_write import replace
from .model import Application


def generate() -> str:
    return secrets.token_hex(32)


def read(home: str) -> str:
    with suppress(FileNotFoundError, NotADirectoryError):
        return Path(home, "secret").read_text(encoding="utf-8").strip()
    return ""


def keep(home: str, secret: str) -> None:
    """One that is there is never replaced."""
    if secret and not read(home):
        replace(f"{home}/secret", f"{secret}\n", 0o600)


def fingerprint(home: str) -> str:
    """What servers compare; empty without a secret. No named secret has an empty name."""
    secret = read(home)
    return secret and _derive(secret, "")[:8]


def filled(application: Application) -> Application:
    secret = read(application.home)
    return application.filled({name: _derive(secret, name) for name in application.secrets if secret})


def _derive(secret: str, name: str) -> str:
    """32 letters and digits. Users' data is encrypted with them: this must never change."""
    return base64.b64encode(hmac.digest(secret.encode(), name.encode(), "sha256"), b"Aa").decode()[:32]
