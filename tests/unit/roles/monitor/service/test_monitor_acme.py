# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""From the figures of ha-web-acme to findings."""

from __future__ import annotations

from pathlib import Path
from types import SimpleNamespace

import pytest
from ha_web.acme import report
from ha_web.acme.schedule import Failure
from unit.roles.monitor.service.cluster import NOW, WEB, configuration, seen
from unit.roles.monitor.service.test_monitor_database import nodes
from unit.roles.monitor.service.test_monitor_state import codes, told

WWW = "www.example.org"
DAY = 86400


def web(left: float | None, failures: int = 0, cause: str = "", *, life: int = 90, ago: int = 0, reload: str = ""):
    """Days; None is a stand-in."""
    pair = left is not None and SimpleNamespace(issued=True, begins=NOW + (left - life) * DAY, ends=NOW + left * DAY)
    failed = {WWW: Failure(failures, NOW - ago, cause)} if failures else {}
    return seen(WEB + report.metrics(SimpleNamespace(pairs={WWW: pair}, failures=failed, reload_error=reload), [WWW]))


# Two servers, the codes, and words of the finding.
CERTIFICATES = {
    "due": (web(29), web(29), [], ""),
    "short life": (web(3, life=6), web(3, life=6), [], ""),
    "one failure": (web(29, 1, "busy"), web(29), [], ""),
    "two failures": (
        web(29, 1, "busy", ago=900),
        web(29, 1, 'the CA says: "<no>"'),
        ["w certificate_not_renewed"],
        f'of {WWW} is not renewed, and expires within 29 days. The last order, by web2, failed: the CA says: "<no>".',
    ),
    "timer stopped": (
        web(80),
        web(0.1),
        ["w certificate_not_renewed"],
        "on web2 is not renewed, and expires within 3 h",
    ),
    "none yet": (web(None, 1, "busy"), web(None), ["c certificate_missing"], f"{WWW} has no certificate. The last"),
    "expired": (web(-1), web(-1), ["c certificate_missing"], "has expired. No order has been tried."),
    "not loaded": (web(89, reload="unknown directive"), web(89), ["w certificate_not_loaded"], ": unknown directive."),
}


@pytest.mark.parametrize("name", CERTIFICATES)
def test_findings(tmp_path: Path, name: str) -> None:
    first, second, expected, words = CERTIFICATES[name]
    state = told(configuration(tmp_path), nodes(web1=first, web2=second))
    assert codes(state) == expected
    assert words in "".join(one["text"] for one in state["findings"])
