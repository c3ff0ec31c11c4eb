# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Prometheus' text format, written and read.

Its own library, which the tests compare this with, would double the memory of each process that has metrics.
"""

from __future__ import annotations

import os
import re
from collections.abc import Iterable, Mapping
from contextlib import suppress
from typing import Union

from ._atomic_write import replace_anyway

# The node exporter's folder, and where ha-web status looks in a cluster without one.
TEXTFILES, UNEXPORTED = "/var/lib/prometheus/node-exporter", "/var/lib/ha-web/metrics"

Sample = tuple[Mapping[str, str], Union[int, float]]

_ESCAPED = str.maketrans({"\\": "\\\\", '"': '\\"', "\n": "\\n"})
_LABEL = r'([a-zA-Z_]\w*)="((?:[^"\\]|\\[\\"n])*)"'


def metric(name: str, kind: str, meaning: str, samples: Iterable[Sample]) -> str:
    """Return a metric with its samples; nothing where it has none."""
    lines = [f"{name}{_labels(labels)} {value}" for labels, value in samples]
    return "\n".join([f"# HELP {name} {meaning}", f"# TYPE {name} {kind}", *lines, ""]) if lines else ""


def gauge(name: str, meaning: str, value: float) -> str:
    """Return one without labels."""
    return metric(name, "gauge", meaning, [({}, value)])


def _labels(labels: Mapping[str, str]) -> str:
    pairs = ",".join(f'{name}="{value.translate(_ESCAPED)}"' for name, value in labels.items())
    return f"{{{pairs}}}" if pairs else ""


def series(text: str) -> tuple[str, dict[str, str]]:
    """Return the name and the labels of a line without its value. Raises ValueError."""
    if not (found := re.fullmatch(rf"([a-zA-Z_:][\w:]*)(\{{(?:{_LABEL}(?:,|(?=\}})))*\}})?", text, re.ASCII)):
        raise ValueError("not the name and labels of a metric")
    labels = re.findall(_LABEL, found[2] or "")
    return found[1], {name: re.sub(r"\\(.)", lambda x: x[1].replace("n", "\n"), value) for name, value in labels}


def publish(path: str, text: str) -> None:
    """Replace a textfile of the node exporter. No work fails for want of its metrics."""
    folder, name = os.path.split(path)
    with suppress(OSError):
        replace_anyway(path if os.path.isdir(folder) else f"{UNEXPORTED}/{name}", text, durable=False)
