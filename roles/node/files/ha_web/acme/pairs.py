# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Chains with their keys, by way of the command openssl."""

from __future__ import annotations

import re
import socket
import ssl
import subprocess
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path

_CERTIFICATE = re.compile(r"(?s)-----BEGIN CERTIFICATE-----.*?-----END CERTIFICATE-----")
_PUBLIC_KEY = re.compile(r"(?s)-----BEGIN PUBLIC KEY-----.*?-----END PUBLIC KEY-----\n")
_CONFIGURED = re.compile(r"(?m)^\s*ssl_certificate (\S+);\s*ssl_certificate_key (\S+);")
_STAND_IN = "No certificate has been issued yet"
_HANDSHAKE_S = 5


class SilentError(Exception):
    """A server has not answered in time."""


@dataclass(frozen=True)
class Pair:
    """A chain and its key in one text, so that nginx never reads one without the other."""

    text: str
    names: tuple[str, ...]
    begins: float
    ends: float
    public_key: str
    serial: str
    # False for the self-signed one that lets nginx start.
    issued: bool

    def covers(self, name: str) -> bool:
        return name in self.names or f"*.{name.partition('.')[2]}" in self.names


def openssl(*arguments: str, given: str = "", seconds: float = 60) -> str:
    """Raises CalledProcessError and TimeoutExpired."""
    return subprocess.run(
        ["openssl", *arguments], input=given, capture_output=True, errors="replace", timeout=seconds, check=True
    ).stdout


def parse(text: str) -> Pair | None:
    """Return None for a text without a certificate."""
    try:
        said = openssl(
            "x509", "-noout", "-dates", "-serial", "-issuer", "-pubkey", "-ext", "subjectAltName", given=text
        )
    except subprocess.CalledProcessError:
        return None
    fields = dict(re.findall(r"(?m)^(\w+)=(.*)$", said))
    with suppress(KeyError, ValueError):
        return Pair(
            text=text,
            names=tuple(name.lower() for name in re.findall(r"DNS:([^,\s]+)", said)),
            begins=ssl.cert_time_to_seconds(fields["notBefore"]),
            ends=ssl.cert_time_to_seconds(fields["notAfter"]),
            public_key="".join(_PUBLIC_KEY.findall(said)),
            serial=fields["serial"],
            issued=_STAND_IN not in fields["issuer"],
        )
    return None


def join(chain: str, key: str) -> Pair | None:
    return parse("\n".join([*_CERTIFICATE.findall(chain), key]))


def stand_in(key: str) -> Pair | None:
    subject = f"/CN={_STAND_IN}"
    return join(openssl("req", "-x509", "-key", "/dev/stdin", "-subj", subject, "-days", "3650", given=key), key)


def signing_request(name: str, key: str) -> str:
    return openssl(
        "req", "-new", "-key", "/dev/stdin", "-subj", "/", "-addext", f"subjectAltName=DNS:{name}", given=key
    )


def is_served(address: str, port: int, host: str, pair: Pair) -> bool:
    """Tell whether a server has this certificate. That needs no process, but does not give the chain."""
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
    try:
        with (
            socket.create_connection((address, port), _HANDSHAKE_S) as plain,
            context.wrap_socket(plain, server_hostname=host) as secured,
        ):
            return ssl.DER_cert_to_PEM_cert(secured.getpeercert(True) or b"") in pair.text
    except TimeoutError as error:
        raise SilentError from error
    except OSError:
        return False


def presented(address: str, port: int, host: str) -> str:
    """Return the chain of a server that has proved to have its key; nothing if the handshake fails."""
    endpoint = f"[{address}]:{port}" if ":" in address else f"{address}:{port}"
    try:
        return openssl("s_client", "-connect", endpoint, "-servername", host, "-showcerts", seconds=_HANDSHAKE_S)
    except subprocess.CalledProcessError:
        return ""
    except subprocess.TimeoutExpired as error:
        raise SilentError from error


def configured(nginx_conf: Path) -> Iterator[Pair]:
    """Yield the pairs that nginx's configuration names."""
    text = nginx_conf.read_text("utf-8", "replace") if nginx_conf.exists() else ""
    for files in dict.fromkeys(_CONFIGURED.findall(text)):
        with suppress(OSError):
            if pair := parse("\n".join(Path(file).read_text("utf-8", "replace") for file in dict.fromkeys(files))):
                yield pair
