# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The parts of nginx.conf that follow from sites, routes and pools, as nginx's own lines.

A site with routes is a chain of maps. Each holds one condition of one route: where it is met, its value is that of
the route's next condition, or after the last the name of the route's location; where it is not, that of the next
route. nginx evaluates as much of the chain as a request needs, and the first route that fits is taken.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Any

from ...module_utils._acme_paths import CERTIFICATES, file_name
from ...module_utils._application.model import Application
from ...module_utils._htaccess.dumps import DUMPS, LEFT_BEHIND
from ...module_utils._track_paths import RELEASE_UNHEALTHY, share_away
from . import applications, headers, logins, page_cache, uploads
from .fields import setting, text
from .files import EVERYTHING, Left, left_to_apache, passes_to_apache
from .model import CHALLENGES, HEALTH, Action, Declaration, Pool, Route, Settings, Site
from .pools import APACHE, LOGINS, STORAGE, TLS_TWIN
from .requests import is_for_challenges, needs_tls, serves_proxies_in_plain
from .sites import HIDDEN, SCRIPT

# It tests a directory for being a file, which it never is, and so goes on to the location.
_GO_TO = "try_files /. @{};"
# Looked for on every site by those who mean no good: not worth an application's time.
_PRIVATE = r"~ ^/\.(bzr|env|git|hg|ht|svn)"
# The first hidden name of a path, and so also what lies below it.
_HIDDEN = "$hidden_file"
_HIDDEN_PATH = [text(rf"~(?s)^(?<hidden_path>.*?{HIDDEN}[^/]*)"), "$document_root$hidden_path"]
_CHALLENGE = "^" + CHALLENGES.replace(".", r"\.")
# No password protects these, and a pool gets the path as the client has spelt it.
_ONLY_TOKENS = rf'if ($request_uri !~ "{_CHALLENGE}[\w-][\w.-]*(\?|\z)") {{ return 404; }}'
# Every server can answer the CA, before any redirect or password. The reply repeats the token, so that is no markup.
_ACME_ANSWER = rf'if ($uri ~ "{_CHALLENGE}([A-Za-z0-9_-]+)\z") {{ return 200 "$1.$acme_thumbprint"; }}'
_PUBLIC = ("satisfy any;", "allow all;")
# In the location of /health: it would inherit what raw says of the whole site, or of all sites.
_EXEMPT = (
    *_PUBLIC,
    "limit_req_dry_run on;",
    "limit_req_log_level info;",
    "limit_conn_dry_run on;",
    "limit_conn_log_level info;",
    "# One of its own, which never applies, replaces the site's error pages.",
    f"error_page 599 {HEALTH};",
)
# Anybody may ask, so the pool gets nothing of the request but its host: no other page can be had by this way.
_BARE_REQUEST = (
    f"rewrite ^ {HEALTH}? break;",
    "proxy_method GET;",
    "proxy_pass_request_headers off;",
    "proxy_pass_request_body off;",
    'proxy_set_header Content-Length "";',
    'proxy_set_header Connection "";',
    *headers.PASSED,
    "proxy_cache off;",
)
_PAGE_OR_LOGIN = "$page_or_login"
_WHY = {STORAGE: "On shared storage, for which no worker of nginx waits.", "apache": "Apache's rules protect it."}


