# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""ha_web_applications, read key by key."""

from __future__ import annotations

import re
from itertools import combinations
from typing import Any

from ...module_utils._application.model import GATES, HOMES, Application, is_below
from .._apache.hosts import SERVER_NAME
from .._fields import Entry, Problems, entries, quote, quote_name
from .._mariadb.accounts import usable

VARIABLE = "ha_web_applications"
KEYS = (
    *("name", "kind", "source", "ref", "server_names", "public", "front_controller", "shared", "local", "files"),
    *("once", "once_back", "once_timeout", "hold", "warm", "keep", "sessions", "database"),
)
_LISTS = ("server_names", "shared", "local", "hold", "warm")
# WordPress ends with status 0 whatever has gone wrong. To AJAX it says why without a page around it.
_WP_UPGRADE = """php -r '
define("WP_INSTALLING", true);
define("DOING_AJAX", true);
register_shutdown_function(function () { defined("HA_WEB_DONE") || exit(1); });
require getenv("DOCUMENT_ROOT") . "/wp-load.php";
require ABSPATH . "wp-admin/includes/upgrade.php";
wp_upgrade();
define("HA_WEB_DONE", true);'"""
# What need not be written. Their shared folders lie below public.
KINDS: dict[str, dict[str, Any]] = {
    "php": {},
    "wordpress": {
        "front_controller": "/index.php",
        "shared": ["wp-content/uploads"],
        "once": _WP_UPGRADE,
        # It asks for an update wherever the database has another version than the code, also a later one.
        "once_back": _WP_UPGRADE,
        "hold": ["/wp-admin"],
        "sessions": False,
    },
}
_INSIDE = re.compile(r"((?!\.{1,2}/)[A-Za-z0-9_.-]+/)+")
_PATH = re.compile(r"/[A-Za-z0-9_./-]*")
_PAGE = re.compile(r"/[!-~]*")
_REF = re.compile(r"\w[\w./+@-]*")
_GIT = re.compile(r"[a-z+]+://.+|[\w.-]+@[\w.-]+:.+|.+\.git/?")
# In https://a:1/b@c/d the server is a or c. A guess could send a password to the wrong one.
TWO_SERVERS = re.compile(r"[a-z+]+://[^/]*:[^/]*/.*@.*")
TWO_SERVERS_PROBLEM = ("has a / in its password, or an @ in its path.", "Write that / as %2F, or that @ as %40.")
_DOWNLOAD = re.compile(r"(https?|ftp)://.+\.(zip|tar|tgz|gz|bz2|xz)(\?.*)?")


def is_git(application: Application) -> bool:
    return bool(application.ref or _GIT.fullmatch(application.source))


def read(problems: Problems, value: Any) -> list[Application]:
    """What is wrong is left out, or the default, and reported."""
    found: list[Application] = []
    for name, entry in entries(problems, VARIABLE, value, KEYS, "{name: shop, source: shop.tar.gz}"):
        one = _application(name, entry)
        if name.startswith((".", "-")):
            entry.problem(f"its name begins with {quote(name[0])}.", "Begin it with a letter.")
        for other in found:
            _apart(entry, one, other)
        found.append(one)
    return found


