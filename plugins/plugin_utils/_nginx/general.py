# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The directives of nginx.conf that hold for all sites."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from typing import Any

from ...module_utils._acme_paths import NGINX_VARIABLES
from . import headers, logins, page_cache, uploads
from .applications import htaccess_maps, rewritten
from .fields import block
from .model import Declaration

# What applications need beyond nginx's own sizes, by the directives that must fit each other: who writes one of them in
# raw writes them all. A large answer waits in a file, and not the pool's server for a slow client.
_SIZES = {
    r"large_client_header_buffers": ["large_client_header_buffers 4 16k;"],
    r"proxy_(buffer_size|buffers|busy_buffers_size|temp_file_write_size)": [
        "proxy_buffer_size 32k;",
        "proxy_buffers 8 16k;",
    ],
    r"proxy_max_temp_file_size": ["proxy_max_temp_file_size 16384m;"],
    # What is in Debian's folders belongs to www-data.
    r"client_body_temp_path": ["client_body_temp_path /var/lib/nginx/ha-web-body;"],
    r"proxy_temp_path": ["proxy_temp_path /var/lib/nginx/ha-web-proxy 1 2;"],
    r"fastcgi_temp_path": ["fastcgi_temp_path /var/lib/nginx/ha-web-fastcgi 1 2;"],
    r"proxy_headers_hash_bucket_size": ["proxy_headers_hash_bucket_size 256;"],
    r"variables_hash_bucket_size": ["variables_hash_bucket_size 256;"],
}
# What nginx's own list lacks. With nosniff, browsers refuse a script or a manifest of another type.
_TYPES = {
    **{"text/javascript": "mjs cjs", "application/manifest+json": "webmanifest", "application/json": "map"},
    **{"font/ttf": "ttf", "font/otf": "otf", "image/jxl": "jxl", "image/heic": "heic", "image/apng": "apng"},
    **{"audio/ogg": "oga opus", "audio/flac": "flac", "audio/wav": "wav", "text/vtt": "vtt"},
    **{"text/calendar": "ics", "text/csv": "csv", "model/gltf-binary": "glb", "model/gltf+json": "gltf"},
}
_COMPRESSED = (
    *("text/css", "text/plain", "text/javascript", "application/javascript", "application/json", "image/svg+xml"),
    *("application/manifest+json", "application/wasm"),
)
_LOG = "/var/log/nginx/access.log"
_LOG_FORMATS = {
    "json": """\
log_format ha_web escape=json '{"client":"$remote_addr","time":"$time_iso8601","request":"$request",'
    '"status":$status,"bytes":$body_bytes_sent,"referer":"$http_referer","agent":"$http_user_agent",'
    '"host":"$host","id":"$kept_request_id","upstream":"$upstream_addr","upstream_status":"$upstream_status",'
    '"time_s":$request_time,"upstream_time_s":"$upstream_response_time"}';
""",
    "text": """\
log_format ha_web '$remote_addr - $remote_user [$time_local] "$request" $status $body_bytes_sent '
    '"$http_referer" "$http_user_agent" $host $kept_request_id '
    '"$upstream_addr" "$upstream_status" $request_time "$upstream_response_time"';
""",
}


def general(declared: Declaration, zones: list[str]) -> Iterator[str]:
    """Yield the beginning of the block http; zones are the lines that declare those of rate limits."""
    values = declared.values
    settings = [site.settings for site in declared.sites]
    settings += [route.settings for site in declared.sites for route in site.routes]
    raw = "\n".join([*values["raw"], *(line for one in settings for line in one.raw)])
    yield from _basics(raw)
    for paragraph in (
        _timeouts(values["timeouts"]),
        _files(values),
        _client(declared, raw),
        _log(values, raw),
        _proxy(declared),
    ):
        yield from ("", *paragraph)
    if any(one.websockets for one in settings):
        yield from block("map $http_upgrade $connection_upgrade", "default upgrade;", '"" "";')
    if values["applications"]:
        yield from ("", *htaccess_maps())
    for one in values["applications"].values():
        yield from rewritten(one.application)
    if limited := [one.application for one in values["applications"].values() if one.application.logins]:
        yield from ("", *logins.maps(limited))
    cached = [one for one in values["applications"].values() if one.application.cache]
    if cached or any(one.cache for one in settings):
        yield from ("", *_cache(declared), *(page_cache.maps(cached) if cached else ()))
    if any(one.uploads for one in values["applications"].values()):
        yield from ("", *uploads.cache(values["cache_size"]))
    if zones:
        yield from ("", "limit_req_status 429;", *zones)
    if any(one.connections for one in settings):
        yield from ("", "limit_conn_status 429;", "limit_conn_zone $binary_remote_addr zone=addresses:10m;")
    if declared.tls_ports():
        yield from ("", *_tls(values))
    if any(site.acme for site in declared.sites):
        yield f"include {NGINX_VARIABLES};"
        yield from block("map $scheme:$forwarded_proto:$acme_issued $acme_redirect", "http:http:1 1;", "default 0;")
    if values["resolvers"]:
        yield f"resolver {' '.join(values['resolvers'])};"


