# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What follows from applications for other roles. An entry of the same name in their variables overrides it.

Invalid values of those variables are passed on unchanged, for their roles to report.
"""

from __future__ import annotations

import math
import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Any

from ...module_utils._application.model import MARK, SHARED_FILES, Application, is_below
from ...module_utils._users import WEB_USER
from .._apache import access
from .._fields import Problems, named
from .._host_names import in_ascii
from .._mariadb.accounts import derived_password
from .._php import command_line
from .._php.pools import SOCKET
from . import users
from .declaration import VARIABLE
from .settings import DATABASE

Applications = Sequence[Application]
USUAL_UPLOAD_SIZE = "8m"
STORAGE_REMEDY = "Put three hosts into the group replicated_storage, or one of its own into the group storage"
_SESSIONS_SHARE = {"name": "shared"}
_DATABASE = re.compile(r"\$\{DB_(HOST|NAME|USER|PASSWORD)\}")
_LIKE_DATABASE = re.compile(r"\$\{(DB_\w+)\}", re.IGNORECASE)
# Laravel's releases have a link to it in their document root, called storage.
_LARAVEL_UPLOADS = "storage/app/public"


def shares(
    problems: Problems, applications: Applications, value: Any, has_storage: bool, pools: Sequence[Any] = ()
) -> Any:
    """Return ha_web_shares with what the applications need.

    ``pools`` are those of PHP that keep their sessions where the applications say.
    """
    wanted = []
    for one in applications:
        missing = [path for path in one.shared if not named(value, one.share(path))]
        if has_storage:
            wanted += [{"name": one.share(path)} for path in missing]
        elif missing:
            problems.add(
                f'{VARIABLE} "{one.name}"',
                f"its servers share {', '.join(missing)}, and there is no storage host.",
                f"{STORAGE_REMEDY}, or declare the share {one.share(missing[0])} in ha_web_shares.",
            )
    # Where nobody declares shares it is there anyway, and stays.
    sessions = any(one.sessions or value is None for one in applications)
    if has_storage and sessions and not named(value, _SESSIONS_SHARE["name"]):
        others = any(isinstance(pool, dict) and pool.get("user") not in (None, WEB_USER) for pool in pools)
        others |= any(one.uid for one in applications)
        # Other users must get through to their own folders of sessions.
        mode = {"mode": "0751"} if others and any(one.sessions for one in applications) else {}
        wanted.insert(0, {**_SESSIONS_SHARE, **mode})
    return [*(value or []), *wanted] if wanted and isinstance(value or [], list) else value


def sites(value: Any, applications: Applications, size_declared: bool = False) -> Any:
    """``size_declared``: the inventory has an upload size for all sites, which overrides those of kinds."""
    own = [
        {
            "name": one.name,
            "server_names": one.server_names,
            "root": one.document_root,
            "body_size": _upload_size(one, size_declared),
            "tls": {"acme": True} if one.acme else None,
        }
        for one in applications
    ]
    return _merged(value, own, "default")


def upload_size(value: Any, applications: Applications) -> Any:
    """PHP's limit is the largest of all. nginx holds each site to its own."""
    sizes = [size for one in applications if (size := _upload_size(one, value is not None))]
    return max([USUAL_UPLOAD_SIZE if value is None else value, *sizes], key=_bytes) if sizes else value


def request_time(value: Any, applications: Applications) -> Any:
    """WordPress counts on five minutes for an update."""
    return 300 if value is None and any(one.changeable for one in applications) else value


def private(one: Application) -> list[str]:
    """The paths that nobody may request."""
    is_open = any(one.installer == path.rstrip("/") for path in one.published)
    installer = [one.installer] if one.installer and not is_open else []
    return [*one.private, *installer, *([f"/{SHARED_FILES}"] if one.shared_files and not one.public else [])]


def installs(one: Application) -> bool:
    """Whether the cluster can fill its empty database."""
    return bool(one.install_env.get("HA_WEB_ADMIN_NAME", one.install))


def guarded(one: Application, hosts: Any) -> list[str]:
    """The paths that its own rules of access name, or those of its virtual host."""
    rules = named(hosts, one.name).get("access")
    listed = [*one.access, *(rules if isinstance(rules, list) else [])]
    return [rule["path"] for rule in listed if isinstance(rule, dict) and isinstance(rule.get("path"), str)]


