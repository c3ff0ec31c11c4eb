# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""ha_web_applications, read key by key."""

from __future__ import annotations

import re
from collections.abc import Collection, Mapping
from dataclasses import replace
from itertools import combinations
from typing import Any

from ...module_utils._application.model import GATES, HOMES, SHARED_FILES, Application, is_below
from .._apache import access, rewrites
from .._apache.hosts import SERVER_NAME
from .._fields import Entry, Problems, entries, is_acme, quote, quote_name
from .._mariadb.accounts import usable
from .._nginx.fields import COUNTS, RATE
from .._scheduler.declaration import tasks, workers
from . import build, kinds, settings, users

VARIABLE = "ha_web_applications"
KEYS = (
    *("name", "kind", "source", "ref", "server_names", "public", "front_controller", "shared", "local", "files"),
    *("once", "once_back", "once_timeout", "hold", "warm", "keep", "tls", "sessions", "database"),
    *("writable", "shared_files", "links", "each", "install", "administrator", "title", "url", "settings", "secrets"),
    *("private", "access", "htaccess", "extensions", "upload_size", "cache", "login_cookies", "uncached", "revalidate"),
    *("published", "vary_headers", "vary_cookies", "ignored_cookies", "ignored_parameters", "fast_uploads"),
    *("user", "uid", "tasks", "workers", "build", "build_env", "dashboard_installs", "rewrites", "opcache_api"),
    *("logins", "login_rate", "login_burst", "login_exempt", "flush", "log_out", "security_releases"),
)
_INSIDE = re.compile(r"((?!\.{1,2}/)[A-Za-z0-9_.-]+/)+")
_PATH = re.compile(r"/[A-Za-z0-9_./-]*")
_PATTERN = re.compile(r"((?!\.{1,2}(/|$))[A-Za-z0-9_.*-]+(/|$))+")
_PAGE = re.compile(r"/[!-~]*")
_URL_PATH = re.compile(r"/|/?((?!\.{1,2}(/|$))[A-Za-z0-9_.~@+-]+(/|$))+")
_PRIVATE = re.compile(r"/|/?((?!\.{1,2}(/|$))[A-Za-z0-9_.~@+*-]+(/|$))+")
_URL = re.compile(r"(?ai)https?://([\w.-]+|\[[0-9a-f:]+\])(:[0-9]{1,5})?/?")
_SIZE = re.compile(r"(?i)([1-9][0-9]{0,5}) ?([kmg])(i?b)?")
_TIME = re.compile(r"[1-9][0-9]{0,5}[smhd]?")
_EXTENSION = re.compile(r"[a-z0-9][a-z0-9_.+-]*")
_COOKIE = re.compile(r"[A-Za-z0-9_.*-]+")
_ONE_COOKIE = re.compile(r"[A-Za-z0-9_.-]+")
_IGNORED = re.compile(r"(?!\*+$)[A-Za-z0-9_.*-]+")
_HEADER = re.compile(r"[A-Za-z0-9-]+")
_LINE = re.compile(r"[^\x00-\x1f]+")
_LOGIN = re.compile(r"[A-Za-z0-9][A-Za-z0-9_.-]*")
_EMAIL = re.compile(r"(?a)\w[\w.+'-]*@[\w-]+(\.[\w-]+)+")
_LONGEST_NAME = 100
# Each list becomes one word of nginx.conf, which may have 4,096 characters.
_LONGEST_LIST, _LONGEST_PATTERNS = 1000, 2600
_REF = re.compile(r"\w[\w./+@-]*")
# In https://a:1/b@c/d the server is a or c. A guess could send a password to the wrong one.
TWO_SERVERS = re.compile(r"[a-z+]+://[^/]*:[^/]*/.*@.*")
TWO_SERVERS_PROBLEM = ("has a / in its password, or an @ in its path.", "Write that / as %2F, or that @ as %40.")
_DOWNLOAD = re.compile(r"(https?|ftp)://.+\.(zip|tar|tgz|gz|bz2|xz)(\?.*)?")


def is_git(application: Application) -> bool:
    return build.is_repository(application.source, application.ref)


