# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Public files on shared storage: nginx reads them from this host's brick, or caches what Apache calls public."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from ...module_utils._htaccess.dumps import DUMPS
from .._apache.access import pattern
from .._application.uploads import DEPTH, Folder
from .fields import block

_SMALL = "avif|css|gif|ico|jpe?g|js|png|webp|woff2?"
# Nothing that Apache puts into a sandbox.
_FROM_BRICK = f"{_SMALL}|m4a|m4v|mov|mp3|mp4|ogg|pdf|webm|zip"
_CACHED = f"{_SMALL}|svg"
# Tells Apache that nginx would cache the answer.
HEADER = {"X-File-Cache": "$file_cache_asked"}
CACHING = (
    "set $file_cache_asked $whole_file;",
    "proxy_cache $file_cache;",
    'proxy_cache_key "$ha_web_site $forwarded_proto $named_host $request_uri";',
    "proxy_cache_min_uses 2;",
    "proxy_cache_revalidate on;",
    "proxy_cache_lock off;",
    "proxy_cache_background_update off;",
    "# An old copy may be of a file that has been protected since.",
    "proxy_cache_use_stale off;",
    "proxy_ignore_headers Cache-Control Expires;",
    "proxy_no_cache $no_public_file;",
)


@dataclass(frozen=True)
class Uploads:
    """``brick`` is empty on a host without one. ``guarded`` are the paths in it that only Apache may serve."""

    folder: Folder
    mount_point: str
    brick: str
    guarded: Sequence[str]

    @property
    def from_brick(self) -> str:
        """It sets $upload."""
        return self._files(_FROM_BRICK)

    @property
    def expression(self) -> str:
        return "~" + self._files(f"{_FROM_BRICK}|svg" if self.brick else _CACHED)

    def _files(self, extensions: str) -> str:
        url, name = re.escape(self.folder.url), r"/[^/.\n][^/\n]*"
        guarded = (pattern(one) if "*" in one else f"{re.escape(one)}(/|$)" for one in self.guarded)
        refused = "|".join([*guarded, rf"(?i:.*(\.(php|phar|phtml)/|{DUMPS}))"])
        return rf"^(?={url}/)(?!{refused}){url}(?<upload>({name}){{1,{DEPTH + 1}}}\.(?i:{extensions}))\z"


def cache(size: str) -> Iterator[str]:
    """Yield lines of the block http."""
    yield f"proxy_cache_path /var/cache/ha-web-uploads levels=1:2 keys_zone=ha_web_uploads:8m max_size={size}"
    yield "    inactive=1h use_temp_path=off;"
    yield 'map "" $file_cache_asked { default ""; }'
    yield "# For a range or a HEAD, nginx would fetch the whole file."
    yield rf'map $request_method:$http_range:$uri $whole_file {{ "~*^GET::/.*\.({_CACHED})$" 1; }}'
    yield "map $whole_file $file_cache { 1 ha_web_uploads; default off; }"
    yield from block(
        "map $upstream_status:$upstream_http_x_accel_expires:$upstream_http_content_length $no_public_file",
        '"~200:@1:[0-9]{1,7}$" 0;',
        "default 1;",
    )
