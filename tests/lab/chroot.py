# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""A node's system without the engine: its programs run at the machine's own speed, in namespaces that end with them."""

from __future__ import annotations

import subprocess
import sysconfig
import tempfile
from collections.abc import Sequence
from functools import partial
from pathlib import Path
from typing import IO

from . import cache, debian
from .engine import image
from .report import say
from .settings import CACHE, NODE_BARE, NODE_STACK, REPO
from .tools import pythons

# Set inside.
MARK = "HA_WEB_CHROOT"
_ALONE = ("unshare", "--net", "--mount", "--pid", "--fork", "--kill-child")
# What is written lands in a layer that is thrown away. The last shell collects orphans.
_ENTER = """
system=$1 scratch=$2 repo=$3 cache=$4; shift 4; cd "$scratch"
mkdir upper work root tmp && chmod 1777 tmp
mount -t overlay -o "lowerdir=$system,upperdir=upper,workdir=work" none root
mount --rbind /dev root/dev; mount -t proc none root/proc; mount -t sysfs none root/sys; mount --bind tmp root/tmp
mount -t tmpfs none root/run; mount -t tmpfs none root/dev/shm
for one in "$repo" "$cache"; do mkdir --parents "root$one"; mount --bind "$one" "root$one"; done
cd root; mkdir old; pivot_root . old; umount --lazy /old
ip link set lo up; cd "$repo"; "$@"; exit $?
"""


def _system(release: str, more: Sequence[str]) -> Path:
    if more:
        packages = (*NODE_BARE, *NODE_STACK, *more)
        build = partial(debian.bootstrap, release, packages)
        return cache.get(CACHE, f"chroot-more-{release}", cache.key(release, packages), build)
    archive = image.archive(release, "stack", say)

    def unpack(part: Path) -> None:
        part.mkdir()
        subprocess.run(["tar", "--extract", "--numeric-owner", "--file", archive, "--directory", part], check=True)

    return cache.get(CACHE, f"chroot-{release}", cache.key(archive.name), unpack)


def run(release: str, command: Sequence[str], output: IO[bytes] | None = None, more: Sequence[str] = ()) -> int:
    """Run a command there, in the repository's folder and with its Python packages; return the exit code.

    The system has the packages of a node, and ``more``.
    """
    packages = (pythons.packages(release), Path(sysconfig.get_path("purelib")).resolve())
    environment = {
        "PATH": "/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin",
        "PYTHONPATH": ":".join(map(str, (REPO / "tests", REPO / ".collections", REPO / "roles/node/files", *packages))),
        "PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1",
        "LC_ALL": "C.UTF-8",
        "HOME": "/root",
        MARK: release,
    }
    with tempfile.TemporaryDirectory(prefix="ha-web-chroot-", dir="/var/tmp") as scratch:
        folders = map(str, (_system(release, more), scratch, REPO, CACHE))
        words = [*_ALONE, "sh", "-ec", _ENTER, "sh", *folders, *command]
        return subprocess.call(words, env=environment, stdin=subprocess.DEVNULL, stdout=output, stderr=output)