def read(problems: Problems, value: Any, of_their_pools: Collection[str] = ()) -> list[Application]:
    """What is wrong is left out, or the default, and reported. Those ``of_their_pools`` have that user by default."""
    found: list[Application] = []
    for name, entry in entries(problems, VARIABLE, value, KEYS, "{name: shop, source: shop.tar.gz}"):
        one = _application(name, entry, name not in of_their_pools)
        if name.startswith((".", "-")):
            entry.problem(f"its name begins with {quote(name[0])}.", "Begin it with a letter.")
        for other in found:
            _apart(entry, one, other)
        found.append(one)
    return found


def _application(name: str, entry: Entry, own_user: bool) -> Application:
    given, kind = entry.values, kinds.read(entry, KEYS)
    entry.values = kinds.merged({**kind, "upload_size": None}, given)
    public = "" if entry.get("public", "") in ("", ".", "./") else _inside(entry, "public", entry.get("public"))
    if "uploads" in kind and given.get("shared") is None:
        entry.values = kinds.merged({"shared": [f"{public}/{kind['uploads']}".lstrip("/")]}, entry.values)
    shared_files = _folders(entry, "shared_files")
    extensions = entry.words("extensions", _EXTENSION, "an extension of PHP", "Write gd, or a package: php-gd.")
    once, back = _command(entry, "once"), _command(entry, "once_back")
    entry.values = {"hold": ["/"] if once or back else [], "warm": ["/"], **entry.values}
    database = _database(name, entry)
    user, uid = users.read(name, entry, own_user)
    one = Application(
        name=name,
        home=f"{HOMES}/{name}",
        gate=f"{GATES}/{name}.gate",
        source=_source(entry),
        ref=entry.match("ref", _REF, "a branch, tag or commit", 'Write it in quotes: "1.10".'),
        **build.read(entry),
        changeable=_changeable(entry),
        security_releases=_security_releases(entry, kind),
        list_updates=_command(entry, "list_updates"),
        server_names=entry.words("server_names", SERVER_NAME, "a host name", "Write www.example.org."),
        public=public,
        front_controller=entry.match("front_controller", _PATH, "the path of a URL", "Write /index.php."),
        shared=[*_folders(entry, "shared"), *([SHARED_FILES] if shared_files else [])],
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
        user=user,
        uid=uid,
        extensions=[*extensions, *(["mysql"] if database else [])],
        writable=_folders(entry, "writable"),
        shared_files=shared_files,
        symlinks={
            _inside(entry, "links", at): _inside(entry, "links", to) for at, to in entry.mapping("links").items()
        },
        each=_command(entry, "each"),
        install=_command(entry, "install"),
        installer=entry.match("installer", _PATH, "the path of a URL", "Write /install.php."),
        not_undone=str(entry.get("not_undone", "")),
        flush=_command(entry, "flush"),
        log_out=_command(entry, "log_out"),
        after_renewal=str(entry.get("after_renewal", "")),
        url=entry.match("url", _URL, "the address of a site", "Write https://www.example.org.").lower().rstrip("/"),
        acme=_acme(entry),
        private=_private(entry),
        rewrites=rewrites.read(entry),
        published=_urls(entry, "published"),
        htaccess=_urls(entry, "htaccess"),
        access=access.read(entry),
        upload_size=_size(entry),
        usual_upload_size=_size(Entry(entry.problems, f"{entry.item}, kind", kind, kind)),
        revalidate=entry.integer("revalidate", (0, 86400), 0),
        opcache_api=entry.boolean("opcache_api", True) if "opcache_api" in entry else None,
        cache=_cache(entry),
        login_cookies=entry.words("login_cookies", _COOKIE, "the name of a cookie", "Write session, or user_*."),
        vary_headers=entry.words("vary_headers", _HEADER, "the name of a header", "Write CF-IPCountry."),
        vary_cookies=entry.words("vary_cookies", _ONE_COOKIE, "the name of one cookie", "Write currency, without *."),
        ignored_cookies=entry.words("ignored_cookies", _IGNORED, "the name of a cookie", "Write consent, or stats_*."),
        ignored_parameters=entry.words("ignored_parameters", _IGNORED, "a parameter's name", "Write ref, or ad_*."),
        fast_uploads=entry.boolean("fast_uploads", True) if "fast_uploads" in entry else None,
        uncached=_urls(entry, "uncached"),
        **_logins(entry, given),
        tasks=tasks(entry.problems, f"{entry.item}, tasks", entry.get("tasks")),
        workers=workers(entry.problems, f"{entry.item}, workers", entry.get("workers")),
    )
    _check_paths(entry, one)
    for key in ("ignored_cookies", "ignored_parameters"):
        if len(" ".join(getattr(one, key))) > _LONGEST_LIST:
            entry.problem(f"{key} has more than {_LONGEST_LIST} characters.", "Join names by a pattern: stats_*.")
    if not one.shared and any(f"${{{settings.PURGE}}}" in str(given.get(key)) for key in ("files", "settings")):
        entry.problem(f"${{{settings.PURGE}}} is a file in a shared folder, and it has none.", "Write shared: [purge].")
    if (one.tasks or one.workers) and len(name) > _LONGEST_NAME:
        entry.problem(f"its name has more than {_LONGEST_NAME} characters, too many for tasks.", "Shorten it.")
    return _configured(entry, one, given)


