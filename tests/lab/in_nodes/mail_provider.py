# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""An SMTP server that demands TLS and a login. Its folder has the files certificate, key and login, and gets box."""

from __future__ import annotations

import signal
import ssl
from pathlib import Path
from typing import Any

from aiosmtpd.controller import Controller
from aiosmtpd.handlers import Mailbox
from aiosmtpd.smtp import AuthResult

OWN_NETWORK = 2525


class Handler(Mailbox):  # type: ignore[misc]
    async def handle_RCPT(self, _server: Any, session: Any, envelope: Any, address: str, _options: Any) -> str:  # noqa: N802
        if session.authenticated and not envelope.mail_from.endswith("@example.test"):
            return "550 5.7.1 Sender is not verified"
        envelope.rcpt_tos.append(address)
        return "250 OK"

    def prepare_message(self, session: Any, envelope: Any) -> Any:
        message = super().prepare_message(session, envelope)
        message["X-Greeting"] = session.host_name
        message["X-Logged-In"] = str(bool(session.authenticated))
        return message


def log_in(_server: Any, _session: Any, _envelope: Any, _mechanism: str, given: Any) -> Any:
    return AuthResult(success=b"%s:%s" % given == Path("login").read_bytes(), handled=False)


def main() -> None:
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    tls.load_cert_chain("certificate", "key")
    login = {"authenticator": log_in, "auth_required": True}
    ports: dict[int, dict[str, Any]] = {
        587: {"tls_context": tls, "require_starttls": True, **login},
        # It knows only of TLS that began with STARTTLS.
        465: {"ssl_context": tls, "auth_require_tls": False, **login},
        OWN_NETWORK: {},
    }
    for port, options in ports.items():
        Controller(Handler("box"), hostname="0.0.0.0", port=port, ready_timeout=60, **options).start()
    signal.pause()


if __name__ == "__main__":
    main()
