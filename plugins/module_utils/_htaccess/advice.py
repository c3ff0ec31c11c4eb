# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Which findings of the search leave something open, and the settings that close it."""

from __future__ import annotations

import json
import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import Any, NamedTuple

from .._application.model import is_below
from .._users import WEB_USER
from .denials import ALL, FORBIDS, OF_DRUPAL, REWRITES, SCRIPTS
from .dumps import DUMPS
from .search import LINK, UNFINISHED, UNFOLLOWED, Folder, Found, search
from .top import REMEDY

# What access and no_php take, and YAML without quotes.
_PLAIN = re.compile(r"(/[A-Za-z0-9_.=@+~-]+)+")
_MOST = 50


class Advice(NamedTuple):
    """What is open, and what to do."""

    site: str
    text: str
    remedy: str

    def __str__(self) -> str:
        return f'Virtual host "{self.site}": {self.text} {self.remedy}'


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
        # During an upgrade the timer can find the settings of the former version.
        settled = tuple(self._host.get("settled", ()))
        release = (tuple(self._host["access_only"]), settled) if self._is_followed("") else None
        return [
            Folder(self.name, url, path, (*closed, *others), url, release=release)
            for url, path in self._folders.items()
            for others in [[one for one in self._folders if not is_below(url, one)]]
        ]

    def advice(self, findings: Iterable[Found]) -> Iterator[Advice]:
        own = sorted(one for one in findings if one.host == self.name)
        remedies: dict[str, list[str]] = {}
        for one in own:
            remedy, url = self._remedy(one), one.url + one.below
            if remedy and not _within(url, remedies.get("access", []) if remedy != UNFINISHED else []):
                remedies.setdefault(remedy, []).append(url)
        for remedy, urls in remedies.items():
            yield Advice(self.name, *self._words(remedy, list(dict.fromkeys(urls))))

    def _is_followed(self, url: str) -> bool:
        """Whether Apache takes from an .htaccess there who gets in, and refuses what its other rules guard."""
        in_release = self._host["in_release"] and not self._overrides and not _within(url, self._host["aliases"])
        return in_release or _within(url, self._host["access_only"])

    def _reaches_apache(self, url: str) -> bool:
        """Whether Apache serves the static files there too."""
        if _within(url, [*self._host["aliases"], *self._guarded]) or _within(self._folders[""] + url, self._writable):
            return True
        if self._nginx_files is None:
            return self._overrides or _within(url, self._access)
        return _within(url, self._nginx_files)

    def _remedy(self, found: Found) -> str:
        """The name of the setting that is missing; empty where nothing is open."""
        url, kind, target = found.url, found.kind, found.url + found.below
        if kind in (UNFINISHED, UNFOLLOWED):
            return kind
        if kind == LINK:
            return "no_php" if self._runs_uploads(url) else ""
        if self._is_settled(target) or (kind == SCRIPTS and not self._runs_scripts(url)):
            return ""
        has_patterns = not url and any(path.endswith("*.php") for path in self._access)
        if has_patterns if kind == OF_DRUPAL else self._is_followed(url):
            return ""
        if kind in (FORBIDS, OF_DRUPAL, REWRITES):
            return self._remedy_of_rules(found)
        return self._remedy_of_denial(url, kind)

    def _is_settled(self, url: str) -> bool:
        """The inventory says who gets in, or nobody does."""
        closed = _within(url, self._access) and self._reaches_apache(url)
        return closed or _within(url, self._host["published"]) or bool(re.search(DUMPS, f"{url}/", re.IGNORECASE))

    def _remedy_of_rules(self, found: Found) -> str:
        if not self._overrides_at(found.url):
            return "access" if _within(found.url, self._host["aliases"]) else "allow_override"
        return "" if self._is_served(found.url + found.below, found.url) else "nginx_apache_files"

    def _remedy_of_denial(self, url: str, kind: str) -> str:
        served = kind == SCRIPTS or self._is_served(url, url)
        if _within(url, self._access) or self._overrides_at(url):
            return "" if served else "nginx_apache_files"
        whole = kind == ALL and _PLAIN.fullmatch(url)
        return "access" if whole or _within(url, self._host["aliases"]) else "allow_override"

    def _is_served(self, url: str, folder: str) -> bool:
        """Whether Apache serves the files there, given an .htaccess in this folder."""
        return self._is_in_release(folder) or self._reaches_apache(url)

    def _is_in_release(self, url: str) -> bool:
        return bool(self._host["in_release"] and url) and not _within(url, self._host["aliases"])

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

    def _words(self, remedy: str, urls: list[str]) -> tuple[str, str]:
        paths = ", ".join(_shown(url) for url in urls[:_MOST]) + (" and more" if len(urls) > _MOST else "")
        urls = urls[:_MOST]
        if remedy == UNFINISHED:
            return (
                f"the search for .htaccess files was cut short below {paths}: there are too many folders, or their "
                "storage does not answer.",
                "Files that deny access there may have no effect.",
            )
        if remedy == "no_php":
            listed = ", ".join([*(one or "/" for one in self._host["no_php"]), *map(_nameable, urls)])
            return (
                f"scripts that PHP writes can be run through the link {paths}.",
                f"To prevent it, {self._setting(f'no_php: [{listed}]')}.",
            )
        if remedy == UNFOLLOWED:
            return f"rules of the .htaccess at its top have no effect. Open: {paths}.", REMEDY
        nginx = self._for_nginx(urls)
        if remedy == "nginx_apache_files":
            return f"nginx serves files that an .htaccess protects. Open: {paths}.", f"To close it, {nginx}."
        line = self._closing(urls) if remedy == "access" else "allow_override: All"
        return (
            f"an .htaccess that denies access has no effect. Open: {paths}.",
            f"To close it, {self._setting(line)}{f', and {nginx}' if nginx else ''}.",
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


def survey(settings: Mapping[str, Any], seconds: float) -> tuple[list[Site], list[Found]]:
    """Search by the options of the module htaccess_info."""
    writable = settings["writable"]
    sites = [Site(host, writable, settings.get("nginx_files")) for host in settings["virtual_hosts"]]
    return sites, search([one for site in sites for one in site.folders()], writable, WEB_USER, seconds)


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
