# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""An application, and where a web server has it."""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from fnmatch import fnmatchcase
from typing import Any
from urllib.parse import quote, unquote, urlsplit

HOMES = "/srv/applications"
GATES = "/run/ha-web-gates"
# In each release, with its real path. Apache reads it for each request to PHP.
MARK = ".ha-web-release"
# A link in each release. nginx keys cached pages by where it leads.
PAGES = ".ha-web-pages"
# In a release whose top .htaccess concerns files that nginx would serve itself.
GUARDED = ".ha-web-guarded"
# In a release that differs from its source: what was changed in the dashboard.
CHANGES = ".ha-web-changes"
# What version control and desktops leave among the files. No release has it from outside.
LITTER = re.compile(
    r"\.(git|hg|svn|DS_Store|_.*)|__MACOSX|Thumbs\.db|desktop\.ini|"
    + "|".join(map(re.escape, (MARK, PAGES, GUARDED, CHANGES)))
)
# In the first shared folder. Who touches it purges the page cache of all servers.
PURGE = ".ha-web-purge"
# A request with this cookie is not answered from the page cache.
UNCACHED_COOKIE = "ha_web_uncached"
# The shared folder that holds an application's shared_files.
SHARED_FILES = "shared-files"
PLACEHOLDER = re.compile(r"\$\{(\w+)\}")
# Of all commands.
SHELL_ENVIRONMENT = {"PATH": "/usr/local/bin:/usr/bin:/bin", "LANG": "C.UTF-8"}
_SECRET_NAME = re.compile(r"pass|secret|token|key|salt", re.IGNORECASE)
# Anything shorter is part of ordinary words.
_SHORTEST_SECRET = 6


class ReleaseError(Exception):
    """What cannot be done, with its remedy."""


