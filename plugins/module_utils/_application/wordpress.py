# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Which WordPress a release has. Its files are read, and never run."""

from __future__ import annotations

import os
import re
from contextlib import suppress
from pathlib import Path

from .model import Application

# What the owner calls its files, among the changes of a release.
ITEM = "WordPress"
_LONGEST = 1 << 20
_VERSION = re.compile(r"""(?m)^\s*\$wp_version\s*=\s*['"]([0-9]{1,4}\.[0-9]{1,4}[\w.-]{0,30})['"]""", re.ASCII)


def version_files(application: Application) -> list[str]:
    """Where a release may say it: in the document root, or where Composer puts WordPress."""
    return [os.path.join(application.public, folder, "wp-includes/version.php") for folder in ("", "wp")]


def version(application: Application, release: str) -> str:
    """Empty for another kind of application."""
    files = version_files(application) if application.list_updates else []
    return next(filter(None, (version_in(text(Path(application.folder(release), one))) for one in files)), "")


def version_in(code: str) -> str:
    found = _VERSION.search(code)
    return found[1] if found else ""


def numbers(name: str) -> tuple[int, ...]:
    """Return a version for comparing. The first two numbers are its branch; a beta comes before its release."""
    found = re.match(r"([0-9]+)\.([0-9]+)(?:\.([0-9]+))?(.?)", name)
    return (int(found[1]), int(found[2]), int(found[3] or 0), int(not found[4])) if found else ()


def text(file: Path) -> str:
    """Empty where there is none."""
    with suppress(OSError), file.open(encoding="utf-8", errors="replace") as content:
        return content.read(_LONGEST)
    return ""