def settled(one: Application, hosts: Any, allow_override: Any) -> list[str]:
    """The paths for which its virtual host says who gets in."""
    host = named(hosts, one.name)
    if host.get("allow_override", allow_override) not in (None, "None"):
        return ["/"]
    published = host["published"] if isinstance(host.get("published"), list) else []
    return [*guarded(replace(one, access=[]), hosts), *map(str, published)]


def mount_points(mounts: Sequence[Mapping[str, Any]], applications: Applications) -> dict[str, str]:
    """The mount point of each folder on shared storage, also by its paths through a release."""
    by_name = {one.get("name"): one["path"] for one in mounts}
    found = {one["path"]: one["path"] for one in mounts}
    for one in applications:
        for path in (path for path in one.shared if one.share(path) in by_name):
            found |= dict.fromkeys(_in_release(one, [path]), by_name[one.share(path)])
    return found


def virtual_hosts(value: Any, applications: Applications) -> Any:
    own = [
        {
            "name": one.name,
            "server_names": one.server_names,
            "document_root": one.document_root,
            "front_controller": one.front_controller,
            "raw": _directives(one),
        }
        for one in applications
    ]
    return users.virtual_hosts(_merged(value, own, "site"), applications)


def stored(value: Sequence[str], applications: Applications) -> list[str]:
    """Folders on shared storage, also by their paths through a release."""
    return [*value, *(folder for one in applications for folder in _in_release(one, one.shared))]


def local(value: Sequence[str], applications: Applications) -> list[str]:
    """Folders that applications write to on each server, also by their paths through a release."""
    found = list(value)
    for one in applications:
        found += [*_in_release(one, one.local + one.writable), *(one.links[path] for path in one.local)]
    return found


def written(value: Sequence[str], applications: Applications) -> list[str]:
    """Both kinds."""
    return local(stored(value, applications), applications)


def extensions(value: Any, applications: Applications) -> Any:
    return [*value, *(name for one in applications for name in one.extensions)] if isinstance(value, list) else value


def placed(one: Application, hosts: Any, pools: Any, mounts: Mapping[str, str]) -> Application:
    """Return it with who runs it, and where its shares are; ``mounts`` has these by their names."""
    host = named(hosts, one.name)
    usual = users.usual_pool(one, hosts)
    name = one.user if one.uid else usual
    pool = named(pools, name)
    user = pool.get("user") or WEB_USER
    return replace(
        one,
        server_names=in_ascii(host.get("server_names")) or one.server_names,
        front_controller=host.get("front_controller") or one.front_controller,
        indexes=host.get("directory_index") or ["index.php", "index.html"],
        aliases=[str(folder) for folder in (host.get("aliases") or {}).values()],
        pool=name or "",
        usual_pool=usual or "",
        user=user,
        group=pool.get("group") or user,
        socket=host.get("php_socket") or pool.get("socket") or (SOCKET.format(name=name) if name else ""),
        env={key: str(value) for owner in (pool, host) for key, value in (owner.get("env") or {}).items()},
        php_settings=command_line.of_pool(pool),
        mounts={path: mounts[one.share(path)] for path in one.shared},
    )


def with_database(one: Application, vip: str, secrets: Mapping[str, str]) -> Application:
    """Return it with ${DB_HOST}, ${DB_NAME}, ${DB_USER} and ${DB_PASSWORD} filled into its files."""
    if not one.database:
        return one
    name = one.database
    return one.filled(dict(zip(DATABASE, (vip, name, name, derived_password(secrets, name)))))


