# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Somebody with cookies, who asks the VIP from the client. Each request has a new connection."""

from __future__ import annotations

import re
import shlex
import uuid
from collections.abc import Callable
from dataclasses import dataclass
from urllib.parse import urlsplit

from ..cluster import Cluster
from ..report import LabError, wait_for
from .scheduling import wait_for_servers


@dataclass(frozen=True)
class Answer:
    """The names of its headers are in small letters."""

    status: int
    headers: dict[str, str]
    text: str

    def find(self, expression: str) -> str:
        """Return the first group."""
        if found := re.search(expression, self.text):
            return found[1]
        raise LabError(f"no {expression} in: {self.status} {self.headers} {self.text[:3000]}")


class Visitor:
    """Of the site at ``url``."""

    def __init__(self, cluster: Cluster, url: str) -> None:
        self.cluster, self.url = cluster, url
        self._jar = f"/tmp/cookies-{uuid.uuid4().hex}"

    def ask(self, path: str = "/", *options: str) -> Answer:
        """``options`` are curl's. No redirect is followed."""
        command = ["curl", "--silent", "--show-error", "--dump-header", "-", "--insecure", "--globoff", "--path-as-is"]
        command += ["--max-time", "120", "--header", "Expect:", "--connect-to", f"::{self.cluster.vip}:"]
        command += ["--cookie", self._jar, "--cookie-jar", self._jar, *options, self.url + path.removeprefix(self.url)]
        head, _gap, text = self.cluster.run(self.cluster.client, shlex.join(command)).partition("\n\n")
        first, *lines = head.splitlines()
        headers = {name.lower(): value.strip() for name, value in (line.split(":", 1) for line in lines)}
        return Answer(int(first.split()[1]), headers, text)

    def post(self, path: str, fields: dict[str, str], *options: str) -> Answer:
        """Send a form."""
        return self.ask(path, *(x for one in fields.items() for x in ("--form-string", "=".join(one))), *options)

    def everywhere(self, path: str = "/", *options: str) -> list[Answer]:
        """Return the first answer of each web server."""
        answers: dict[str, Answer] = {}

        def all_have_answered() -> bool:
            answer = self.ask(path, *options)
            answers.setdefault(answer.headers["x-served-by"], answer)
            return len(answers) >= len(self.cluster.web)

        url = urlsplit(self.url)
        port = url.port or (443 if url.scheme == "https" else 80)
        wait_for_servers(self.cluster, port, f"an answer of each server to {path}", all_have_answered, 180)
        return list(answers.values())

    def statuses(self, path: str = "/", *options: str) -> set[int]:
        """Of all web servers."""
        return {one.status for one in self.everywhere(path, *options)}

    def wait_until_all(self, path: str, holds: Callable[[Answer], bool], seconds: float = 30) -> None:
        """For what caches delay."""
        wait_for(f"the same {path} on all servers", lambda: all(map(holds, self.everywhere(path))), seconds)
