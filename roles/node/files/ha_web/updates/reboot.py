# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Why a host needs a reboot."""

from __future__ import annotations

import glob
import os
import re

from ..files import text

_REPLACED = re.compile(r"(?m)^\S+ ..x. .* /(?:usr|s?bin|lib)/.* \(deleted\)$")


def reasons(root: str = "") -> list[str]:
    """Each reads on after "because"."""
    found = []
    if kernel := _newer_kernel(root):
        found.append(f"the kernel {kernel} is installed")
    if programs := _outdated_programs(root):
        found.append(f"old code runs in {', '.join(programs[:3])}{' and others' * (len(programs) > 3)}")
    if not found and os.path.exists(f"{root}/run/reboot-required"):
        found.append("a package asks for it")
    return found


def _newer_kernel(root: str) -> str:
    """By the time of installation, not by name: an update may keep that, and a boot may choose an older kernel."""
    booted = int(re.findall(r"(?m)^btime (\d+)", text(f"{root}/proc/stat"))[0])
    images = [path for path in glob.glob(f"{root}/boot/vmlinu[xz]-*") if os.lstat(path).st_ctime > booted]
    return os.path.basename(max(images, key=lambda path: os.lstat(path).st_ctime)).partition("-")[2] if images else ""


def _outdated_programs(root: str) -> list[str]:
    processes = glob.glob(f"{root}/proc/[0-9]*")
    return sorted({text(f"{one}/comm").strip() for one in processes if _is_outdated(text(f"{one}/maps"))} - {""})


def _is_outdated(maps: str) -> bool:
    return "(deleted)" in maps and bool(_REPLACED.search(maps))
