# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""tests/database in the system of each release."""

from __future__ import annotations

import os
from collections.abc import Sequence

from .. import chroot
from ..report import say
from ..settings import RELEASES


def run(arguments: Sequence[str]) -> int:
    """Run the tests, with more ``arguments`` for pytest; return pytest's exit code."""
    pytest = ["python3", "-m", "pytest", "--override-ini=testpaths=tests/database", *arguments]
    codes = []
    for release in RELEASES:
        say(f"Debian {release}")
        codes.append(chroot.run(release, ["env", f"SEEDS={os.environ.get('SEEDS', '')}", *pytest]))
    return max(codes)
