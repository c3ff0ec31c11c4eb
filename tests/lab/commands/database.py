# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""tests/database in the system of each release."""

from __future__ import annotations

import os
import tempfile
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from functools import partial

from .. import chroot
from ..report import say
from ..settings import RELEASES

# Its words and its repairs differ from those of Debian 12's.
_NEWER_RESTIC = [f"tests/unit/plugins/module_utils/backup/test_backup_{name}.py" for name in ("damage", "files")]


def run(arguments: Sequence[str]) -> int:
    """Run the tests, with more ``arguments`` for pytest; return pytest's exit code."""
    say(f"Debian {' and '.join(RELEASES)}, beside each other; each is shown when it has ended")
    with ThreadPoolExecutor() as beside:
        return max(beside.map(partial(_run, arguments), RELEASES))


def _run(arguments: Sequence[str], release: str) -> int:
    paths = " ".join(["tests/database", *_NEWER_RESTIC * (release != "bookworm")])
    pytest = ["python3", "-m", "pytest", f"--override-ini=testpaths={paths}", *arguments]
    with tempfile.TemporaryFile() as output:
        code = chroot.run(release, ["env", f"SEEDS={os.environ.get('SEEDS', '')}", *pytest], output)
        output.seek(0)
        say(f"Debian {release}\n{output.read().decode(errors='replace')}")
    return code
