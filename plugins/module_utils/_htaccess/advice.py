# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Which findings of the search leave something open, and the settings that close it."""

from __future__ import annotations

import json
import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import Any

from .._application.model import is_below
from .denials import ALL, FORBIDS, REWRITES, SCRIPTS
from .search import LINK, UNFINISHED, Folder, Found

# What access and no_php take, and YAML without quotes.
_PLAIN = re.compile(r"(/[A-Za-z0-9_.=@+~-]+)+")
_MOST = 50


class Site:
    """A virtual host. ``nginx_files`` are the paths that nginx leaves to Apache; None where the roles choose them."""

    def __init__(self, host: Mapping[str, Any], writable: Sequence[str], nginx_files: Sequence[str] | None) -> None:
        self.name = host["name"]
        self._host = host
        self._folders = {"": host["document_root"], **host["aliases"]}
        self._overrides = host["allow_override"] != "None"
        self._access = [rule["path"].rstrip("/") for rule in host["access"]]
        self._writable = writable
        # nginx always leaves these to Apache.
        self._guarded = [rule["path"].rstrip("/") for rule in host["access"] if "adds" in rule]
        self._guarded += host["htaccess"]
        self._nginx_files = None if nginx_files is None else [path.rstrip("/") for path in nginx_files]

    def folders(self) -> list[Folder]:
        """Return the document root and the aliases."""
        closed = [url for url in self._access if self._reaches_apache(url)]
        return [
            Folder(self.name, url, path, (*closed, *(one for one in self._folders if not is_below(url, one))), url)
            for url, path in self._folders.items()
        ]

    def warnings(self, findings: Iterable[Found]) -> Iterator[str]:
        remedies: dict[str, list[str]] = {}
        for one in sorted(findings):
            remedy = self._remedy(one.url, one.kind) if one.host == self.name else ""
            if remedy and not _within(one.url, remedies.get("access", []) if remedy != UNFINISHED else []):
                remedies.setdefault(remedy, []).append(one.url)
        for remedy, urls in remedies.items():
            yield f'Virtual host "{self.name}": {self._words(remedy, list(dict.fromkeys(urls)))}'

    def _reaches_apache(self, url: str) -> bool:
        """Whether Apache serves the static files there too."""
        if _within(url, [*self._host["aliases"], *self._guarded]) or _within(self._folders[""] + url, self._writable):
            return True
        if self._nginx_files is None:
            return self._overrides or _within(url, self._access)
        return _within(url, self._nginx_files)

    def _remedy(self, url: str, kind: str) -> str:
        """The name of the setting that is missing; empty where nothing is open."""
        if kind == UNFINISHED:
            return kind
        if kind == LINK:
            return "no_php" if self._runs_uploads(url) else ""
        if kind in (FORBIDS, REWRITES) and _within(url, self._host["access_only"]):
            return self._remedy_of_rules(url, kind)
        if kind == REWRITES or (kind == SCRIPTS and not self._runs_scripts(url)):
            return ""
        return self._remedy_of_denial(url, kind)

    def _remedy_of_rules(self, url: str, kind: str) -> str:
        """Where an .htaccess can only say who gets in."""
        if kind == REWRITES and not self._overrides_at(url):
            return ""
        is_code = _within(url, self._host["htaccess"]) and self._runs_scripts(url)
        return "allow_override" if is_code else "rules"

    def _remedy_of_denial(self, url: str, kind: str) -> str:
        served = kind == SCRIPTS or self._reaches_apache(url)
        if _within(url, self._access) or self._overrides_at(url):
            return "" if served else "nginx_apache_files"
        if _within(url, self._host["access_only"]) and served:
            return ""
        whole = kind == ALL and _PLAIN.fullmatch(url)
        return "access" if whole or _within(url, self._host["aliases"]) else "allow_override"

    def _overrides_at(self, url: str) -> bool:
        return self._overrides and not _within(url, self._host["aliases"])

    def _runs_scripts(self, url: str) -> bool:
        return bool(self._host["php_socket"]) and not _within(url, self._host["no_php"])

    def _runs_uploads(self, link: str) -> bool:
        """Against the user's wish: who empties no_php, or names a folder below the link, has decided."""
        no_php = self._host["no_php"]
        if not self._runs_scripts(link) or not no_php or any(is_below(one, link) for one in no_php):
            return False
        # An .htaccess with all its rights can undo the rule of the owner.
        return not self._host["root_scripts_only"] or self._overrides_at(link)

    def _words(self, remedy: str, urls: list[str]) -> str:
        paths = ", ".join(_shown(url) for url in urls[:_MOST]) + (" and more" if len(urls) > _MOST else "")
        urls = urls[:_MOST]
        if remedy == UNFINISHED:
            return (
                f"the search for .htaccess files was cut short below {paths}: there are too many folders, or their "
                "storage does not answer. Files that deny access there may have no effect."
            )
        if remedy == "no_php":
            listed = ", ".join([*(one or "/" for one in self._host["no_php"]), *map(_nameable, urls)])
            return (
                f"scripts that PHP writes can be run through the link {paths}. "
                f"To prevent it, {self._setting(f'no_php: [{listed}]')}."
            )
        if remedy == "rules":
            trust = "no_php: []" if self._overrides else "allow_override: All, no_php: []"
            return (
                f"the rewrite rules and conditions of the .htaccess in {paths} have no effect, because PHP can write "
                f"there. If they protect files, {self._setting(self._closing(urls))}, which closes the whole folder. "
                f"Or write {{{trust}}} there, which applies them and lets uploaded scripts run."
            )
        nginx = self._for_nginx(urls)
        if remedy == "nginx_apache_files":
            return f"nginx serves files that an .htaccess protects. Open: {paths}. To close it, {nginx}."
        line = self._closing(urls) if remedy == "access" else "allow_override: All"
        return (
            f"an .htaccess that denies access has no effect. Open: {paths}. "
            f"To close it, {self._setting(line)}{f', and {nginx}' if nginx else ''}."
        )

    def _setting(self, line: str) -> str:
        return f"write in apache_virtual_hosts: {{name: {self.name}, {line}}}"

    def _closing(self, urls: Sequence[str]) -> str:
        """With the rules that it has, so that the line can replace them."""
        rules = [
            f"{{path: {rule['path']}{', users: ...' * ('users' in rule)}"
            + (f", allow: {json.dumps(rule['allow'])}}}" if rule["allow"] else "}")
            for rule in self._host["access"]
            if "adds" not in rule
        ]
        rules += [f"{{path: {url}}}" for url in dict.fromkeys(map(_nameable, urls))]
        return f"access: [{', '.join(rules)}]"

    def _for_nginx(self, urls: Sequence[str]) -> str:
        """Its default follows access and allow_override by itself."""
        missing = [_nameable(url) for url in urls if not self._reaches_apache(url)]
        if self._nginx_files is None or not missing:
            return ""
        return f"write nginx_apache_files: [{', '.join([*(one or '/' for one in self._nginx_files), *missing])}]"


def _within(path: str, folders: Iterable[str]) -> bool:
    return any(is_below(path, folder) for folder in folders)


def _nameable(url: str) -> str:
    """The folder itself, or the nearest above it whose name a setting can hold."""
    while url and not _PLAIN.fullmatch(url):
        url = url.rpartition("/")[0]
    return url or "/"


def _shown(url: str) -> str:
    """PHP may have chosen the name."""
    return url if _PLAIN.fullmatch(url) else json.dumps(url) if url else "/"