class Builder:
    def __init__(self, declared: Declaration, paths: Mapping[str, str], host: str, http2_by_listen: bool) -> None:
        """``declared`` is free of problems. ``paths`` has by site the file with certificate and key, unless remote.

        ``http2_by_listen`` is for nginx before 1.25, which has no directive of its own for it.
        """
        self.declared = declared
        self.paths = paths
        self.served_by = host if declared.values["served_by"] else ""
        self.ssl = " ssl http2" if http2_by_listen and declared.values["http2"] else " ssl"
        self.http2 = ["http2 on;"] if declared.values["http2"] and not http2_by_listen else []
        self.pools = {pool.name: pool for pool in declared.pools}
        self.zones: list[str] = []
        self.maps: list[dict[str, Any]] = []
        self.own_headers: dict[tuple[str, str], str] = {}
        self.defaults = declared.defaults()

    def build(self) -> dict[str, Any]:
        """Return zones, pools, maps and servers, and the files that they expect on the node."""
        servers = [server for index, site in enumerate(self.declared.sites) for server in self._servers(index, site)]
        if self.declared.values["tls_reject_unknown"]:
            servers += self._rejecting()
        header_maps = [_header_map(name, value, variable) for (name, value), variable in self.own_headers.items()]
        remote = [site.tls for site in self.declared.sites if site.tls and site.tls.remote]
        return {
            "zones": self.zones,
            "pools": [_upstream(pool) for pool in self.declared.pools],
            "maps": [_map("$uri", _HIDDEN, [_HIDDEN_PATH], '""'), *self._to_pools(), *header_maps, *self.maps],
            "servers": servers,
            "remote": [file for tls in remote for file in (tls.certificate, tls.key)],
        }

    # Servers

    def _servers(self, index: int, site: Site) -> Iterator[dict[str, Any]]:
        plain = self.declared.plain_ports(site)
        tls = site.tls.ports if site.tls else []
        if "://" in site.redirect:
            yield from self._by_certificate(site, plain, tls, self._redirecting(index, site, site.redirect), raw=False)
            return
        serving = list(self._serving(index, site))
        # Without a port nginx would take 80, unasked.
        if site.redirect and plain and not self._redirects_once_issued(site):
            yield self._before_tls(index, site, plain, tls, serving)
            plain = []
        yield from self._by_certificate(site, plain, tls, [*self._fixed(site), *serving], raw=True)

    def _redirects_once_issued(self, site: Site) -> bool:
        """Visitors are not sent to a stand-in."""
        return site.acme and site.redirect == "https" and not needs_tls(self.declared, site)

    def _before_tls(
        self, index: int, site: Site, plain: list[int], tls: list[int], serving: list[dict[str, Any]]
    ) -> dict[str, Any]:
        """The server of the ports that redirect to HTTPS."""
        if not serves_proxies_in_plain(self.declared, site):
            locations = self._redirecting(index, site, _https(tls))
            return self._server(site, site.server_names, plain, [], locations, raw=False)
        redirect = [
            f'if ($uri ~ "{_CHALLENGE}") {{ break; }}',
            f"if ($forwarded_proto = http) {{ return 301 {_https(tls)}$request_uri; }}",
        ]
        locations = [*self._fixed(site), *self._challenges(index, site), *serving]
        return self._server(site, site.server_names, plain, [], locations, raw=True, redirect=redirect)

    def _by_certificate(
        self, site: Site, plain: list[int], tls: list[int], locations: list[dict[str, Any]], raw: bool
    ) -> Iterator[dict[str, Any]]:
        """With ACME each name has a certificate of its own, and so a server."""
        waits = plain and self._redirects_once_issued(site)
        redirect = [f"if ($acme_redirect) {{ return 301 {_https(tls)}$request_uri; }}"] if waits else []
        for names in [[name] for name in site.server_names] if site.acme and tls else [site.server_names]:
            yield self._server(site, names, plain, tls, locations, raw=raw, redirect=redirect)

    def _server(
        self,
        site: Site,
        names: list[str],
        plain: list[int],
        tls: list[int],
        locations: list[dict[str, Any]],
        *,
        raw: bool,
        redirect: Sequence[str] = (),
    ) -> dict[str, Any]:
        first = names[:1] == site.server_names[:1]
        lines = [
            f"listen {address}{kind}{' default_server' if first and self._is_default(site, port) else ''};"
            for ports, kind in ((plain, ""), (tls, self.ssl))
            for port in ports
            for address in self.declared.listens(port)
        ]
        if names:
            lines.append(f"server_name {' '.join(text(name) if name.startswith('~') else name for name in names)};")
        # The role exporter counts requests by it, and finds the sites by it.
        lines.append(f"set $ha_web_site {site.name};")
        if tls and site.tls:
            certificate, key = site.tls.certificate, site.tls.key
            if site.acme:
                certificate = key = f"{CERTIFICATES}/{file_name(names[0])}"
            elif not site.tls.remote:
                certificate = key = self.paths[site.name]
            lines += [*self.http2, f"ssl_certificate {certificate};", f"ssl_certificate_key {key};"]
            if site.tls.stapling:
                lines += ["ssl_stapling on;", "ssl_stapling_verify on;"]
        # Where all of it is on shared storage, not even the folder is looked at.
        root = "/nonexistent" if Left(EVERYTHING, STORAGE) in self._left(site) else site.root
        lines += [f"root {root};", f"client_max_body_size {site.body_size};"]
        lines += self._headers(site)
        if site.health:
            # No return, rewrite or if that follows in the server applies to it.
            lines.append(f"if ($uri = {HEALTH}) {{ break; }}")
        if site.acme:
            lines.append(_ACME_ANSWER)
        lines += redirect
        if raw and (served := self.declared.values["applications"].get(site.name)):
            lines += applications.maintenance(served.application, self._headers(site))
        if raw and self._is_application(site):
            left = [one.expression for one in self._left(site) if one != Left(EVERYTHING, site.pool)]
            application = self.declared.values["applications"][site.name].application
            lines += applications.htaccess(application, left, self._uploads(site))
        if raw and (limited := self._with_logins(site)):
            lines += logins.of_server(limited, site.settings.raw, self.declared.values["raw"])
        if raw and self._cached(site):
            lines += page_cache.report(site.settings.raw)
        if raw and headers.set_by(site.settings.raw):
            lines += headers.checked(self.declared, site.settings.raw)
        lines.append(f"if (-e {self._hidden(site)}) {{ return 404; }}")
        return {
            "item": site.item,
            "tls": bool(tls),
            "lines": lines,
            "locations": locations,
            "raw": site.settings.raw if raw else [],
        }

    def _is_default(self, site: Site, port: int) -> bool:
        reject = self.declared.values["tls_reject_unknown"] and port in self.declared.tls_ports()
        return self.defaults[port] is site and not reject

    def _rejecting(self) -> Iterator[dict[str, Any]]:
        lines = [
            f"listen {address}{self.ssl} default_server;"
            for port in self.declared.tls_ports()
            for address in self.declared.listens(port)
        ]
        if lines:
            lines += [*self.http2, "ssl_reject_handshake on;"]
            yield {"item": "nginx_tls_reject_unknown", "tls": True, "lines": lines, "locations": [], "raw": []}

    # Locations

    def _fixed(self, site: Site) -> list[dict[str, Any]]:
        """What comes before every route."""
        found = []
        if site.health:
            lines = ["access_log off;", *_EXEMPT]
            values = self.declared.values
            files = [*values["unhealthy_files"], *([RELEASE_UNHEALTHY] if values["applications"] else [])]
            if files:
                # The state of a moment ago is of no use.
                lines.append("open_file_cache off;")
            for file in dict.fromkeys(files):
                lines.append(f"if (-e {file}) {{ return 503; }}")
            name = self.declared.values["health_pool"]
            if name:
                lines += [*_BARE_REQUEST, *self._pass(name)]
            else:
                lines += ["default_type text/plain;", 'return 200 "ok\\n";']
            found.append(_location(f"= {HEALTH}", lines))
        found.append(_location(_PRIVATE, ["return 404;"]))
        return found

    def _redirecting(self, index: int, site: Site, target: str) -> list[dict[str, Any]]:
        rest = _location("/", [f"return 301 {target}$request_uri;"])
        return [*self._fixed(site), *self._challenges(index, site), rest]

    def _challenges(self, index: int, site: Site) -> Iterator[dict[str, Any]]:
        """What a CA gets at a port that redirects: a file of the root, or else what a route for it says."""
        name = f"site_{index}"
        routes = {f"challenge_{number}": one for number, one in enumerate(site.routes) if is_for_challenges(one)}
        choice = self._chain(name, routes, "no_token")
        yield _location(f"~ {_CHALLENGE}", [*_PUBLIC, _ONLY_TOKENS, f"try_files $uri @{choice};"])
        for label, route in routes.items():
            location = self._route(name, label, route, site)
            # Its own raw has the last word, and may have the same directives.
            yield location if route.settings.raw else {**location, "lines": [*_PUBLIC, *location["lines"]]}
        stored = Left(EVERYTHING, STORAGE) in self._left(site)
        yield _location("@no_token", [*_PUBLIC, *self._pass(STORAGE)] if stored else ["return 404;"])

    def _serving(self, index: int, site: Site) -> Iterator[dict[str, Any]]:
        settings = site.settings
        scripts = SCRIPT.replace("~*", "~* ", 1)
        name = f"site_{index}"
        limits = self._limits(site, settings, name)
        files = [*limits, *self._expires(settings.expires)]
        by_apache = [(one, self._by_apache(one, site, limits)) for one in self._left(site)]
        if site.pool:
            guard = applications.BELOW_HTACCESS + applications.BELOW_TOP if self._is_application(site) else ""
            files.append(f"try_files {guard}$uri @pool;")
            passing = [*limits, *self._pages(site)]
        else:
            files += ["index index.html;", "try_files $uri $uri/ =404;"]
            passing = [*limits, "return 404;"]
        yield from self._page_cache(site)
        for number, folder in enumerate(self._uploads(site)):
            yield from self._upload_locations(number, folder, site, limits)
        if not self._chooses(site):
            for one, lines in by_apache:
                yield _location(_quoted(one.expression.replace("~", "~ ", 1)), lines, _WHY[one.pool])
            yield _location("/", files)
            if site.pool:
                yield _location("@pool", passing)
            yield _location(scripts, passing, "Scripts are run, never shown.")
            yield _location(
                f"~* {text(self._withheld(site))}", passing, "Nor are dumps and backups, unless the pool does it."
            )
            return
        routes = {f"route_{number}": route for number, route in enumerate(site.routes)}
        choose = _GO_TO.format(self._choice(name, routes, site))
        yield _location("/", [choose])
        seen = set()
        for route in site.routes:
            if route.body_size and route.location not in seen:
                seen.add(route.location)
                lines = [f"client_max_body_size {route.body_size};", choose]
                yield _location(_quoted(route.location), lines, item=route.item)
        for label, route in routes.items():
            yield self._route(name, label, route, site)
        for number, (one, lines) in enumerate(by_apache):
            yield _location(f"@apache_{number}", lines, _WHY[one.pool])
        if self._target(site):
            yield _location("@rewritten", [*limits, *self._expires(), *self._pages(site)], "Apache rewrites it.")
        yield _location("@files", files)
        yield _location("@pool", passing)

    def _by_apache(self, left: Left, site: Site, limits: list[str]) -> list[str]:
        # Pages, which expire when the application says so, are there only where everything is.
        own = site.settings.expires if left.path != EVERYTHING else ""
        passing = self._pages(site) if left == Left(EVERYTHING, site.pool) else self._pass(left.pool, site.settings)
        return [*_unless_away(left.mount_point), *limits, *self._expires(own), *passing]

    def _upload_locations(
        self, number: int, folder: uploads.Uploads, site: Site, limits: list[str]
    ) -> Iterator[dict[str, Any]]:
        match = f"@uploads_{number}" if self._chooses(site) else f"~ {text(folder.expression[1:])}"
        common = [*limits, *self._expires(site.settings.expires)]
        if folder.brick:
            lines = [f"root {folder.brick};", "disable_symlinks on from=$document_root;", "open_file_cache off;"]
            lines += ["gzip_static off;", f"try_files {applications.IN_BRICK} @mount_{number};"]
            yield _location(match, [*common, *lines], "From this host's brick, while that is up to date.")
            match = f"@mount_{number}"
        passing = self._pass(STORAGE, replace(site.settings, cache=None))
        lines = [*_unless_away(folder.mount_point), *common, *passing, *uploads.CACHING]
        yield _location(match, [*lines, *self._headers(site, cached=True)], _WHY[STORAGE])

    def _pages(self, site: Site) -> list[str]:
        if application := self._cached(site):
            return page_cache.choose(self.declared, application, site.settings.raw)
        return self._pass(site.pool, site.settings)

    def _page_cache(self, site: Site) -> Iterator[dict[str, Any]]:
        if application := self._cached(site):
            # With allow_override or rewrites, files come this way too.
            files = Left(EVERYTHING, site.pool) in self._left(site) or self._target(site)
            common = self._expires() if files else []
            common += self._headers(site, cached=True)
            yield _location("@cached_page", [*page_cache.LOOKUP, *common])
            yield _location("@page", [*self._pass(site.pool, site.settings), *page_cache.fetch(application), *common])

    def _route(self, name: str, label: str, route: Route, site: Site) -> dict[str, Any]:
        own, outer = route.settings, site.settings
        rate = own.rate is not None
        settings = replace(
            own,
            rate=own.rate if rate else outer.rate,
            burst=own.burst if rate else outer.burst,
            connections=outer.connections if own.connections is None else own.connections,
            expires=own.expires or outer.expires,
        )
        lines = self._limits(site, settings, f"{name}_{label}" if rate else name)
        if own.headers or own.cache:
            lines += self._headers(site, own.headers, cached=bool(own.cache))
        if settings.expires:
            lines.append(f"expires {settings.expires};")
        lines += self._act(route.action, settings)
        if headers.set_by(own.raw) and not own.websockets:
            lines += headers.checked(self.declared, own.raw)
        return _location(f"@{label}", lines, item=route.item, raw=own.raw)

    def _act(self, action: Action, settings: Settings) -> list[str]:
        lines = [f"rewrite {text(f'(?s)^{action.strip}/?(.*)$')} /$1 break;"] if action.strip else []
        if action.kind == "pool":
            return lines + self._pass(action.value, settings)
        if action.kind == "root":
            lines += [f"root {action.value};", *([] if settings.expires else self._expires())]
            return [*lines, "index index.html;", "try_files $uri $uri/index.html =404;"]
        if action.kind == "redirect":
            return [f"return {action.status} {action.value};"]
        if not action.value:
            return [f"return {action.status};"]
        return ["default_type text/plain;", f"return {action.status} {text(action.value)};"]

    def _expires(self, own: str = "") -> list[str]:
        time = own or ("$expires_by_extension" if self.declared.values["expires"] else "")
        return [f"expires {time};"] if time else []

    def _pass(self, name: str, settings: Settings | None = None) -> list[str]:
        pool = self.pools[name]
        upgrade, read_timeout = (settings.websockets, settings.read_timeout) if settings else (False, "")
        lines = [f"proxy_pass {_PAGE_OR_LOGIN if self._has_logins_apart(name) else self._url(name)};"]
        if upgrade:
            # They replace those of the level above, and must all be there.
            lines += [*headers.PASSED, *headers.checked(self.declared, settings.raw if settings else ())]
            lines += ["proxy_set_header Upgrade $http_upgrade;", "proxy_set_header Connection $connection_upgrade;"]
        for kind, value, usual in (
            ("connect", pool.connect_timeout, "5s"),
            ("read", read_timeout or ("1h" if upgrade else pool.read_timeout), "60s"),
            ("send", pool.send_timeout, "60s"),
        ):
            if value != usual:
                lines.append(f"proxy_{kind}_timeout {value};")
        if pool.retry != ["error", "timeout"]:
            lines.append(f"proxy_next_upstream {' '.join(pool.retry)};")
        if pool.tries != 2:
            lines.append(f"proxy_next_upstream_tries {pool.tries};")
        if settings and not settings.buffering:
            lines += ["proxy_buffering off;", "proxy_request_buffering off;"]
        if settings and settings.cache:
            without = ["$http_authorization"] + ([] if settings.cache.with_cookies else ["$http_cookie"])
            lines += [
                "proxy_cache ha_web;",
                f"proxy_cache_valid 200 301 308 {settings.cache.valid};",
                f"proxy_cache_bypass {' '.join(without)};",
                f"proxy_no_cache {' '.join(without)};",
            ]
        return lines

    # Chains

    def _choice(self, name: str, routes: Mapping[str, Route], site: Site) -> str:
        """Add the maps that choose among all locations of a site; return the variable of the first."""
        rest = f"${name}_rest"
        first = self._chain(name, routes, rest)
        if target := self._target(site):
            left = enumerate(self._left(site))
            stored = [[text(one.expression), f"apache_{number}"] for number, one in left if one.pool == STORAGE]
            self.maps.append(_map(target, rest, [['""', f"{rest}_as_is"], *stored], f"{rest}_from"))
            self.maps.append(_map("$uri", f"{rest}_from", stored, "rewritten"))
            rest += "_as_is"
        entries = [[text(one.expression), f"uploads_{number}"] for number, one in enumerate(self._uploads(site))]
        entries += [[text(one.expression), f"apache_{number}"] for number, one in enumerate(self._left(site))]
        entries += [[text(SCRIPT), "pool"], [text(f"~*{self._withheld(site)}"), "pool"]]
        self.maps.append(_map("$uri", rest, entries, "files", f"{site.item}, what no route takes"))
        return first

    def _chain(self, name: str, routes: Mapping[str, Route], rest: str) -> str:
        """Add the maps that choose among routes, by the names of their locations; return what begins the chain."""
        starts = [*(f"${name}_{label}" for label in routes), rest]
        for (label, route), start, otherwise in zip(routes.items(), starts, starts[1:]):
            steps = [start, *(f"{start}_{step}" for step in range(1, len(route.conditions))), label]
            for condition, variable, met in zip(route.conditions, steps, steps[1:]):
                matched, default = (otherwise, met) if condition.negated else (met, otherwise)
                entries = [[text(pattern), matched] for pattern in condition.patterns]
                item = route.item if variable == start else ""
                self.maps.append(_map(condition.variable, variable, entries, default, item))
        return starts[0]

    # Lines that several places need

    def _withheld(self, site: Site) -> str:
        """The expression of the files that only the pool may serve."""
        return f"{DUMPS}|^{LEFT_BEHIND}" if self._is_application(site) else DUMPS

    def _left(self, site: Site) -> list[Left]:
        return list(left_to_apache(self.declared, site))

    def _target(self, site: Site) -> str:
        """The variable with the path that a request is rewritten to; empty for a site without rewrites."""
        served = self.declared.values["applications"].get(site.name)
        return applications.variable(served.application, "target") if served and served.application.rewrites else ""

    def _chooses(self, site: Site) -> bool:
        """Whether maps choose its locations."""
        return bool(site.routes or self._target(site))

    def _is_application(self, site: Site) -> bool:
        return site.name in self.declared.values["applications"] and passes_to_apache(self.declared, site)

    def _uploads(self, site: Site) -> list[uploads.Uploads]:
        served = self.declared.values["applications"].get(site.name)
        usual = self._is_application(site) and site.root == served.application.document_root
        return served.uploads if usual and STORAGE in self.pools else []

    def _cached(self, site: Site) -> Application | None:
        served = self.declared.values["applications"].get(site.name)
        return served.application if site.pool and served and served.application.cache else None

    def _with_logins(self, site: Site) -> Application | None:
        served = self.declared.values["applications"].get(site.name)
        return served.application if served and served.application.logins else None

    def _has_logins_apart(self, pool: str) -> bool:
        return pool == "apache" and self.pools[pool].item == APACHE and LOGINS in self.pools

    def _url(self, pool: str) -> str:
        return f"${pool}" if f"{pool}{TLS_TWIN}" in self.pools else f"http://{pool}"

    def _hidden(self, site: Site) -> str:
        """The variable of the hidden file that a request is for, empty where Apache must look."""
        stored = [one for one in self._left(site) if one.pool == STORAGE]
        if not stored:
            return _HIDDEN
        variable = f"{_HIDDEN}_{self.declared.sites.index(site)}"
        chosen = _map("$uri", variable, [[text(one.expression), '""'] for one in stored], _HIDDEN)
        if chosen not in self.maps:
            self.maps.append(chosen)
        return variable

    def _headers(self, site: Site, more: Mapping[str, str] | None = None, cached: bool = False) -> list[str]:
        """All of them: nginx forgets those of the level above where a level has its own."""
        lines = [f"add_header X-Served-By {text(self.served_by)} always;"] if self.served_by else []
        lines.append("add_header X-Request-ID $kept_request_id always;")
        if cached:
            lines.append("add_header X-Cache $upstream_cache_status always;")
        wanted: dict[str, tuple[str, str]] = {}
        hsts = site.tls.hsts if site.tls else 0
        # Over plain HTTP browsers ignore it.
        strict = {"Strict-Transport-Security": f"max-age={hsts}"} if hsts else {}
        for added in (strict, self.declared.values["headers"], site.settings.headers, more or {}):
            wanted.update({name.lower(): (name, value) for name, value in added.items()})
        for name, value in wanted.values():
            if value:
                variable = self.own_headers.setdefault((name, value), f"$header_{len(self.own_headers)}")
                lines.append(f"add_header {name} {variable} always;")
        return lines

    def _to_pools(self) -> Iterator[dict[str, Any]]:
        for name in self.pools:
            twin = f"{name}{TLS_TWIN}"
            if twin in self.pools:
                yield _map("$forwarded_proto", f"${name}", [["https", f"https://{twin}"]], f"http://{name}")
            if self._has_logins_apart(name):
                yield _map(logins.IS_LOGIN, _PAGE_OR_LOGIN, [['""', self._url(name)]], self._url(LOGINS))

    def _limits(self, site: Site, settings: Settings, zone: str) -> list[str]:
        """Of a location. One without a limit_req keeps those of raw, and that of the logins beside them."""
        lines = []
        if settings.rate:
            declaration = f"limit_req_zone $binary_remote_addr zone={zone}:10m rate={settings.rate};"
            if declaration not in self.zones:
                self.zones.append(declaration)
            burst = f" burst={settings.burst} nodelay" if settings.burst else ""
            lines.append(f"limit_req zone={zone}{burst};")
        inherits = not lines and setting([*site.settings.raw, *self.declared.values["raw"]], "limit_req")
        if (limited := self._with_logins(site)) and not inherits:
            lines.append(logins.limit(limited))
        if settings.connections:
            lines.append(f"limit_conn addresses {settings.connections};")
        return lines