def _application(name: str, entry: Entry) -> Application:
    kind = entry.choice("kind", tuple(KINDS), "php")
    public = "" if entry.get("public", "") in ("", ".", "./") else _inside(entry, "public", entry.get("public"))
    given = {key: [one] if key in _LISTS and isinstance(one, str) else one for key, one in entry.values.items()}
    entry.values = {
        **KINDS[kind],
        "shared": [f"{public}/{path}".lstrip("/") for path in KINDS[kind].get("shared", ())],
        **{key: one for key, one in given.items() if one is not None},
    }
    once, back = _command(entry, "once"), _command(entry, "once_back")
    entry.values = {"hold": ["/"] if once or back else [], "warm": ["/"], **entry.values}
    database = _database(name, entry)
    one = Application(
        name=name,
        home=f"{HOMES}/{name}",
        gate=f"{GATES}/{name}.gate",
        source=_source(entry),
        ref=entry.match("ref", _REF, "a branch, tag or commit", 'Write it in quotes: "1.10".'),
        server_names=entry.words("server_names", SERVER_NAME, "a host name", "Write www.example.org."),
        public=public,
        front_controller=entry.match("front_controller", _PATH, "the path of a URL", "Write /index.php."),
        shared=_folders(entry, "shared"),
        local=_folders(entry, "local"),
        files=_files(entry),
        once=once,
        once_back=back,
        once_timeout=entry.integer("once_timeout", (1, 86400), Application.once_timeout),
        hold=entry.words("hold", _PATH, "the path of a URL", "Write /admin, or / for all."),
        warm=entry.words("warm", _PAGE, "the path of a URL", "Write /shop?page=2."),
        keep=entry.integer("keep", (2, 100), Application.keep),
        sessions=entry.boolean("sessions", True),
        database=database,
        extensions=["mysql"] if database or kind == "wordpress" else [],
    )
    for outer, inner in combinations(sorted([*one.shared, *one.local, *one.files]), 2):
        if is_below(inner, outer):
            words = f"{inner} is named twice" if inner == outer else f"{inner} is inside {outer}"
            entry.problem(f"{words}.", "In shared, local and files, list no path twice or inside another.")
    for path in one.shared + one.local:
        if is_below(public, path):
            entry.problem(f"{path} holds the document root: no release would change it.", "Name folders inside it.")
    return one


def _database(name: str, entry: Entry) -> str:
    """With true it is called as the application."""
    value = entry.get("database", False)
    if not isinstance(value, (str, int)):
        entry.problem(
            "database is neither true nor a name.",
            "Write database: true, and ${DB_PASSWORD} and the like in files. A database elsewhere needs no such key.",
        )
        return ""
    word = str(value).strip()
    if word.lower() in ("", "false", "no", "off", "0", "none"):
        return ""
    wanted = name.replace(".", "_") if word.lower() in ("true", "yes", "on", "1") else word
    return wanted if wanted and usable(entry, "its database", wanted, "Give the key database another name") else ""


def _source(entry: Entry) -> str:
    source = entry.get("source")
    if not isinstance(source, str) or not source.strip():
        entry.problem("no source.", "Name a folder or an archive on the controller, or a git address.")
        return ""
    if _DOWNLOAD.fullmatch(source.strip()):
        entry.problem("source is an archive on another machine.", "Download it, and name the file.")
    elif TWO_SERVERS.fullmatch(source.strip()):
        entry.problem(f"source {TWO_SERVERS_PROBLEM[0]}", TWO_SERVERS_PROBLEM[1])
    return source.strip()


def _inside(entry: Entry, key: str, value: Any) -> str:
    path = value.removeprefix("./").rstrip("/") if isinstance(value, str) else ""
    if _INSIDE.fullmatch(f"{path}/"):
        return path
    remedy = "Write it from the release's top, of letters, digits and _.-, without a first slash: public/uploads."
    entry.problem(f"{key} {quote(value)} is not a path inside a release.", remedy)
    return ""


def _folders(entry: Entry, key: str) -> list[str]:
    return [path for one in entry.items(key) if (path := _inside(entry, key, one))]


def _files(entry: Entry) -> dict[str, str]:
    found = {}
    for name, content in entry.mapping("files").items():
        if not isinstance(content, str):
            entry.problem(
                f"files {quote_name(name)} is not text.", "Write its content, or \"{{ lookup('file', 'PATH') }}\"."
            )
        elif str(name).endswith(".php") and "<?" not in content:
            entry.problem(f"files {name} has no <?php: it would be shown.", "Write its content, not its path.")
        elif path := _inside(entry, "files", name):
            found[path] = content
    return found


def _command(entry: Entry, key: str) -> str:
    value = entry.get(key) or ""
    if isinstance(value, str):
        return value
    entry.problem(f"{key} is not a command.", "Write it as one string, for the shell: php artisan migrate --force.")
    return ""


def _apart(entry: Entry, one: Application, other: Application) -> None:
    if one.name and one.name == other.name:
        entry.problem("another application has the same name.", "Give each a name of its own.")
        return
    if not one.server_names and not other.server_names:
        entry.problem(f'it answers to all names, and so does "{other.name}".', "Give one of them server_names.")
    for name in sorted({*map(str.lower, one.server_names)} & {*map(str.lower, other.server_names)}):
        entry.problem(f'"{other.name}" has the server name {name}.', "Name it once.")
