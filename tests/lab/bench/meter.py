# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What work costs in a PID namespace that holds nothing else, and how long a writer beside it waits."""

from __future__ import annotations

import os
import subprocess
import threading
import time
from collections.abc import Callable, Collection, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from pathlib import Path
from typing import NamedTuple

from ..report import LabError

_SAMPLE_S, _WRITE_S = 0.1, 0.1


class Process(NamedTuple):
    own_s: float
    children_s: float
    mib: float


def _processes() -> dict[int, Process]:
    found, tick, page = {}, os.sysconf("SC_CLK_TCK"), os.sysconf("SC_PAGE_SIZE")
    for file in Path("/proc").glob("[0-9]*/stat"):
        with suppress(OSError):
            fields = file.read_text().rpartition(")")[2].split()
            ticks = list(map(int, fields[11:15]))
            found[int(file.parent.name)] = Process(
                sum(ticks[:2]) / tick, sum(ticks[2:]) / tick, int(fields[21]) * page / 2**20
            )
    return found


def _cpu_s(without: Collection[int]) -> float:
    return sum(one.children_s + one.own_s * (pid not in without) for pid, one in _processes().items())


def _peak_mib(before: Collection[int], done: threading.Event) -> float:
    peak = 0.0
    while not done.wait(_SAMPLE_S):
        peak = max(peak, sum(one.mib for pid, one in _processes().items() if pid not in before))
    return peak


def _longest_wait_s(client: subprocess.Popen[str], statement: str, done: threading.Event) -> float:
    longest = 0.0
    while not done.wait(_WRITE_S):
        began = time.monotonic()
        print(f"{statement}; SELECT 1;", file=client.stdin, flush=True)
        if not (client.stdout and client.stdout.readline()):
            raise LabError("a write to the other database has failed")
        longest = max(longest, time.monotonic() - began)
    return longest


def measured(
    work: Callable[[], object], client: Sequence[str], write: str, without: Collection[int]
) -> dict[str, float]:
    """The processor's time is that of all processes but ``without``; the memory that of those which the work starts."""
    done, command = threading.Event(), [*client, "--unbuffered", "--skip-column-names"]
    with (
        subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as writer,
        ThreadPoolExecutor() as beside,
    ):
        others = {*without, os.getpid(), writer.pid}
        peak = beside.submit(_peak_mib, set(_processes()), done)
        wait = beside.submit(_longest_wait_s, writer, write, done)
        cpu, began = _cpu_s(others), time.monotonic()
        try:
            work()
        finally:
            done.set()
        took = {"wall_s": time.monotonic() - began, "cpu_s": _cpu_s(others) - cpu}
        return {**took, "peak_mib": peak.result(), "wait_s": wait.result()}
