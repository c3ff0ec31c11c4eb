# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What a release asks of PHP-FPM: to compile its pages before visitors come, and to forget those that have gone."""

from __future__ import annotations

import os
import re
from collections.abc import Callable, Sequence
from contextlib import suppress
from pathlib import Path
from tempfile import NamedTemporaryFile
from typing import Optional

from .._fastcgi import FastCgiError, ask
from .disk import run
from .model import Application, ReleaseError

# Its status, and its text or the target of its redirect, if that is from PHP.
Answer = tuple[int, Optional[str]]
_END = "</html>"
# All pools have one cache. This pool runs no script of an application, and its workers keep what a request has set.
_HEALTH = "/run/php/ha-web.health.sock"
# Its like for another user: only who can reach a script can have it forgotten.
_OF_A_USER = "/run/php/ha-web.user.{}.sock"
_PAGE_S = 120
# For so long PHP remembers where a link has led: realpath_cache_ttl, counted in whole seconds.
LINKS_REMEMBERED_S = 3
_FORGET = """<?php
foreach (array_keys(opcache_get_status()['scripts'] ?? []) as $script) {
    foreach (explode(':', $_SERVER['PATHS']) as $path) {
        strpos("$script/", "$path/") === 0 && opcache_invalidate($script, true);
    }
}
empty($_SERVER['WITH_DATA']) || !function_exists('apcu_clear_cache') || apcu_clear_cache();
"""


def page(application: Application, release: str, url: str) -> Answer:
    """Ask a release for a page as Apache would, also one that does not serve."""
    known = application.environment(release)
    if not (served := application.rewritten(url)):
        return 302, None
    path, _mark, query = served.partition("?")
    tried = [re.sub(r"\.php/.*", ".php", path), *(f"{path.rstrip('/')}/{name}" for name in application.indexes)]
    root = known["DOCUMENT_ROOT"]
    script = next((one for one in [*tried, application.front_controller] if os.path.isfile(root + one)), "")
    if not script.endswith(".php") or not application.socket:
        return 200 if script else 404, None
    request = {
        **{"REQUEST_METHOD": "GET", "SERVER_PROTOCOL": "HTTP/1.1", "REMOTE_ADDR": "127.0.0.1"},
        **{"SCRIPT_FILENAME": root + script, "SCRIPT_NAME": script, "REQUEST_URI": url, "QUERY_STRING": query},
        **{"HTTPS": "on", "SERVER_PORT": "443"},
    }
    try:
        return ask(application.socket, {**request, **known}, _PAGE_S)
    except FastCgiError:
        return 503, None


def fault(answer: Answer, former: Callable[[], Answer]) -> str:
    """Return what is wrong with a page. What the former release does too is not, such as to ask for a password."""
    status, text = answer
    if status >= 400:
        return f"status {status}" if status >= 500 or former()[0] < 400 else ""
    if status != 200 or text is None or _END in text.lower():
        return ""
    before = former()[1] or ""
    if not text.strip():
        return "an empty page" if before.strip() else ""
    # After an error PHP cannot take back the status that it has sent.
    return "a page that breaks off" if "<html" in text.lower() and _END in before.lower() else ""


def version() -> str:
    """Return that of the newest PHP-FPM, as 8.2; before the first is installed, that which apt would install."""
    names = " ".join(one.name for one in Path("/usr/sbin").glob("php-fpm?*"))
    with suppress(ReleaseError, OSError):
        names = names or run(["apt-cache", "depends", "php-fpm"])
    return max(re.findall(r"\d+\.\d+", names), key=lambda one: [*map(int, one.split("."))], default="")


def is_running() -> bool:
    return os.path.exists(_HEALTH)


def forget(
    application: Application, paths: Sequence[str], real: Sequence[str] = (), *, with_data: bool = False
) -> None:
    """Else a full cache would take no more scripts: it makes room only where it knows of some that are of no use.

    Those that are ``real`` are not resolved: they may lie on storage that does not answer. ``with_data`` also
    empties APCu, which does not know whose its entries are.
    """
    # A PHP that does not run remembers nothing.
    with NamedTemporaryFile("w", dir=application.home, suffix=".php") as script, suppress(FastCgiError):
        script.write(_FORGET)
        script.flush()
        os.chmod(script.name, 0o644)
        request = {"REQUEST_METHOD": "GET", "SCRIPT_FILENAME": script.name, "SCRIPT_NAME": "/"}
        request["WITH_DATA"] = "1" * with_data
        allowed = {"PHP_ADMIN_VALUE": f'opcache.restrict_api="{script.name}"'}
        own = _OF_A_USER.format(application.user)
        ask(
            own if os.path.exists(own) else _HEALTH,
            {**request, **allowed, "PATHS": ":".join([*map(os.path.realpath, paths), *real])},
            _PAGE_S,
        )
