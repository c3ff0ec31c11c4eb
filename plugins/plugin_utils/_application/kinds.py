# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Kinds: files with the keys that an application of that kind need not write."""

from __future__ import annotations

import os
from collections.abc import Collection, Mapping
from functools import cache
from pathlib import Path, PurePosixPath
from typing import Any

import yaml

from ...module_utils._application.model import is_below
from .._fields import Entry, quote

KINDS = Path(__file__).parents[3] / "roles/application/kinds"
# Each has further keys, for an application that sets the key named.
SECTIONS = {f"with_{key}": key for key in ("administrator", "cache", "dashboard_installs")}
BASE_KEYS = ("based_on", "moved")
OWN_KEYS = (
    *("uploads", "beside_uploads", "installer", "setting_format", "not_undone", "after_renewal", "changeable"),
    "list_updates",
)
_FOLDERS = ("shared", "local", "writable", "shared_files")
_PLACED = (*_FOLDERS, "files", "links")
_PATHS = (
    *(*_FOLDERS, "public", "changeable", "private", "published", "htaccess", "hold", "uncached", "installer"),
    "logins",
)
# In the folder of uploads. No URL leads into a hidden folder.
_BESIDE = ".folders"
# An application adds to these. Any other key replaces the kind's.
_ADDED = (
    *(
        *_FOLDERS,
        "private",
        "published",
        "htaccess",
        "secrets",
        "extensions",
        "beside_uploads",
        "logins",
        "login_exempt",
    ),
    *("login_cookies", "vary_headers", "vary_cookies", "uncached", "ignored_cookies", "ignored_parameters"),
)
_MERGED = ("files", "links", "settings")
# Its entry changes the keys of the kind's with the same name.
_NAMED = ("tasks", "workers")
_LISTS = (*_ADDED, "server_names", "hold", "warm")
_LARGEST = 1 << 20
_Keys = dict[str, Any]


def is_off(value: Any) -> bool:
    return str(value).strip().lower() in ("", "false", "no", "off", "0", "none")


def is_on(value: Any) -> bool:
    return str(value).strip().lower() in ("true", "yes", "on", "1")


def names() -> list[str]:
    return ["php", *sorted(one.stem for one in KINDS.glob("*.yml"))]


def read(entry: Entry, keys: Collection[str]) -> dict[str, Any]:
    """Return what the kind of an application says of it."""
    known = [*(key for key in keys if key not in ("name", "kind", "user", "uid")), *OWN_KEYS]
    values, sections = _kind(entry, str(entry.get("kind", "php")).strip(), known, [])
    wanted = [name for name, key in SECTIONS.items() if not is_off(entry.get(key, values.get(key)))]
    for name in wanted:
        values = merged(values, sections.get(name, {}))
    return {**values, **_beside_uploads(entry, values)}


def _kind(entry: Entry, written: str, known: list[str], heirs: list[Path]) -> tuple[_Keys, dict[str, _Keys]]:
    """Return its keys and its sections, with those of the kind that it is based on. ``heirs`` are based on it."""
    path = _path(entry, written, heirs[-1].parent if heirs else Path())
    if not path:
        return {}, {}
    try:
        if path in heirs:
            raise ValueError("by based_on it is based on itself")
        loaded = _load(path, path.stat().st_mtime_ns)
    except (OSError, ValueError) as error:
        cause = getattr(error, "strerror", None) or error
        entry.problem(f"the kind {path} cannot be read: {cause}.", f"Correct that. Examples are in {KINDS}.")
        return {}, {}
    kind = Entry(entry.problems, f"{entry.item}, kind {written}", loaded, [*known, *BASE_KEYS, *SECTIONS])
    base, inherited = _kind(kind, str(kind.get("based_on", "php")).strip(), known, [*heirs, path])
    places = {str(old).rstrip("/"): str(new).rstrip("/") for old, new in kind.mapping("moved").items()}
    sections = {}
    for name in (name for name in SECTIONS if loaded.get(name, {}) is not None):
        own = Entry(entry.problems, f"{kind.item}, {name}", kind.mapping(name), known)
        sections[name] = merged(_moved(inherited.get(name, {}), places), own.values)
    return merged(_moved(base, places), {key: one for key, one in kind.values.items() if key in known}), sections


def _path(entry: Entry, written: str, folder: Path) -> Path | None:
    if written.lower() == "php":
        return None
    if written.lower() in names():
        return KINDS / f"{written.lower()}.yml"
    if "/" in written or written.lower().endswith((".yml", ".yaml", ".json")):
        return Path(os.path.abspath(folder / os.path.expanduser(written)))
    entry.problem(f"unknown kind {quote(written)}.", f"Use one of: {', '.join(names())}; or the path of your own.")
    return None


