# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What ha-web status says on a node."""

from __future__ import annotations

import json
from collections.abc import Callable
from typing import Any

from ..cluster import Cluster
from ..report import LabError, wait_for
from ..settings import WAIT_FACTOR

Status = dict[str, Any]


def wait_until(
    cluster: Cluster, node: str, what: str, condition: Callable[[Status], object], seconds: float = 60
) -> Status:
    """Return the first that meets the condition. All nodes report on one processor, so they get more time."""
    seen: Status = {}
    # A report that is given up runs on, and takes the processor from the next.
    ask = f"ha-web status --json --all --timeout {10 * WAIT_FACTOR}; test $? -lt 2"

    def met() -> object:
        seen.update(json.loads(cluster.run(node, ask)))
        return condition(seen)

    try:
        wait_for(what, met, seconds, every=2)
    except LabError as error:
        raise LabError(f"{error}\n{seen.get('text', '')}") from None
    return seen