def _basics(raw: str) -> Iterator[str]:
    yield from block("types", *(f"{kind} {extensions};" for kind, extensions in _TYPES.items()))
    yield "include /etc/nginx/mime.types;"
    yield "default_type application/octet-stream;"
    yield "server_tokens off;"
    yield "sendfile on;"
    yield "tcp_nopush on;"
    yield "# All tables of names, however many there are."
    yield "map_hash_bucket_size 256;"
    yield "server_names_hash_bucket_size 256;"
    yield "variables_hash_max_size 4096;"
    for names, lines in _SIZES.items():
        if not re.search(rf"\b{names}\b", raw):
            yield from lines


def _timeouts(times: Mapping[str, str]) -> Iterator[str]:
    yield "# A client that is slower holds a place for nothing."
    yield f"client_header_timeout {times['header']};"
    yield f"client_body_timeout {times['body']};"
    yield f"send_timeout {times['send']};"
    yield f"keepalive_timeout {times['keepalive']};"
    yield "reset_timedout_connection on;"


def _files(values: Mapping[str, Any]) -> Iterator[str]:
    yield "gzip on;" if values["gzip"] else "gzip off;"
    yield "gzip_vary on;"
    yield f"gzip_types {' '.join(_COMPRESSED)};"
    if values["gzip_static"]:
        yield "gzip_static on;"
    yield "etag on;" if values["etag"] else "etag off;"
    yield f"open_file_cache {values['open_file_cache']};"
    if values["expires"]:
        times = [rf'"~*^:.*\.{extension}$" {time};' for extension, time in values["expires"].items()]
        yield from ("", "# Not what a pool has given a time to.")
        yield from block('map "$upstream_http_cache_control:$uri" $expires_by_extension', *times, "default off;")


def _client(declared: Declaration, raw: str) -> Iterator[str]:
    yield "# Only proxies that are trusted may say who the client is."
    yield from block("geo $realip_remote_addr $from_trusted", "default 0;", *(f"{one} 1;" for one in declared.trusted))
    if declared.trusted:
        yield from (f"set_real_ip_from {one};" for one in declared.trusted)
        yield f"real_ip_header {declared.values['real_ip_header']};"
        yield "real_ip_recursive on;"
        if "absolute_redirect" not in raw:
            yield "# Scheme and port of the proxy's connection need not be those of its visitor."
            yield "absolute_redirect off;"
    yield from block(
        "map $from_trusted $forwarded_for", '1 "$http_x_forwarded_for, $realip_remote_addr";', "default $remote_addr;"
    )
    yield from block(
        'map "$from_trusted:$http_x_forwarded_proto" $forwarded_proto',
        '"~*^1:https *(,|$)" https;',
        "1:http http;",
        "default $scheme;",
    )
    yield from block(
        'map "$from_trusted:$http_x_request_id" $kept_request_id',
        '"~^1:(?<given_request_id>[A-Za-z0-9._-]{1,128})$" $given_request_id;',
        "default $request_id;",
    )
    yield from headers.maps(declared)


def _log(values: Mapping[str, Any], raw: str) -> Iterator[str]:
    yield "# The client's address comes first."
    yield from _LOG_FORMATS[values["log_format"]].splitlines()
    # nginx refuses two different buffers for one file.
    buffer = "" if _LOG in raw else " buffer=64k flush=1s"
    yield f"access_log {_LOG} ha_web{buffer};"


def _proxy(declared: Declaration) -> Iterator[str]:
    yield "# A client of HTTP/1.0 may name no host; Apache, spoken to in HTTP/1.1, insists on one."
    yield from block("map $http_host $named_by_header", "default $http_host;", '"" $server_addr;')
    yield "# nginx goes by a host in the request line. With the header, Apache would answer for another site."
    yield from block(
        "map $request $named_host",
        r'"~^\S+ +[^/ ]+://(?<host_in_line>[^/? ]+)" $host_in_line;',
        "default $named_by_header;",
    )
    yield ""
    yield "proxy_http_version 1.1;"
    yield 'proxy_set_header Connection "";'
    yield from headers.PASSED
    yield from headers.checked(declared, declared.values["raw"])
    yield "proxy_connect_timeout 5s;"
    yield "# A request that may have changed something is never sent twice: not without non_idempotent."
    yield "proxy_next_upstream error timeout;"
    yield "proxy_next_upstream_tries 2;"


def _cache(declared: Declaration) -> Iterator[str]:
    size = declared.values["cache_size"]
    # A reload takes another path only with another size of the zone: up to 0.5.0 they were /var/cache/nginx and 10m.
    yield f"proxy_cache_path /var/cache/ha-web-nginx levels=1:2 keys_zone=ha_web:12m max_size={size} inactive=1d"
    yield "    use_temp_path=off;"
    key = headers.joined("$forwarded_proto$proxy_host$named_host$request_uri", *headers.url_claims(declared))
    yield f"proxy_cache_key {key};"
    yield "proxy_cache_lock on;"
    yield "# Not while updating: an answer that is not stored replaces nothing, so a withdrawn page would stay."
    yield "proxy_cache_use_stale error timeout http_500 http_502 http_503 http_504;"


def _tls(values: Mapping[str, Any]) -> Iterator[str]:
    yield f"ssl_protocols {' '.join(values['tls_protocols'])};"
    yield f"ssl_ciphers {':'.join(values['tls_ciphers'])};"
    yield "ssl_prefer_server_ciphers off;"
    yield "ssl_session_cache shared:tls:10m;"
    yield "ssl_session_timeout 1d;"
    yield "# Their key would have to change, and be the same on all servers."
    yield "ssl_session_tickets off;"
