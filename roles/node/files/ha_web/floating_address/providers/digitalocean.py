# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""A Reserved IP of DigitalOcean."""

from __future__ import annotations

import json
import urllib.error
import urllib.request
from contextlib import suppress
from functools import partial
from typing import Any

from ..election import NOBODY
from .base import ApiError, Provider, refusal, whole

_ENDPOINT = "https://api.digitalocean.com/v2"


def _read(answer: Any) -> Any:
    return json.loads(whole(iter(partial(answer.read, 1 << 16), b"")))


class Api(Provider):
    _droplet = 0

    def _request(self, path: str, **body: object) -> Any:
        url, content = self.api.get("endpoint", _ENDPOINT) + path, json.dumps(body).encode() if body else None
        request = urllib.request.Request(url, content, {"Content-Type": "application/json", "User-Agent": "lvs.ha_web"})
        request.add_unredirected_header("Authorization", f"Bearer {self.api['token']}")
        with self.call():
            try:
                with urllib.request.urlopen(request) as answer:
                    return _read(answer)
            except urllib.error.HTTPError as answer:
                error = {"id": "", "message": answer.reason}
                with answer, suppress(ValueError, TypeError):
                    error.update(_read(answer))
                raise refusal(answer.code, error["id"], error["message"], answer.headers["Retry-After"] or "") from None

    def _name(self, droplet: dict[str, Any]) -> str:
        return self.director_with(*(one["ip_address"] for one in droplet["networks"]["v4"]))

    def where(self) -> str:
        # To a token without the scope droplet:read the address would seem to have no Droplet.
        self.identity()
        droplet = self._request(f"/reserved_ips/{self.address}")["reserved_ip"]["droplet"]
        return self._name(droplet) if droplet else NOBODY

    def identity(self) -> int:
        pages = self.pages()
        while not self._droplet:
            if not (droplets := self._request(f"/droplets?per_page=200&page={next(pages)}")["droplets"]):
                raise ApiError(f"the token's team has no Droplet with {self.own['public_address']}", lasting=True)
            self._droplet = next((one["id"] for one in droplets if self._name(one) == self.host), 0)
        return self._droplet

    def assign(self) -> None:
        path = f"/reserved_ips/{self.address}/actions"
        number = self._request(path, type="assign", droplet_id=self.identity())["action"]["id"]

        def completed() -> bool:
            if (status := self._request(f"{path}/{number}")["action"]["status"]) == "errored":
                raise ApiError(f"its action {number} has failed")
            return bool(status == "completed")

        self.poll(completed)
