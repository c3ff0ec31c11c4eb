# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The answers of ha-web logs on all hosts, as one text."""

from __future__ import annotations

import json
from collections.abc import Mapping
from typing import Any


def merged_logs(answers: Mapping[str, Mapping[str, Any]], lines: int) -> str:
    entries: list[dict[str, str]] = []
    missing: dict[str, list[str]] = {}
    for host, answer in answers.items():
        if answer.get("rc") == 0:
            entries += ({**json.loads(line), "host": host} for line in answer["stdout_lines"])
        elif not answer.get("skipped"):
            why = "unreachable" if answer.get("unreachable") else answer["msg"].splitlines()[-1]
            missing.setdefault(why, []).append(host)
    last = sorted(entries, key=lambda one: one["time"])[-lines:]
    shown = ["{time} {host} {source}: {text}".format_map(one).expandtabs() for one in last]
    shown += [f"NO LOGS of {', '.join(hosts)}: {why}" for why, hosts in missing.items()]
    # YAML would show all as one quoted line, if one of them had a tab or ended in a space.
    text = "\n".join(line.rstrip() for one in shown for line in one.splitlines())
    return text or "No entries. For older ones use -e since=7d, for requests -e requests=true."
