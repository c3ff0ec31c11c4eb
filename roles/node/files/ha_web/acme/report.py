# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The state of this server's certificates, for people and for the monitor."""

from __future__ import annotations

import time
from collections.abc import Iterator

from ansible_collections.lvs.ha_web.plugins.module_utils._metrics import Sample, metric

from .store import Store


def states(store: Store, now: float) -> Iterator[tuple[str, bool, str]]:
    """Yield for each name whether all is well, and its state in words."""
    for name, pair in store.pairs.items():
        failure = store.failures.get(name)
        if pair is None or not pair.issued:
            well, words = False, "has no certificate"
        else:
            well = pair.ends - now > (pair.ends - pair.begins) / 4
            end = time.strftime("%Y-%m-%d %H:%M UTC", time.gmtime(pair.ends))
            words = f"{'is valid until' if pair.ends > now else 'has expired on'} {end}"
        if failure:
            yield name, False, f"{words}. Its last order failed: {failure.cause}"
        else:
            yield name, well, words if well else f"{words}. This server has tried no order"
    if store.reload_error:
        yield "nginx", False, f"has not loaded its new certificates: {store.reload_error}"


def metrics(store: Store, names: list[str]) -> str:
    """Return those of these names. A name without a certificate has the times 0."""
    times = {name: (one.begins, one.ends) if (one := store.pairs[name]) and one.issued else (0, 0) for name in names}
    failures = store.failures.items()
    figures: dict[str, tuple[str, list[Sample]]] = {
        "start_timestamp_seconds": ("When a certificate begins.", [({"name": x}, times[x][0]) for x in names]),
        "expiry_timestamp_seconds": ("When a certificate ends.", [({"name": x}, times[x][1]) for x in names]),
        "failures": ("Orders that have failed in a row.", [({"name": x}, one.number) for x, one in failures]),
        "failure_timestamp_seconds": (
            "When the last of them began.",
            [({"name": x, "cause": one.cause}, one.at) for x, one in failures],
        ),
        "reload_failed": (
            "nginx has not loaded its new certificates.",
            [({"cause": store.reload_error}, 1)] if store.reload_error else [],
        ),
    }
    return "".join(metric(f"ha_web_acme_{name}", "gauge", *figure) for name, figure in figures.items())