def _moved(kind: _Keys, places: Mapping[str, str]) -> _Keys:
    """Return it with other beginnings of its paths. Those of URLs have a first slash."""

    def at(path: Any) -> Any:
        if isinstance(path, list):
            return [at(one) for one in path]
        old = max((one for one in places if is_below(str(path), one)), key=len, default="")
        return places[old] + str(path).removeprefix(old) if old else path

    found = {key: at(one) if key in _PATHS else one for key, one in kind.items()}
    for key in (key for key in ("files", "links") if isinstance(kind.get(key), dict)):
        found[key] = {at(path): at(one) if key == "links" else one for path, one in kind[key].items()}
    return found


def _beside_uploads(entry: Entry, kind: _Keys) -> _Keys:
    """Return its links, with those into the share of the uploads. They give way to all that the application names."""
    wanted = Entry(entry.problems, f"{entry.item}, kind", kind, kind).items("beside_uploads")
    if not wanted or "uploads" not in kind or not isinstance(kind.get("links", {}), dict):
        return {}
    given = merged(kind, entry.values)
    uploads = os.path.normpath(f"{given.get('public') or '.'}/{kind['uploads']}")
    if entry.get("shared") is not None and _folder(uploads) not in _paths({"shared": given["shared"]}):
        return {}
    links = {os.path.join(os.path.dirname(uploads), str(name)): f"{uploads}/{_BESIDE}/{name}" for name in wanted}
    # A path that the application names itself, or a folder above it, takes the link's place in the merge.
    above = {str(folder) for path in _paths(given) for folder in PurePosixPath(path).parents}
    links = {link: target for link, target in links.items() if link not in above}
    return {"links": {**links, **kind.get("links", {})}}


def merged(kind: Mapping[str, Any], given: Mapping[str, Any]) -> dict[str, Any]:
    """Values of the wrong type are passed on, to be reported."""
    own = {key: [one] if key in _LISTS and isinstance(one, str) else one for key, one in given.items()}
    values = {key: _without(one, _paths(own)) if key in _PLACED else one for key, one in kind.items()}
    for key, one in own.items():
        usual = values.get(key)
        if key in _ADDED and isinstance(one, list) and isinstance(usual, list):
            values[key] = [*(item for item in usual if item not in one), *one]
        elif key == "rewrites" and isinstance(one, list) and isinstance(usual, list):
            # The first that fits is applied.
            values[key] = [*one, *usual]
        elif key in _MERGED and isinstance(one, dict) and isinstance(usual, dict):
            # null takes one of the kind's away.
            gone = [name for name in one if one[name] is None and name in kind[key]]
            values[key] = {name: value for name, value in {**usual, **one}.items() if name not in gone}
        elif key in _NAMED and isinstance(one, list) and isinstance(usual, list):
            values[key] = _by_name(usual, one)
        elif one is not None:
            values[key] = one
    return values


def _paths(keys: Mapping[str, Any]) -> list[str]:
    return [_folder(path) for key in _PLACED if isinstance(keys.get(key), (list, dict)) for path in keys[key]]


def _by_name(usual: list[Any], own: list[Any]) -> list[Any]:
    def same(entries: list[Any], entry: Any) -> dict[str, Any]:
        name = entry.get("name") if isinstance(entry, dict) else None
        return next((one for one in entries if name and isinstance(one, dict) and one.get("name") == name), {})

    changed = [{**same(usual, one), **one} if isinstance(one, dict) else one for one in own]
    return [*changed, *(one for one in usual if not same(own, one))]


def _without(usual: Any, paths: Collection[str]) -> Any:
    """A path of the kind gives way where the application names it, or a folder above it."""
    if not isinstance(usual, (list, dict)):
        return usual
    kept = [path for path in usual if not _folder(path).startswith(tuple(paths))]
    return {path: usual[path] for path in kept} if isinstance(usual, dict) else kept


def _folder(path: Any) -> str:
    return f"{str(path).removeprefix('./').rstrip('/')}/"


@cache
def _load(path: Path, _changed: int) -> dict[str, Any]:
    if not path.is_file() or path.stat().st_size > _LARGEST:
        raise ValueError("it is not a file of at most 1 MiB")
    try:
        loaded = yaml.load(path.read_bytes(), Loader=getattr(yaml, "CSafeLoader", yaml.SafeLoader))
    except yaml.MarkedYAMLError as error:
        raise ValueError(f"line {getattr(error.problem_mark, 'line', 0) + 1} is not YAML, {error.problem}") from None
    except yaml.YAMLError:
        raise ValueError("it is not text in UTF-8") from None
    if not isinstance(loaded, dict):
        raise ValueError("it is not a mapping of keys")
    for section in (loaded, *map(loaded.get, SECTIONS)):
        if isinstance(section, dict) and isinstance(section.get("files"), dict):
            section["files"] = {name: _content(path, one) for name, one in section["files"].items()}
    return loaded


def _content(kind: Path, given: Any) -> Any:
    """A kind may name a file beside it in the place of its text: {from: PATH}."""
    if not isinstance(given, dict) or list(given) != ["from"]:
        return given
    try:
        return (kind.parent / str(given["from"])).read_text(encoding="utf-8")
    except (OSError, UnicodeError) as error:
        raise ValueError(f"{given['from']}: {getattr(error, 'strerror', 'it is not text in UTF-8')}") from None