def _unless_away(mount_point: str) -> list[str]:
    """Else a missing file would be a 404, which caches and search engines believe."""
    return [f"if (-e {share_away(mount_point)}) {{ return 503; }}"] if mount_point else []


def _https(ports: list[int]) -> str:
    return "https://$host" + ("" if ports[0] == 443 else f":{ports[0]}")


def _header_map(name: str, value: str, variable: str) -> dict[str, Any]:
    """A header that the application sets itself is left alone; HSTS is not for plain HTTP."""
    source, key = f"$upstream_http_{name.lower().replace('-', '_')}", '""'
    if name.lower() == "strict-transport-security":
        source, key = f'"$forwarded_proto:{source}"', '"https:"'
    return _map(source, variable, [[key, text(value)]], '""')


def _map(source: str, variable: str, entries: list[list[str]], default: str, item: str = "") -> dict[str, Any]:
    return {"item": item, "source": source, "variable": variable, "entries": [*entries, ["default", default]]}


def _quoted(expression: str) -> str:
    """A location's expression in quotes, behind its modifier."""
    modifier, _blank, pattern = expression.partition(" ")
    return f"{modifier} {text(pattern)}"


def _location(
    match: str, lines: list[str], comment: str = "", item: str = "", raw: list[str] | None = None
) -> dict[str, Any]:
    return {"match": match, "lines": lines, "comment": comment, "item": item, "raw": raw or []}


def _upstream(pool: Pool) -> dict[str, Any]:
    lines = [f"zone pool_{pool.name} 64k;"]
    if pool.balance:
        lines.append(pool.balance)
    lines += [f"server {' '.join([server.address, *server.parameters])};" for server in pool.servers]
    if pool.keepalive:
        lines.append(f"keepalive {pool.keepalive};")
    return {"name": pool.name, "item": pool.item, "lines": lines}
