# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""A Floating IP of Hetzner Cloud."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from contextlib import suppress
from typing import Any

from ..election import NOBODY
from .base import ApiError, Provider, refusal, whole


def _raise_refusal(answer: Any, **_options: object) -> None:
    """Before the SDK sees it, which would repeat the request, and read without a limit."""
    with answer:
        answer._content = whole(answer.iter_content(1 << 16))
    if not answer.ok:
        error = {"code": "", "message": answer.reason}
        with suppress(ValueError, LookupError, TypeError):
            error.update(answer.json()["error"])
        raise refusal(answer.status_code, error["code"], error["message"], answer.headers.get("Retry-After", ""))


class Api(Provider):
    def __init__(self, settings: Mapping[str, Any]) -> None:
        import hcloud  # noqa: PLC0415

        super().__init__(settings)
        endpoint = {"api_endpoint": self.api["endpoint"]} if "endpoint" in self.api else {}
        self._client = hcloud.Client(self.api["token"], application_name="lvs.ha_web", **endpoint)
        self._path = ""
        # By their IDs.
        self._servers: dict[int, str] = {}

    def _request(self, method: str, path: str, **options: Any) -> Any:
        with self.call():
            return self._client.request(method, path, hooks={"response": _raise_refusal}, **options)

    def _all(self, kind: str) -> Iterator[dict[str, Any]]:
        for page in self.pages():
            answer = self._request("GET", f"/{kind}", params={"page": page, "per_page": 50})
            yield from answer[kind]
            if not answer["meta"]["pagination"]["next_page"]:
                return

    def _list_servers(self) -> None:
        addresses = {one["id"]: (one["public_net"]["ipv4"] or {}).get("ip", "") for one in self._all("servers")}
        self._servers = {number: self.director_with(address) for number, address in addresses.items()}

    def where(self) -> str:
        if not (found := next((one for one in self._all("floating_ips") if one["ip"] == self.address), None)):
            raise ApiError("the token's project has no such Floating IP", lasting=True)
        self._path = f"/floating_ips/{found['id']}/actions"
        if found["server"] and found["server"] not in self._servers:
            self._list_servers()
        return self._servers[found["server"]] if found["server"] else NOBODY

    def identity(self) -> int:
        if self.host not in self._servers.values():
            self._list_servers()
        for number, name in self._servers.items():
            if name == self.host:
                return number
        raise ApiError(f"the token's project has no server with {self.own['public_address']}", lasting=True)

    def assign(self) -> None:
        try:
            self._act("assign", server=self.identity())
        except ApiError as error:
            if error.code != "floating_ip_assigned":
                raise
            if self.where() != self.host:
                self._act("unassign")
                self._act("assign", server=self.identity())

    def _act(self, name: str, **body: int) -> None:
        action = self._request("POST", f"{self._path}/{name}", json=body or None)["action"]

        def ended() -> bool:
            if action["status"] == "running":
                action.update(self._request("GET", f"/actions/{action['id']}")["action"])
            return bool(action["status"] != "running")

        self.poll(ended)
        if action["status"] != "success":
            raise ApiError(action["error"]["message"])