def _check_paths(entry: Entry, one: Application) -> None:
    if one.changeable and one.public and not any(is_below(path, one.public) for path in one.changeable):
        entry.problem("dashboard_installs needs WordPress at the top of its source.", "Remove public, or that key.")
    for outer, inner in combinations(sorted(filter(None, one.paths)), 2):
        if is_below(inner, outer):
            words = f"{inner} is named twice" if inner == outer else f"{inner} is inside {outer}"
            entry.problem(
                f"{words}.", "In its folders and files, and its kind's, list no path twice or inside another."
            )
    for path in one.shared + one.local + one.writable:
        if is_below(one.public, path):
            entry.problem(f"{path} holds the document root: no release would change it.", "Name folders inside it.")


def _configured(entry: Entry, one: Application, given: Mapping[str, Any]) -> Application:
    """Return it with its settings in its files, and with what its command install is told."""
    title = entry.match("title", _LINE, "one line of text", "Write title: My site.", one.name)
    secrets = entry.words("secrets", settings.NAME, "a name", "Write APP_KEY, and ${APP_KEY} in files or settings.")
    values = settings.read(entry, title, bool(one.database))
    if given.get("settings") and not any(settings.MARKER in text for text in one.files.values()):
        entry.problem("none of its files takes its settings.", f"Write {settings.MARKER} in one of files.")
    files = one.filled({"HA_WEB_SECURITY_RELEASES": str(one.security_releases).lower()}).files
    files = settings.written(entry, files, values, secrets)
    told = {name: value for name, value in values.items() if isinstance(value, str)}
    return replace(
        one,
        files=files,
        secrets=[name for name in secrets if name in one.install or any(f"${{{name}}}" in x for x in files.values())],
        install_env={**told, "HA_WEB_TITLE": title, **_administrator(entry, one.install)},
    )


def _administrator(entry: Entry, install: str) -> dict[str, str]:
    example = "administrator: {name: ed, password: ..., email: ed@example.org}"
    if not isinstance(entry.get("administrator"), dict):
        if "administrator" in entry or "HA_WEB_ADMIN_" in install:
            entry.problem("no administrator with name, password and email.", f"Write {example}.")
        return {}
    if "install" not in entry:
        entry.problem("no command creates its administrator.", "Name a kind that installs itself, or write install.")
    keys = ("name", "password", "email")
    one = Entry(entry.problems, f"{entry.item}, administrator", entry.get("administrator"), keys)
    for key in keys:
        one.require(key, f"Write {example}.")
    password = one.get("password", "-")
    if not isinstance(password, str) or not _LINE.fullmatch(password):
        one.problem("password is not one line of text.", "Write it in quotes, without a line break at its end.")
    return {
        "HA_WEB_ADMIN_NAME": one.match("name", _LOGIN, "a login", "Use ASCII letters, digits and _.-"),
        "HA_WEB_ADMIN_PASSWORD": str(password),
        "HA_WEB_ADMIN_EMAIL": one.match("email", _EMAIL, "a mail address", "Write ed@example.org."),
    }


