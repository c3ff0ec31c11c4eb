# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Sets kernel parameters, now and in the file that sets them at boot."""

from __future__ import annotations

import os
import stat
from collections.abc import Mapping
from pathlib import Path

from ._atomic_write import replace
from ._found.node import RefusedError, parameter, set_parameter


def apply(file: str, values: Mapping[str, str]) -> None:
    """Give the values to the kernel, then to the file: what the kernel refuses must not fail at every boot.

    Raises RefusedError if the kernel has no such parameter, or does not take its value.
    """
    for name, value in values.items():
        now = parameter(name)
        if now is None:
            raise RefusedError(f"the kernel has no parameter {name}. Correct the name, or load its module.")
        try:
            if now.split() != value.split():
                set_parameter(name, value)
        except OSError as error:
            remedy = "Correct the value; in a container, allow it to set kernel parameters."
            raise RefusedError(f"the kernel refuses {name}={value}: {error.strerror}. {remedy}") from error
    path = Path(os.path.realpath(file))
    old, mode = (path.read_text("utf-8", "replace"), path.stat().st_mode) if path.exists() else ("", 0o644)
    new = _merged(old, values)
    if new != old:
        replace(str(path), new, stat.S_IMODE(mode))


def _merged(text: str, values: Mapping[str, str]) -> str:
    """Return the text with one line for each value: where its first line was, or at the end."""
    left = {name: f"{name}={value}" for name, value in values.items()}
    lines = []
    for line in text.splitlines():
        name = line.partition("=")[0].strip()
        if name in left or name not in values:
            lines.append(left.pop(name, line))
    return "".join(f"{line}\n" for line in (*lines, *left.values()))
