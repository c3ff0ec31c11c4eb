# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""tests/database in the system of each release."""

from __future__ import annotations

import os
from collections.abc import Sequence

from .. import chroot
from ..report import say
from ..settings import RELEASES

# Its words and its repairs differ from those of Debian 12's.
_NEWER_RESTIC = [f"tests/unit/plugins/module_utils/backup/test_backup_{name}.py" for name in ("damage", "files")]


def run(arguments: Sequence[str]) -> int:
    """Run the tests, with more ``arguments`` for pytest; return pytest's exit code."""
    codes = []
    for release in RELEASES:
        paths = " ".join(["tests/database", *_NEWER_RESTIC * (release != "bookworm")])
        pytest = ["python3", "-m", "pytest", f"--override-ini=testpaths={paths}", *arguments]
        say(f"Debian {release}")
        codes.append(chroot.run(release, ["env", f"SEEDS={os.environ.get('SEEDS', '')}", *pytest]))
    return max(codes)
