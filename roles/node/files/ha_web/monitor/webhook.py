# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Posts faults to a chat or a push service: ha-web monitor-webhook CONFIGURATION TEXTFILE."""

from __future__ import annotations

import json
import re
import sys
from html import escape
from typing import Any, NoReturn

from .configuration import Configuration, Origin, load
from .messenger import serve, signed
from .outbox import Letter
from .outside import Receiver

# ntfy's priority, and the tag that it shows as a sign.
_NTFY = {"critical": ("high", "rotating_light"), "warning": ("default", "warning")}
_NTFY_OTHERS = ("default", "white_check_mark")
_NTFY_BYTES, _DISCORD_CHARACTERS = 4000, 2000
_NO_PREVIEWS = 4  # a flag of Discord's


class Webhook:
    """A channel. Findings may name files, which must neither call everybody nor pass for markup."""

    name = "webhook"

    def __init__(self, configuration: Configuration, origin: Origin) -> None:
        settings = configuration.secrets(self.name)
        self._configuration, self._origin, self._format = configuration, origin, settings["format"]
        self._receiver = Receiver(settings["url"], settings["token"])

    def probe(self) -> None:
        """Only a message would show whether the URL is right."""
        self._receiver.probe()

    def send(self, letter: Letter) -> None:
        """Post it in the receiver's format."""
        letter = signed(letter, self._configuration, self._origin)
        if self._format == "ntfy":
            priority, tag = _NTFY.get(letter.level, _NTFY_OTHERS)
            # A longer one, or half a character, would become an attachment.
            body = letter.body.encode()[:_NTFY_BYTES].decode(errors="ignore").encode()
            self._receiver.ask(
                body, "text/plain; charset=utf-8", {"title": letter.subject, "priority": priority, "tags": tag}
            )
        else:
            self._receiver.ask(json.dumps(self._fields(letter)).encode(), "application/json")

    def _fields(self, letter: Letter) -> dict[str, Any]:
        text = f"{letter.subject}\n{letter.body}"
        if self._format == "slack":
            # Mattermost has no escape for mentions and links: a space without width breaks them.
            return {"text": re.sub(r"(?<!\w)@|\](?=\()", "\\g<0>\u200b", escape(text, quote=False))}
        if self._format == "discord":
            content = re.sub(r"[\\*_~`|<\[]", r"\\\g<0>", text)[:_DISCORD_CHARACTERS]
            return {"content": content, "allowed_mentions": {"parse": []}, "flags": _NO_PREVIEWS}
        return {
            "event": letter.event,
            "level": letter.level,
            "title": letter.subject,
            "text": letter.body,
            "host": self._configuration.node,
            "url": self._origin.url,
        }


def main(path: str, textfile: str) -> NoReturn:
    """Serve."""
    configuration = load(path)
    if not configuration.webhook:
        sys.exit("monitor_webhook is not set. Run site.yml again.")
    serve(configuration, Webhook(configuration, configuration.webhook), textfile)