def database_doubts(one: Application) -> Iterator[str]:
    """Yield warnings. Shells and .env files have such variables of their own; PHP's single quotes have none."""
    if one.database and not any("${DB_PASSWORD}" in text for text in (*one.files.values(), one.install)):
        yield "none of its files has ${DB_PASSWORD}, so it cannot log in to its database. Write that into one."
    for path, text in one.files.items():
        used = dict.fromkeys(_LIKE_DATABASE.findall(text))
        if one.database:
            known = "${DB_HOST}, ${DB_NAME}, ${DB_USER} and ${DB_PASSWORD}"
            for name in used:
                defined = re.search(rf"\b{name}=(?![\"']?\$\{{{name}\}})", text)
                if not defined and not _DATABASE.fullmatch(f"${{{name}}}"):
                    yield f"${{{name}}} in {path} is not filled in. Known are {known}."
        elif path.endswith(".php") and (quoted := re.search(f"'({_DATABASE.pattern})'", text)):
            yield f"{quoted[1]} in {path} is not filled in. Write database: true, or the value itself."


def _in_release(one: Application, paths: Sequence[str]) -> list[str]:
    """These folders, and the links that lead into them."""
    links = {f"{one.public}/storage": _LARAVEL_UPLOADS} if one.public else {}
    links |= {**one.symlinks, **dict.fromkeys(one.shared_files, SHARED_FILES)}
    leading = [link for link, target in links.items() if any(is_below(target, path) for path in paths)]
    return [f"{one.current}/{path}" for path in (*paths, *leading)]


def _upload_size(one: Application, size_declared: bool) -> str:
    return one.upload_size or ("" if size_declared else one.usual_upload_size)


def _bytes(size: Any) -> float:
    """0 is any size. One that is invalid wins too, to be reported."""
    found = re.fullmatch(r"([1-9][0-9]*)([kmg]?)", str(size).lower())
    return int(found[1]) << 10 * ("", "k", "m", "g").index(found[2]) if found else math.inf


def _directives(one: Application) -> list[str]:
    real = f"%{{file:{one.current}/{MARK}}}"
    held = "|".join(access.expression(path, one.front_controller) for path in one.hold)
    # By then a front controller or a rewrite has changed the path, and each rewrite renames the variable.
    marked = " || ".join(f"-n reqenv('{'REDIRECT_' * rewrites}HA_WEB_HELD')" for rewrites in range(3))
    waiting = [
        f'<LocationMatch "{held}">',
        "    SetEnvIfExpr true HA_WEB_HELD",
        "</LocationMatch>",
        "# To open this file makes a request wait while a release changes the database.",
        f"ProxyFCGISetEnvIf \"({marked}) && %{{REQUEST_URI}} != '/health'"
        f" && -e '{one.gate}' && -z file('{one.gate}')\" HA_WEB_GATE open",
    ]
    return [
        "AllowEncodedSlashes NoDecode",
        "# nginx shows the maintenance page, unless a request has come by way of another site.",
        f"<If \"%{{REQUEST_URI}} != '/health' && -e '{one.maintenance_page}'\">",
        "    Redirect 503",
        "</If>",
        *(waiting if one.hold else []),
        "# To open this file makes a request wait while the application gets this user.",
        f"SetEnvIfExpr \"%{{REQUEST_URI}} != '/health' && -e '{one.user_gate}'"
        f" && -z file('{one.user_gate}')\" HA_WEB_GATE",
        "# PHP is given the release itself: it would remember where the link has led, and mix two of them.",
        *(
            f'ProxyFCGISetEnvIf "reqenv(\'{name}\') =~ m#^(.*?){re.escape(one.current)}(.*)#" {name} "$1{real}$2"'
            for name in ("SCRIPT_FILENAME", "DOCUMENT_ROOT")
        ),
    ]


def _merged(value: Any, own: Sequence[Mapping[str, Any]], usual: str) -> Any:
    """Who answers to all names comes first, and takes the place of the role's ``usual`` entry."""
    if not isinstance(value, list):
        return value
    found = list(value)
    for one in own:
        given = named(found, one["name"])
        entry = {**{key: setting for key, setting in one.items() if setting}, **given}
        if isinstance(given.get("raw"), list):
            entry["raw"] = [*one.get("raw", ()), *given["raw"]]
        if one.get("tls") and isinstance(given.get("tls"), dict):
            entry["tls"] = {**one["tls"], **given["tls"]}
        if not entry.get("server_names"):
            found = [entry, *(other for other in found if other not in (given, {"name": usual}))]
        elif given:
            found[found.index(given)] = entry
        else:
            found.append(entry)
    return found
