# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The APIs of Hetzner Cloud (/v1) and DigitalOcean (/v2), as far as they concern one floating address.

    provider_api.py LISTEN-ADDRESS FLOATING-ADDRESS SERVER-ADDRESS...

Paths, fields, statuses and error codes are those of the providers' OpenAPI files. A move takes time, and locks the
address meanwhile. At its end, /root/route ADDRESS SERVER runs. /lab reads and sets ``Cloud.state``.
"""

from __future__ import annotations

import json
import re
import subprocess
import sys
import threading
import time
from collections.abc import Callable, Sequence
from contextlib import suppress
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any

PORT, TOKEN = 8099, "token-of-the-lab"
# The smallest projects need several pages too.
_PAGE = 2
_FIRST_ID = 4711
_CODES = {
    401: ("unauthorized", "unauthorized"),
    403: ("forbidden", "forbidden"),
    404: ("not_found", "not_found"),
    422: ("floating_ip_assigned", "unprocessable_entity"),
    423: ("locked", ""),
    429: ("rate_limit_exceeded", "too_many_requests"),
    500: ("server_error", "server_error"),
}
Answer = dict[str, Any] | int


class Cloud(ThreadingHTTPServer):
    def __init__(self, listen: tuple[str, int], address: str, servers: Sequence[str], route: Callable[[str], object]):
        super().__init__(listen, _Handler)
        self._address, self._servers, self._route = address, dict(enumerate(servers, _FIRST_ID)), route
        self._actions: list[str] = []
        self.lock, self.ended = threading.Lock(), threading.Event()
        # The fault is a status, silent, garbage, locked, read-only, failing, or unassign-first.
        self.state: dict[str, Any] = {"holder": "", "moves": [], "calls": 0, "move_s": 2, "fault": ""}

    def set(self, values: dict[str, Any]) -> dict[str, Any]:
        if "holder" in values:
            self._route(values["holder"])
        self.state.update(values)
        return self.state

    def _holder(self) -> int | None:
        return next((number for number, one in self._servers.items() if one == self.state["holder"]), None)

    def _locked(self) -> bool:
        return "running" in self._actions or self.state["fault"] == "locked"

    def _begin(self, server: str) -> int:
        def end() -> None:
            with self.lock:
                if works := self.state["fault"] != "failing":
                    self.set({"holder": server, "moves": [*self.state["moves"], [time.time(), server]]})
                self._actions[-1] = "success" if works else "error"

        self._actions.append("running")
        threading.Timer(self.state["move_s"], end).start()
        return len(self._actions)

    def hetzner(self, method: str, path: str, page: int, body: dict[str, Any]) -> Answer:
        def listed(items: list[dict[str, Any]]) -> Answer:
            following = page + 1 if page * _PAGE < len(items) else None
            return {path[1:]: items[(page - 1) * _PAGE :][:_PAGE], "meta": {"pagination": {"next_page": following}}}

        def action(number: int) -> Answer:
            status = self._actions[number - 1]
            error = {"code": "action_failed", "message": "Action failed"} if status == "error" else None
            return {"action": {"id": number, "status": status, "error": error}}

        answer: Answer = 404
        match method, *path.split("/")[1:]:
            case "GET", "servers":
                own = [{"id": number, "public_net": {"ipv4": {"ip": one}}} for number, one in self._servers.items()]
                answer = listed([{"id": 1, "public_net": {"ipv4": None}}, *own])
            case "GET", "floating_ips":
                answer = listed([{"id": 42, "ip": self._address, "type": "ipv4", "server": self._holder()}])
            case "GET", "actions", number:
                answer = action(int(number))
            case "POST", *_path if self._locked():
                answer = 423
            case "POST", "floating_ips", "42", "actions", "unassign":
                answer = action(self._begin(""))
            case "POST", "floating_ips", "42", "actions", "assign":
                taken = self.state["fault"] == "unassign-first" and self._holder()
                answer = 422 if taken else action(self._begin(self._servers[body["server"]]))
        return answer

    def digitalocean(self, method: str, path: str, page: int, body: dict[str, Any]) -> Answer:
        def action(number: int) -> Answer:
            words = {"running": "in-progress", "success": "completed", "error": "errored"}
            return {"action": {"id": number, "status": words[self._actions[number - 1]], "type": "assign_ip"}}

        droplets = {
            number: {"id": number, "networks": {"v4": [{"ip_address": one, "type": "public"}]}}
            for number, one in self._servers.items()
        }
        match method, *path.split("/")[1:]:
            case "GET", "droplets":
                return {
                    "droplets": [*droplets.values()][(page - 1) * _PAGE :][:_PAGE],
                    "meta": {"total": len(droplets)},
                }
            case "GET", "reserved_ips", self._address:
                droplet = droplets.get(self._holder() or 0)
                return {"reserved_ip": {"ip": self._address, "droplet": droplet, "locked": self._locked()}}
            case "GET", "reserved_ips", self._address, "actions", number:
                return action(int(number))
            case "POST", "reserved_ips", self._address, "actions" if body["type"] == "assign":
                return 422 if self._locked() else action(self._begin(self._servers[body["droplet_id"]]))
        return 404


class _Handler(BaseHTTPRequestHandler):
    server: Cloud

    def do_GET(self) -> None:
        body = json.loads(self.rfile.read(int(self.headers.get("Content-Length", 0))) or "{}")
        if self.path == "/lab":
            self._send(200, json.dumps(self.server.set(body)))
            return
        self.server.state["calls"] += 1
        if self.server.state["fault"] == "silent":
            self.server.ended.wait(30)
        elif self.server.state["fault"] == "garbage":
            self._send(200, "<html>A proxy's page</html>")
        elif isinstance(answer := self._answer(body), dict):
            self._send(201 if self.command == "POST" else 200, json.dumps(answer))
        else:
            (hetzner, digitalocean), message = _CODES[answer], f"refused for {self.headers['Authorization']}"
            error = {"error": {"code": hetzner, "message": message, "details": {}}}
            self._send(answer, json.dumps(error if "/v1/" in self.path else {"id": digitalocean, "message": message}))

    def do_POST(self) -> None:
        self.do_GET()

    def _answer(self, body: dict[str, Any]) -> Answer:
        cloud, fault = self.server, self.server.state["fault"]
        if self.headers["Authorization"] != f"Bearer {TOKEN}":
            return 401
        if isinstance(fault, int) or (fault, self.command) == ("read-only", "POST"):
            return fault if isinstance(fault, int) else 403
        path, _mark, query = self.path.partition("?")
        page = int([*re.findall(r"\bpage=(\d+)", query), 1][0])
        with cloud.lock:
            return (cloud.hetzner if "/v1/" in path else cloud.digitalocean)(self.command, path[3:], page, body)

    def _send(self, status: int, text: str) -> None:
        with suppress(OSError):
            self.send_response(status)
            self.send_header("Content-Length", str(len(text)))
            if status == 429 and "/v2/" in self.path:
                self.send_header("Retry-After", "7")
            self.end_headers()
            self.wfile.write(text.encode())

    def log_message(self, *_words: Any) -> None:
        """Requests are counted instead."""


def main(listen: str, address: str, *servers: str) -> None:
    Cloud((listen, PORT), address, servers, lambda to: subprocess.call(["/root/route", address, to])).serve_forever()


if __name__ == "__main__":
    main(*sys.argv[1:])
