# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What a server has last learnt of each WordPress, on its disk and as metrics."""

from __future__ import annotations

import json
from collections.abc import Iterator, Mapping
from contextlib import suppress
from dataclasses import asdict, dataclass, field
from pathlib import Path

from ansible_collections.lvs.ha_web.plugins.module_utils._application.wordpress import ITEM
from ansible_collections.lvs.ha_web.plugins.module_utils._atomic_write import replace_anyway
from ansible_collections.lvs.ha_web.plugins.module_utils._metrics import metric

# Until a failure is a finding.
OVERDUE_S, UNANSWERED_S = 2 * 3600, 86400
# Until the next look.
LATEST_S = 4 * 3600


@dataclass
class Record:
    """Moments are seconds of the clock, and 0 where there is none."""

    # The release and the settings that it is about, and when it is outdated anyway.
    about: str = ""
    due: float = 0
    version: str = ""
    is_offline: bool = False
    # What wordpress.org offers, and since when the minor release is known.
    minor: str = ""
    newest: str = ""
    since: float = 0
    # Why that is not live: somebody's decision, or the failure of the last attempt.
    withheld: str = ""
    failure: str = ""
    # Since when wordpress.org has not answered, and why.
    unanswered: float = 0
    silence: str = ""
    # By plugin or theme, its new version.
    others: dict[str, str] = field(default_factory=dict)


def read(file: str) -> dict[str, Record]:
    """By application. What is lost is learnt again."""
    with suppress(OSError, ValueError, TypeError, AttributeError):
        return {name: Record(**one) for name, one in json.loads(Path(file).read_bytes()).items()}
    return {}


def write(file: str, records: Mapping[str, Record]) -> None:
    replace_anyway(file, json.dumps({name: asdict(one) for name, one in records.items()}), durable=False)


def metrics(records: Mapping[str, Record], now: float) -> str:
    live, pending, findings = [], [], []
    for name, one in records.items():
        about = {"application": name}
        unknown = (
            "WP_HTTP_BLOCK_EXTERNAL is set" if one.is_offline else "wordpress.org does not answer" * bool(one.silence)
        )
        live.append(({**about, "version": one.version, "unknown": unknown}, 1))
        items = {(ITEM, version) for version in (one.minor, one.newest) if version} | one.others.items()
        pending += [({**about, "item": item, "version": version}, 1) for item, version in sorted(items)]
        findings += [({**about, "code": code, "text": text}, 1) for code, text in _findings(one, now)]
    return (
        metric("ha_web_wordpress_info", "gauge", "The live WordPress, and why its updates are not known.", live)
        + metric("ha_web_wordpress_pending", "gauge", "An update of WordPress, a plugin or a theme.", pending)
        + metric("ha_web_wordpress_finding", "gauge", "What keeps a security release away.", findings)
    )


def _findings(one: Record, now: float) -> Iterator[tuple[str, str]]:
    if one.minor and (one.withheld or now - one.since >= OVERDUE_S):
        why = one.withheld or one.failure or one.silence or "it has not been tried"
        yield "wordpress_outdated", f"WordPress {one.version} is live, and {one.minor} is not installed: {why}."
    if one.unanswered and now - one.unanswered >= UNANSWERED_S:
        yield "wordpress_unknown", f"wordpress.org cannot be asked for security releases: {one.silence}."