@dataclass(frozen=True)
class Application:
    """Paths without a slash at their beginning are inside a release."""

    name: str
    home: str
    gate: str
    source: str = ""
    ref: str = ""
    build: str = ""
    build_env: dict[str, str] = field(default_factory=dict, repr=False)
    server_names: list[str] = field(default_factory=list)
    public: str = ""
    front_controller: str = ""
    shared: list[str] = field(default_factory=list)
    local: list[str] = field(default_factory=list)
    files: dict[str, str] = field(default_factory=dict, repr=False)
    writable: list[str] = field(default_factory=list)
    shared_files: list[str] = field(default_factory=list)
    # The key links: by path, another path of the release.
    symlinks: dict[str, str] = field(default_factory=dict)
    # The names of those that it uses.
    secrets: list[str] = field(default_factory=list)
    install: str = ""
    install_env: dict[str, str] = field(default_factory=dict, repr=False)
    installer: str = ""
    each: str = ""
    not_undone: str = ""
    once: str = ""
    once_back: str = ""
    once_timeout: int = 600
    # When its data has been replaced, it empties its own caches.
    flush: str = ""
    # When its secrets are renewed: a command, and a sentence.
    log_out: str = ""
    after_renewal: str = ""
    hold: list[str] = field(default_factory=list)
    warm: list[str] = field(default_factory=list)
    keep: int = 3
    # Patterns of the paths that its PHP may replace by a release; none without dashboard_installs.
    changeable: list[str] = field(default_factory=list)
    # Of a WordPress: whether its minor releases go live by themselves, and the command that lists other updates.
    security_releases: bool = False
    list_updates: str = ""
    sessions: bool = False
    # The name of its database, and of its user there.
    database: str = ""
    extensions: list[str] = field(default_factory=list)
    # Its own, and that of its kind, which the cluster's overrides.
    upload_size: str = ""
    usual_upload_size: str = ""
    # Seconds for which PHP trusts a compiled script; 0 leaves that to the server.
    revalidate: int = 0
    url: str = ""
    # Whether its site has certificates by ACME.
    acme: bool = False
    # Whether its scripts may call OPcache's functions; None leaves it to the users of the pools.
    opcache_api: bool | None = None
    # With * a pattern; one that begins with it is for files that exist.
    private: list[str] = field(default_factory=list)
    # Each has from, to, and the status of a redirect or 0.
    rewrites: list[dict[str, Any]] = field(default_factory=list)
    published: list[str] = field(default_factory=list)
    htaccess: list[str] = field(default_factory=list)
    access: list[dict[str, Any]] = field(default_factory=list, repr=False)
    # How long a page is cached; empty for no cache.
    cache: str = ""
    login_cookies: list[str] = field(default_factory=list)
    vary_headers: list[str] = field(default_factory=list)
    vary_cookies: list[str] = field(default_factory=list)
    uncached: list[str] = field(default_factory=list)
    ignored_cookies: list[str] = field(default_factory=list)
    ignored_parameters: list[str] = field(default_factory=list)
    # The paths whose POSTs are limited; none where that is turned off.
    logins: list[str] = field(default_factory=list)
    login_rate: str = "20r/m"
    login_burst: int = 60
    login_exempt: list[str] = field(default_factory=list)
    # None leaves it to the settings of its virtual host.
    fast_uploads: bool | None = None
    tasks: list[dict[str, Any]] = field(default_factory=list, repr=False)
    workers: list[dict[str, Any]] = field(default_factory=list, repr=False)
    # The number of a user of its own; 0 where it has that of a pool.
    uid: int = 0
    # Of its virtual host and its pool of PHP, and of the topology.
    pool: str = ""
    # The one that it has without a user of its own.
    usual_pool: str = ""
    # The paths for which its virtual host says who gets in: / where that applies .htaccess files in full.
    settled: list[str] = field(default_factory=list)
    aliases: list[str] = field(default_factory=list)
    user: str = ""
    group: str = ""
    socket: str = ""
    env: dict[str, str] = field(default_factory=dict, repr=False)
    # Those of its pool that hold for commands too, as php.ini has them.
    php_settings: dict[str, str] = field(default_factory=dict, repr=False)
    indexes: list[str] = field(default_factory=list)
    mounts: dict[str, str] = field(default_factory=dict)

    @property
    def current(self) -> str:
        return f"{self.home}/current"

    @property
    def document_root(self) -> str:
        return f"{self.current}/{self.public}".rstrip("/")

    @property
    def user_gate(self) -> str:
        return f"{self.gate}.{self.uid}"

    @property
    def local_root(self) -> str:
        return f"{self.home}/local"

    @property
    def links(self) -> dict[str, str]:
        """Where the folders are that outlive a release."""
        return {**{path: f"{self.local_root}/{path}" for path in self.local}, **self.mounts}

    @property
    def maintenance_page(self) -> str:
        return f"{self.home}/maintenance.html"

    @property
    def purge_file(self) -> str:
        mount = self.mounts.get(self.shared[0]) if self.shared else None
        return f"{mount}/{PURGE}" if mount else ""

    @property
    def paths(self) -> list[str]:
        """All that the inventory puts into a release."""
        return [*self.shared, *self.local, *self.writable, *self.shared_files, *self.symlinks, *self.files]

    def links_in(self, release: str) -> dict[str, str]:
        """Where all links of a release lead."""
        inner = {**self.symlinks, **{path: f"{SHARED_FILES}/{path}" for path in self.shared_files}}
        return {
            **self.links,
            **{path: f"{self.writable_root(release)}/{path}" for path in self.writable},
            **{path: f"{self.folder(release)}/{target}" for path, target in inner.items()},
        }

    def filled(self, values: Mapping[str, str]) -> Application:
        """Return it with ${NAME} replaced by these values, which need no quoting in any language."""

        def fill(texts: Mapping[str, str]) -> dict[str, str]:
            return {key: PLACEHOLDER.sub(lambda x: values.get(x[1], x[0]), text) for key, text in texts.items()}

        return replace(self, files=fill(self.files), install_env={**values, **fill(self.install_env)})

    def environment(self, release: str) -> dict[str, str]:
        """Return what its scripts are told, be it for a page or a command."""
        url = urlsplit(self.url or "//localhost")
        own = not self.server_names or any(fnmatchcase(url.hostname or "", one.lower()) for one in self.server_names)
        host = url.netloc if own else self.server_names[0].replace("*", "www")
        tls = {"HTTPS": "on", "SERVER_PORT": url.netloc.rpartition("]")[2].partition(":")[2] or "443"}
        root = f"{self.folder(release)}/{self.public}".rstrip("/")
        site = {"HTTP_HOST": host, "SERVER_NAME": re.sub(r":[0-9]+$", "", host), "DOCUMENT_ROOT": root}
        return {**site, **(tls if url.scheme == "https" else {}), **self.env}

    def masked(self, text: str) -> str:
        """Return a command's output without the secrets that are known."""
        for name, value in [*self.install_env.items(), *self.env.items()]:
            if len(value) >= _SHORTEST_SECRET and (name in self.secrets or _SECRET_NAME.search(name)):
                text = text.replace(value, "********")
        return text

    def is_public(self, path: str) -> bool:
        """Tell whether a path of a release is in the document root, and not private."""
        url = f"/{path}"[len(f"/{self.public}".rstrip("/")) :]
        inside = not self.public or is_below(path, self.public)
        return inside and not any(
            fnmatchcase(f"{url.lower()}/", f"{one.lower()}/*") if "*" in one else is_below(url, one)
            for one in self.private
        )

    def rewritten(self, page: str) -> str:
        """Return the path and query that Apache serves for a page; empty where it redirects."""
        path, _mark, query = page.partition("?")
        for rule in self.rewrites:
            if found := re.search(rule["from"], unquote(path)):
                first, *rest = re.split(r"\$(?=[1-9])", rule["to"])
                target = first + "".join(quote(found[int(one[0])] or "") + one[1:] for one in rest)
                joint = ("&" if "?" in target else "?") if query else ""
                return "" if rule["status"] else target + joint + query
        return page

    def state(self, release: str) -> str:
        return f"{self.folder(release)}.state"

    def writable_root(self, release: str) -> str:
        return f"{self.state(release)}/writable"

    def folder(self, release: str) -> str:
        return f"{self.home}/releases/{release}"

    def archive(self, release: str) -> str:
        return f"{self.folder(release)}.tar.gz"

    def share(self, path: str) -> str:
        """The name of the share that holds one of its shared folders."""
        return f"{self.name}-{path.replace('/', '-')}"


@dataclass(frozen=True)
class Move:
    """Files of a folder that the inventory has given another place; ``path`` is theirs in the release from now on.

    The links ``old`` and ``new`` lead to folders that outlive a release. ``source`` and ``target`` lie in these.
    """

    path: str
    old: str
    source: str
    new: str
    target: str


def is_below(path: str, folder: str) -> bool:
    """Tell whether a path is a folder or lies in it."""
    return f"{path}/".startswith(f"{folder}/")
