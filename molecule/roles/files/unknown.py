# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Prints the files that are new or changed since /root/before, and neither a package's nor among the arguments."""

from __future__ import annotations

import hashlib
import re
import subprocess
import sys
from pathlib import Path

NOT_COMPARED = re.compile(
    "|".join(
        (
            # Users are compared by their names.
            r"/etc/(passwd|shadow|group|gshadow|subuid|subgid)",
            # What scripts of packages make.
            r"/etc/ssl/.*/ssl-cert-snakeoil\..*|/etc/(default/ipvsadm|hosts\.allow|hosts\.deny|networks)",
            # Nothing declares what roles have found; the copy for the monitor follows keepalived.conf.
            r"/var/lib/ha-web/(found/.*|keepalived\.conf\.shown)",
            # Python compares bytecode with its source.
            r"/usr/lib/ha-web/.*\.pyc",
        )
    )
)


def said(*command: str) -> str:
    return subprocess.run(command, capture_output=True, text=True, check=True).stdout


before = Path("/root/before").read_text().splitlines()
new = set(said("python3", "/root/snapshot.py").splitlines()) - set(before)
files = [Path(line.split()[1]) for line in new if re.match(r"file: \S+ 10", line)]
assert len(files) > 10, files
# Checksums of configuration files, as dpkg and ucf have brought them.
packaged = "".join(file.read_text() for name in ("dpkg/status", "ucf/hashfile") for file in Path("/var/lib").glob(name))
for file in sorted(files):
    known = str(file) in sys.argv or NOT_COMPARED.fullmatch(str(file))
    if not known and hashlib.md5(file.read_bytes()).hexdigest() not in packaged:
        print(file)
