# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""tests/database in the system of each release."""

from __future__ import annotations

import os
import re
import tempfile
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from functools import partial

from .. import chroot, failures
from ..report import say
from ..settings import RELEASES

# Its words and its repairs differ from those of Debian 12's.
_NEWER_RESTIC = [f"tests/unit/plugins/module_utils/backup/test_backup_{name}.py" for name in ("damage", "files")]
# Their programs would start services on a developer's machine, so make unit passes over them where those are missing.
_WITH_DAEMONS = [
    "tests/unit/plugins/module_utils/backup/test_backup_append_only.py",
    "tests/unit/plugins/module_utils/test_application_caches.py",
    "tests/unit/plugins/plugin_utils/application/test_application_trial.py",
    "tests/unit/roles/test_mail_refusals.py",
]
_DAEMONS = ("postfix", "libsasl2-modules", "rclone")
_TARGET = "database-test"


def run(arguments: Sequence[str]) -> int:
    """Run the tests, with more ``arguments`` for pytest; return pytest's exit code."""
    say(f"Debian {' beside '.join(RELEASES)}; each release is shown when it has ended")
    failures.path(_TARGET).unlink(missing_ok=True)
    with ThreadPoolExecutor() as beside:
        return max(beside.map(partial(_run, arguments), RELEASES))


def _run(arguments: Sequence[str], release: str) -> int:
    first = release == RELEASES[0]
    paths = " ".join(["tests/database", *_NEWER_RESTIC * (release != "bookworm"), *_WITH_DAEMONS * first])
    pytest = ["python3", "-m", "pytest", f"--override-ini=testpaths={paths}", *arguments]
    with tempfile.TemporaryFile() as output:
        # With CI, pytest does not cut the reasons in its summary.
        command = ["env", "CI=1", f"SEEDS={os.environ.get('SEEDS', '')}", *pytest]
        code = chroot.run(release, command, output, _DAEMONS * first)
        output.seek(0)
        said = output.read().decode(errors="replace")
    say(f"Debian {release}\n{said}")
    for failure in re.findall(r"^(?:FAILED|ERROR) (tests/.*)", said, re.MULTILINE):
        failures.record(f"Debian {release}: {failure}", scenario=_TARGET)
    return code
