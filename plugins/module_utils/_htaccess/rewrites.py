# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The rewrite rules of an .htaccess that send requests for existing files to a script or a page."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence

from .guards import LEADS, REFUSES

_FOR_FILES = re.compile(r"rewritecond \S*filename\S* -[fs]\b")
# For what is no file, or for another scheme or name.
_NO_GUARD = re.compile(r"rewritecond (\S* !-[fsl]\b|\S*(https|scheme|server_port|_host|server_name|proto|cf-visitor))")
_OF_PATH = re.compile(r"rewritecond \S*request_uri\S* (?!!)\"?(\S+)", re.IGNORECASE)
_PLAIN = re.compile(r"[\^/(]*((?:(?:[\w@~/-]|\\[./-])(?![*?{])|\((?=[^|)]*\)(?![*?{]))|\))*)")


def guarded(lines: Sequence[str]) -> Iterator[str]:
    """Yield how the paths begin that rules send to a script or a page, also where there is a file.

    They begin at the file's folder, and at the site's top where they have a first slash.
    """
    conditions: list[str] = []
    for line in lines:
        words = line.split()
        if line.lower().startswith("rewritecond "):
            conditions.append(line)
        elif line.lower().startswith("rewriterule ") and words[2:]:
            asked, pattern = [one.lower() for one in conditions], words[1].strip('"')
            if words[2] == "-" and any(map(_FOR_FILES.match, asked)) and len(pattern) < 4 and "L" in line[-8:]:
                # Files are served, and only the rest goes on.
                return
            leads = words[2] != "-" and re.match(f"{LEADS}|{REFUSES}", " ".join(words[2:]), re.IGNORECASE)
            if leads and not _spares_files(pattern, asked):
                paths = [f"/{beginning(found[1])}" for found in map(_OF_PATH.match, conditions) if found]
                yield (start := beginning(pattern)) or next(iter(paths), "")
                if start and not pattern.startswith("^"):
                    # It matches deeper down too.
                    yield ""
            conditions = []


def _spares_files(pattern: str, conditions: Sequence[str]) -> bool:
    of_scripts = re.search(r"\.php\$?$", pattern) and "|" not in pattern
    return bool(pattern == "^$" or of_scripts or any(map(_NO_GUARD.match, conditions)))


def beginning(pattern: str) -> str:
    """The text with which all that it matches begins."""
    found = None if "|" in re.sub(r"(?<=[\w/.])\([^()]*\)", "", pattern) else _PLAIN.match(pattern)
    return re.sub(r"[\\()]", "", found[1]) if found else ""
