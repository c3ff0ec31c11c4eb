# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What the owner has told WordPress about updates. The constants are read from root's files, and no PHP is asked."""

from __future__ import annotations

import os
import re
from collections.abc import Iterator
from fnmatch import fnmatchcase
from pathlib import Path
from typing import NamedTuple
from urllib.parse import quote

from ansible_collections.lvs.ha_web.plugins.module_utils._application import wordpress
from ansible_collections.lvs.ha_web.plugins.module_utils._application.model import Application, is_below

_STRING = r"""'(?:[^'\\]|\\.)*'|"(?:[^"\\]|\\.)*\""""
# Strings come first, so that the slashes of an address are no comment.
_COMMENT = re.compile(rf"({_STRING})|/\*.*?(?:\*/|\Z)|(?://|#)[^\n]*", re.DOTALL)
_DEFINED = re.compile(rf"""(?i)(?:\bdefine\s*\(\s*['"](\w+)['"]\s*,|\bconst\s+(\w+)\s*=)\s*({_STRING}|\w+)\s*[,);]""")
_FALSE = ("", "0", "false", "null")


class Wishes(NamedTuple):
    """``not_installed`` names what keeps security releases from going live by themselves."""

    is_offline: bool
    proxy: str
    not_installed: str


def wishes(application: Application, release: str) -> Wishes:
    said: dict[str, str] = {}
    for file in _files(application, release):
        code = _COMMENT.sub(lambda found: found[1] or "", wordpress.text(file))
        for one, other, value in _DEFINED.findall(code):
            said.setdefault(one or other, re.sub(r"\\(['\"\\])", r"\1", value[1:-1]) if value[0] in "'\"" else value)

    def is_on(name: str, default: str = "") -> bool:
        return said.get(name, default).lower() not in _FALSE

    allowed = [one.strip() for one in said.get("WP_ACCESSIBLE_HOSTS", "").split(",")]
    at_the_top = Path(application.folder(release), wordpress.version_files(application)[0]).exists()
    against = {
        "Composer installs it": not at_the_top,
        "security_releases is off": not application.security_releases,
        "AUTOMATIC_UPDATER_DISABLED is set": is_on("AUTOMATIC_UPDATER_DISABLED"),
        "WP_AUTO_UPDATE_CORE is false": not is_on("WP_AUTO_UPDATE_CORE", "minor"),
    }
    return Wishes(
        is_on("WP_HTTP_BLOCK_EXTERNAL") and not any(fnmatchcase("api.wordpress.org", one) for one in allowed),
        _proxy(said),
        next((words for words, holds in against.items() if holds), ""),
    )


def _proxy(said: dict[str, str]) -> str:
    host, port, *login = (said.get(f"WP_PROXY_{name}", "") for name in ("HOST", "PORT", "USERNAME", "PASSWORD"))
    user = f"{':'.join(quote(one, safe='') for one in login)}@" if all(login) else ""
    return f"http://{user}{host.rpartition('://')[2]}:{port}" if host and port else ""


def _files(application: Application, release: str) -> Iterator[Path]:
    """In the order in which WordPress loads them, and none that PHP can write."""
    folder, public, written = Path(application.folder(release)), application.public, application.links_in(release)

    def is_roots(path: str) -> bool:
        return not any(is_below(path, one) for one in written)

    for path in (os.path.join(public, "wp-config.php"), "wp-config.php", "config/application.php"):
        if is_roots(path):
            yield folder / path
    for content in ("wp-content", "app"):
        if is_roots(plugins := os.path.join(public, content, "mu-plugins")):
            yield from (one for one in sorted((folder / plugins).glob("*.php")) if is_roots(f"{plugins}/{one.name}"))
