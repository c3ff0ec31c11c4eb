# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The finding of an OPcache without room: one, whichever servers have it."""

from __future__ import annotations

from collections.abc import Iterator

from ..view import TIER_PERIOD, latest
from .model import Finding, Situation, some


def find(situation: Situation) -> Iterator[Finding]:
    """Yield it."""
    web = [node.name for node in situation.configuration.group("web")]
    if full := [x for x in web if latest(situation.seen(x, "opcache"), TIER_PERIOD).one("ha_web_opcache_cache_full")]:
        yield Finding(
            "warning",
            "opcache_full",
            f"The OPcache is full on {some(full)}: further scripts are compiled for each request.",
            "Clear it. If it fills again, raise opcache.memory_consumption and opcache.max_accelerated_files in"
            " php_settings.",
            full,
            [{"node": name} for name in full],
        )