def _changeable(entry: Entry) -> list[str]:
    patterns = entry.words("changeable", _PATTERN, "a path inside a release", "Write plugins/*.")
    if entry.boolean("dashboard_installs", False) and not patterns:
        entry.problem(
            "its kind cannot install from a dashboard.", "Remove dashboard_installs, or write kind: wordpress."
        )
    return patterns


def _security_releases(entry: Entry, kind: Mapping[str, Any]) -> bool:
    wanted = entry.boolean("security_releases", False)
    if wanted and not kind.get("list_updates"):
        entry.problem("security_releases is for WordPress.", "Remove that key, or write kind: wordpress.")
    elif wanted and not kind.get("security_releases"):
        entry.problem("its kind leaves WordPress to Composer.", "Remove security_releases, and use composer update.")
    return wanted


def _urls(entry: Entry, key: str) -> list[str]:
    listed = entry.words(key, _URL_PATH, "the path of a URL", "Write /data, without wildcards.")
    return [f"/{one.strip('/')}" for one in listed]


def _logins(entry: Entry, given: Mapping[str, Any]) -> dict[str, Any]:
    if "login_rate" in entry and kinds.is_off(entry.get("login_rate")):
        return {}
    paths = _urls(entry, "logins")
    for key in ("login_rate", "login_burst", "login_exempt"):
        if given.get(key) and not entry.get("logins"):
            entry.problem(f"{key} is for logins, and it has none.", "Write their paths: logins: [/login].")
    networks = [entry.problems.network(entry.item, "login_exempt", one) for one in entry.items("login_exempt")]
    return {
        "logins": list(dict.fromkeys(paths)),
        "login_rate": entry.match("login_rate", RATE, "a rate", "Write 20r/m, 1r/s or false.", Application.login_rate),
        "login_burst": entry.integer("login_burst", COUNTS, Application.login_burst),
        "login_exempt": list(dict.fromkeys(str(one) for one in networks if one)),
    }


def _private(entry: Entry) -> list[str]:
    listed = entry.words("private", _PRIVATE, "the path of a URL", "Write /data, or '*.yml': * is the only wildcard.")
    if sum(len(access.expression(one, "")) for one in listed if "*" in one) > _LONGEST_PATTERNS:
        entry.problem("the patterns of private are too long for nginx.", "Write fewer: there is room for about 60.")
    return [one.rstrip("/") if one.startswith("*") else f"/{one.strip('/')}" for one in listed]


def _size(entry: Entry) -> str:
    found = _SIZE.fullmatch(entry.match("upload_size", _SIZE, "a size", "Write 512k, 64m or 1g."))
    return f"{found[1]}{found[2].lower()}" if found else ""


def _acme(entry: Entry) -> bool:
    if not kinds.is_off(entry.get("tls")) and not is_acme(entry.get("tls")):
        remedy = "Write tls: acme. A certificate of your own, and other settings, go into its entry of nginx_sites."
        entry.problem("tls is not acme.", remedy)
    return is_acme(entry.get("tls"))


def _cache(entry: Entry) -> str:
    if kinds.is_off(entry.get("cache")):
        return ""
    if kinds.is_on(entry.get("cache")):
        return "1m"
    return entry.match("cache", _TIME, "true, false or a time", "Write true for a minute, or 30s, 10m, 1h.")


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
    if kinds.is_off(word):
        return ""
    wanted = name.replace(".", "_") if kinds.is_on(word) else word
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
    users.apart(entry, one, other)
    if not one.server_names and not other.server_names:
        entry.problem(f'it answers to all names, and so does "{other.name}".', "Give one of them server_names.")
    for name in sorted({*map(str.lower, one.server_names)} & {*map(str.lower, other.server_names)}):
        entry.problem(f'"{other.name}" has the server name {name}.', "Name it once.")
