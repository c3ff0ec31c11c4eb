# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Kinds: files with the keys that an application of that kind need not write."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from functools import cache
from pathlib import Path
from typing import Any

import yaml

from .._fields import Entry, quote

KINDS = Path(__file__).parents[3] / "roles/application/kinds"
# Each has further keys, for an application that sets the key named.
SECTIONS = {"with_administrator": "administrator", "with_cache": "cache", "with_dashboard_installs": "dashboard_installs"}
OWN_KEYS = ("uploads", "installer", "setting_format", "not_undone", "changeable")
_FOLDERS = ("shared", "local", "writable", "shared_files")
# An application adds to these. Any other key replaces the kind's.
_ADDED = (
    *(*_FOLDERS, "private", "published", "htaccess", "secrets", "extensions"),
    *("login_cookies", "vary_headers", "vary_cookies", "uncached", "ignored_cookies", "ignored_parameters"),
)
_MERGED = ("files", "links", "settings")
# Its entry changes the keys of the kind's with the same name.
_NAMED = ("tasks", "workers")
_LISTS = (*_ADDED, "server_names", "hold", "warm")
_LARGEST = 1 << 20


def is_off(value: Any) -> bool:
    return str(value).strip().lower() in ("", "false", "no", "off", "0", "none")


def is_on(value: Any) -> bool:
    return str(value).strip().lower() in ("true", "yes", "on", "1")


def names() -> list[str]:
    return ["php", *sorted(one.stem for one in KINDS.glob("*.yml"))]


def read(entry: Entry, keys: Collection[str]) -> dict[str, Any]:
    """Return what the kind of an application says of it."""
    written = str(entry.get("kind", "php")).strip()
    if written.lower() == "php":
        return {}
    if written.lower() in names():
        path = KINDS / f"{written.lower()}.yml"
    elif "/" in written or written.lower().endswith((".yml", ".yaml", ".json")):
        path = Path(written).expanduser().absolute()
    else:
        entry.problem(f"unknown kind {quote(written)}.", f"Use one of: {', '.join(names())}; or the path of your own.")
        return {}
    try:
        loaded = _load(path, path.stat().st_mtime_ns)
    except (OSError, ValueError) as error:
        cause = getattr(error, "strerror", None) or error
        entry.problem(f"the kind {path} cannot be read: {cause}.", f"Correct that. Examples are in {KINDS}.")
        return {}
    known = [*(key for key in keys if key not in ("name", "kind", "user", "uid")), *OWN_KEYS]
    kind = Entry(entry.problems, f"{entry.item}, kind {written}", loaded, [*known, *SECTIONS])
    values = merged({}, kind.values)
    for name, key in SECTIONS.items():
        section = Entry(entry.problems, f"{kind.item}, {name}", kind.mapping(name), known)
        if not is_off(entry.get(key, kind.get(key))):
            values = merged(values, section.values)
    return values


def merged(kind: Mapping[str, Any], given: Mapping[str, Any]) -> dict[str, Any]:
    """Values of the wrong type are passed on, to be reported."""
    own = {key: [one] if key in _LISTS and isinstance(one, str) else one for key, one in given.items()}
    placed = (*_FOLDERS, "files", "links")
    paths = [_folder(path) for key in placed if isinstance(own.get(key), (list, dict)) for path in own[key]]
    values = {key: _without(one, paths) if key in placed else one for key, one in kind.items()}
    for key, one in own.items():
        usual = values.get(key)
        if key in _ADDED and isinstance(one, list) and isinstance(usual, list):
            values[key] = [*(item for item in usual if item not in one), *one]
        elif key == "rewrites" and isinstance(one, list) and isinstance(usual, list):
            # The first that fits is applied.
            values[key] = [*one, *usual]
        elif key in _MERGED and isinstance(one, dict) and isinstance(usual, dict):
            values[key] = {**usual, **one}
        elif key in _NAMED and isinstance(one, list) and isinstance(usual, list):
            values[key] = _by_name(usual, one)
        elif one is not None:
            values[key] = one
    return values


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
