# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The public keys by which the monitor's hosts know each other. Each renews its certificate without telling them."""

from __future__ import annotations

import base64
import re

_BLOCK = re.compile(r"(?s)-----BEGIN (CERTIFICATE|PUBLIC KEY)-----(.+?)-----END")
_VERSION = b"\xa0"


def read(text: str) -> set[bytes]:
    """Up to 0.5.0 the file had certificates."""
    blocks = [(kind, base64.b64decode(content)) for kind, content in _BLOCK.findall(text)]
    return {public_key(der) if kind == "CERTIFICATE" else der for kind, der in blocks}


def public_key(certificate: bytes) -> bytes:
    """Return its SubjectPublicKeyInfo, which follows serial number, algorithm, issuer, validity and subject."""
    fields = _content(_content(certificate))
    for _field in range(6 if fields.startswith(_VERSION) else 5):
        fields = fields[_span(fields)[1] :]
    return fields[: _span(fields)[1]]


def _content(der: bytes) -> bytes:
    return der[slice(*_span(der))]


def _span(der: bytes) -> tuple[int, int]:
    """Return where the content of the first element begins and ends."""
    if len(der) < 2 or der[1] == 0x80:
        raise ValueError("a certificate is not in DER")
    if der[1] < 0x80:
        return 2, 2 + der[1]
    start = 2 + der[1] - 0x80
    return start, start + int.from_bytes(der[2:start], "big")
