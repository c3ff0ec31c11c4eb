# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What all providers share: time limits, the rate limit, and errors without secrets."""

from __future__ import annotations

import time
from abc import ABC, abstractmethod
from collections.abc import Callable, Iterable, Iterator, Mapping
from contextlib import contextmanager
from itertools import count
from typing import Any

from ansible_collections.lvs.ha_web.plugins.module_utils import _bounded

from ...terminal import printable
from ..election import STRANGER

CALL_S, MOVE_S = 10.0, 60.0
# Each director makes so many calls at once, and all together so many in an hour: half of what Hetzner allows.
_BURST, _AN_HOUR = 60, 1800
_LONGEST_WAIT_S = 120
_LONGEST_ANSWER = 8 << 20


class ApiError(Exception):
    """``lasting`` if the settings are wrong. ``wait_s`` is how long the API is to be left alone."""

    def __init__(self, words: str, *, code: str = "", lasting: bool = False, wait_s: float = 0) -> None:
        super().__init__(words)
        self.code, self.lasting, self.wait_s = code, lasting, wait_s


class _Late(BaseException):
    """No SDK catches it to try again: by then another host may have the address."""


def refusal(status: int, code: str, message: str, retry_after: str = "") -> ApiError:
    """Return the error for an HTTP status."""
    wait_s = min(int(retry_after), _LONGEST_WAIT_S) if retry_after.isdigit() else 5 * (status == 429)
    return ApiError(f"{status} {code} {message}", code=code, lasting=status in (401, 403, 404), wait_s=wait_s)


def whole(pieces: Iterable[bytes]) -> bytes:
    """Return the body of an answer."""
    body = bytearray()
    for piece in pieces:
        body += piece
        if len(body) > _LONGEST_ANSWER:
            raise ApiError(f"its answer has more than {_LONGEST_ANSWER >> 20} MiB")
    return bytes(body)


class Provider(ABC):
    def __init__(self, settings: Mapping[str, Any]) -> None:
        self.api, self.host, self.directors = settings["api"], settings["host"], settings["directors"]
        self.address, self.own = self.api["address"], self.directors[self.host]
        self._paid_until = self._end = 0.0

    @abstractmethod
    def where(self) -> str:
        """Return a director's name, NOBODY or STRANGER."""

    @abstractmethod
    def identity(self) -> object:
        """Return what the provider calls this host."""

    @abstractmethod
    def assign(self) -> None:
        """Assign the address to this host."""

    def holder(self) -> str:
        with self._explained("tell the holder of"):
            return self.where()

    def check(self) -> None:
        with self._explained("assign"):
            self.where()
            self.identity()

    def take(self) -> None:
        with self._explained("assign"):
            self.assign()
            self.poll(lambda: self.where() == self.host)

    def director_with(self, *addresses: str, key: str = "public_address") -> str:
        return next((str(name) for name, one in self.directors.items() if one[key] in addresses), STRANGER)

    def pages(self) -> Iterator[int]:
        """Yield the numbers of a list's pages."""
        for number in count(1):
            if number > 1 and time.monotonic() > self._end:
                raise ApiError(f"a list has not ended within {MOVE_S:g} s")
            yield number

    def poll(self, done: Callable[[], bool]) -> None:
        pause_s = 0.5
        while not done():
            if time.monotonic() > self._end:
                raise ApiError(f"the move has not ended within {MOVE_S:g} s")
            time.sleep(pause_s)
            pause_s = min(1.3 * pause_s, 4)

    @contextmanager
    def call(self, seconds: float = 0) -> Iterator[None]:
        """Wrap each request in it."""
        price_s = 3600 * len(self.directors) / _AN_HOUR
        self._paid_until = max(self._paid_until, time.monotonic()) + price_s
        time.sleep(max(0, self._paid_until - time.monotonic() - _BURST * price_s))
        with _bounded.within(seconds or CALL_S, _Late(f"no answer within {seconds or CALL_S:g} s")):
            yield

    def masked(self, text: str) -> str:
        for secret in filter(None, map(self.api.get, ("token", "secret_key", "access_key"))):
            text = text.replace(secret, "...")
        return text

    @contextmanager
    def _explained(self, what: str) -> Iterator[None]:
        """SDKs raise errors of many kinds, and so does an answer that lacks a field."""
        self._end = time.monotonic() + MOVE_S
        try:
            yield
        except (Exception, _Late) as error:
            known = error if isinstance(error, ApiError) else ApiError(_cause(error))
            cause = printable(" ".join(self.masked(str(known)).split())[:200].rstrip("."))
            words = f"The provider does not {what} {self.address}: {cause}."
            raise ApiError(words, lasting=known.lasting, wait_s=known.wait_s) from None


def _cause(error: BaseException) -> str:
    if isinstance(error, (LookupError, TypeError, ValueError, AttributeError)):
        return f"its answer is not understood ({error})"
    while not isinstance(error, _Late) and error.__context__:
        error = error.__context__
    return str(getattr(error, "strerror", "") or error)
