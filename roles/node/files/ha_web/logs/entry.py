# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""A line of any log, and its time."""

from __future__ import annotations

import re
from contextlib import suppress
from datetime import datetime
from functools import lru_cache
from typing import NamedTuple

# The group "all" is left out of the text. Without a format it is ISO 8601.
_TIMES = [
    (re.compile(expression), form)
    for expression, form in (
        (r"(?P<all>(\d{4}/\d\d/\d\d [\d:]{8}) )", "%Y/%m/%d %H:%M:%S"),  # nginx's errors
        (r'[^"]* (?P<all>\[(\d\d/\w+/[\d:]{13} [+-]\d{4})\] )"', "%d/%b/%Y:%H:%M:%S %z"),  # its requests
        (r'\{"client":"[^"]*",(?P<all>"time":"([^"]+)",)', ""),
        (r"(?P<all>\[\w+ (\w+ \d\d [\d:.]{15} \d{4})\] )", "%b %d %H:%M:%S.%f %Y"),  # Apache
        (r"(?P<all>\[(\d\d-\w+-\d{4} [\d:]{8})[^]]*\] )", "%d-%b-%Y %H:%M:%S"),  # PHP
        (r"(?P<all>\[?(\d{4}-\d\d-\d\d[T ][\d:.]+(?: ?[+-][\d:]+|Z)?)\]? )", ""),  # GlusterFS, Monolog
    )
]


class Entry(NamedTuple):
    at: float
    source: str
    text: str


def dated(line: str) -> tuple[float | None, str]:
    """Return a line's time, and the line without it. One without a zone has the host's."""
    for expression, form in _TIMES:
        if (found := expression.match(line)) and (at := _seconds(found[2], form)):
            return at, line[: found.start("all")] + line[found.end("all") :]
    return None, line


@lru_cache(16)
def _seconds(text: str, form: str) -> float | None:
    with suppress(ValueError, OverflowError):
        moment = datetime.strptime(text, form) if form else datetime.fromisoformat(re.sub(" (?=[+-])", "", text))
        return moment.timestamp() if 1970 < moment.year < 9999 else None
    return None
