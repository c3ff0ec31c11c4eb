# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What a parser may be fed: anything, and above all what is nearly right. And servers that never come to an end."""

from __future__ import annotations

import json
import socket
import threading
import time
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from typing import Any

from hypothesis import settings
from hypothesis import strategies as st

SEEDED = settings(derandomize=True, database=None, max_examples=80)
ODD = [
    None,
    True,
    0,
    -1,
    0.5,
    1e300,
    10**400,
    float("nan"),
    float("inf"),
    "",
    "x",
    "\ud800",
    "\n<0>",
    [],
    {},
    [[]],
    [0],
]
DEEP = [b"[" * 5000, b"[" * 900 + b"]" * 900, b'{"a":' * 1200 + b"0" + b"}" * 1200]


def variants(valid: Any) -> Iterator[Any]:
    """Yield it with one part replaced, left out or added, in all ways."""
    yield from ODD
    if isinstance(valid, dict):
        yield {**valid, "more": 1}
        for key, inner in valid.items():
            yield (rest := {other: one for other, one in valid.items() if other != key})
            yield from ({**rest, name: inner} for name in ("stranger", "\ud800"))
            yield from ({**valid, key: one} for one in variants(inner))
    elif isinstance(valid, list):
        yield [*valid, 1]
        for place, inner in enumerate(valid):
            yield valid[:place] + valid[place + 1 :]
            yield from ([*valid[:place], one, *valid[place + 1 :]] for one in variants(inner))


def nearly(valid: Any) -> list[bytes]:
    """Return all variants as JSON, and what is nested too deeply."""
    return [*(json.dumps(one).encode() for one in variants(json.loads(json.dumps(valid)))), *DEEP]


def damaged(*valid: bytes) -> st.SearchStrategy[bytes]:
    """One of them, with other bytes in the place of some."""
    pieces = st.binary(max_size=8) | st.sampled_from(
        [b"\n", b" ", b"\0", b"-1", b"9" * 30, b"../", b"\xff", b":", b'"']
    )

    def damage(data: bytes, changes: list[tuple[int, int, bytes]]) -> bytes:
        for place, length, piece in changes:
            start = place % (len(data) + 1)
            data = data[:start] + piece + data[start + length :]
        return data

    changes = st.lists(st.tuples(st.integers(0, 9999), st.sampled_from([0, 1, 3, 9999]), pieces), max_size=3)
    return st.builds(damage, st.sampled_from(valid), changes)


@contextmanager
def endless(first: bytes, again: bytes, pause_s: float = 0) -> Iterator[int]:
    """Yield a port of the loopback at which one caller gets the first, and then the other for ever."""

    def serve() -> None:
        with suppress(OSError), server.accept()[0] as line:
            line.sendall(first)
            while True:
                line.sendall(again)
                time.sleep(pause_s)

    with socket.create_server(("127.0.0.1", 0)) as server:
        threading.Thread(target=serve, daemon=True).start()
        yield server.getsockname()[1]
