# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Asks all nodes for their reports, at once."""

from __future__ import annotations

import os
import socket
import threading
import time

from ansible_collections.lvs.ha_web.plugins.module_utils import _bounded

from ..monitor.figures import Reader
from ..monitor.view import Sample, Scrapes, Seen
from ..settings import Settings

# As a host counts for the monitor that has been silent for long.
_GONE = Seen(failures=3, failing=float("inf"))
_LONGEST = 16 << 20


def _age_s() -> float:
    """Of this process. A busy host takes long to start it."""
    with open("/proc/self/stat", encoding="utf-8") as file:
        ticks = int(file.read().rpartition(")")[2].split()[19])
    return time.clock_gettime(time.CLOCK_BOOTTIME) - ticks / os.sysconf("SC_CLK_TCK")


def ask(settings: Settings, seconds: float) -> Scrapes:
    """Return so many seconds after the command's start at the latest, unless half of them have passed already."""
    end, port = time.monotonic() + max(seconds - _age_s(), seconds / 2), settings["port"]
    found: dict[tuple[str, str], Seen] = {}

    def fetch(key: tuple[str, str], address: str) -> None:
        source = settings["sources"]["ipv6" if ":" in address else "ipv4"]
        try:
            # The kernel of a busy host answers too, so a dead one is not waited for long.
            with socket.create_connection((address, port), 4, (source, 0)) as line:
                found[key] = Seen(error=f"it has not reported within {seconds:g} s", refused=True)
                # One that is cut off here lacks its last line.
                report = _bounded.stream(line, 2 * _LONGEST, end - time.monotonic()).read(_LONGEST)
            figures = Reader().read(report.decode())
            if not figures.all("node_time_seconds"):
                raise ValueError
            found[key] = Seen((Sample(0, figures),))
        except (ConnectionError, ValueError):
            found[key] = Seen(error=f"its port {port} gives no report", refused=True)
        except OSError as error:
            if error.strerror:
                found[key] = _GONE._replace(error=f"port {port} of {address}: {error.strerror}")

    threads = []
    for node in settings["cluster"]["nodes"]:
        found[node["name"], "node"] = _GONE._replace(error=f"port {port} of {node['address']} is silent")
        threads.append(threading.Thread(target=fetch, args=((node["name"], "node"), node["address"]), daemon=True))
        threads[-1].start()
    for thread in threads:
        thread.join(max(end - time.monotonic(), 0))
    return dict(found)
