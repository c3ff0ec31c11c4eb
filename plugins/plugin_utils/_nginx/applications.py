# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What nginx does for the site of an application: its maintenance page, its rewrites and its .htaccess files."""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import dataclass, field
from urllib.parse import unquote
from zlib import crc32

from ...module_utils._application.model import GUARDED, Application
from ...module_utils._htaccess.top import ASSETS
from .fields import block, text
from .uploads import Uploads

_MAINTENANCE = "/.ha-web-maintenance"
# Set for a request below a folder with an .htaccess. In front of a path, it makes one that no file has.
BELOW_HTACCESS = "$below_htaccess"
# The same for a file that the .htaccess at the top may concern.
BELOW_TOP = "$below_top"
IN_BRICK = "$in_brick"
# The folders on a request's way that are looked into. What lies deeper is left to Apache unseen.
_LEVELS = 9


@dataclass(frozen=True)
class Served:
    """``guarded`` are the paths at which Apache decides who gets in."""

    application: Application
    guarded: list[str]
    uploads: list[Uploads] = field(default_factory=list)


def variable(application: Application, what: str) -> str:
    return f"${what}_{crc32(application.name.encode()):08x}"


def rewritten(application: Application) -> Iterator[str]:
    """Yield lines of the block http: the path that Apache will serve in place of this one, if any."""
    entries = []
    for rule in application.rewrites:
        path = "/" if rule["status"] else rule["to"].partition("?")[0]
        value = "".join(x if x[:1] == "$" else unquote(x).replace("$", "") for x in re.split(r"(\$[1-9])", path))
        entries.append(f"{text('~(?s)' + rule['from'])} {text(value)};")
    if entries:
        yield from block(f"map $uri {variable(application, 'target')}", *entries)


def maintenance(application: Application, added: list[str]) -> Iterator[str]:
    """Yield lines of a server. By way of an error page, a POST gets the page too."""
    page = f"{_MAINTENANCE}.html"
    yield f"if ($uri = {page}) {{ break; }}"
    yield f"if (-e {application.maintenance_page}) {{ rewrite ^ {_MAINTENANCE} last; }}"
    yield from block(f"location = {_MAINTENANCE}", "internal;", f"error_page 503 {page};", "return 503;")
    yield from block(
        f"location = {page}",
        *("internal;", f"alias {application.maintenance_page};", "open_file_cache off;", "charset utf-8;"),
        *added,
        *("add_header Retry-After 300 always;", "add_header Cache-Control no-store always;"),
    )


def htaccess_maps() -> Iterator[str]:
    """Yield lines of the block http: the .htaccess of each folder on a request's way."""
    yield 'map "" $local_root { default ""; }'
    yield 'map "" $local_uri { default ""; }'
    yield f'map "" {BELOW_HTACCESS} {{ default ""; }}'
    yield 'map "" $checked_upload { default ""; }'
    yield 'map "" $top_htaccess { default ""; }'
    assets = text(rf"~*^there:.*\.({ASSETS})\z")
    yield from block(
        f"map $top_htaccess:$uri {BELOW_TOP}", "volatile;", '~^: "";', f'{assets} "";', "default /.htaccess;"
    )
    yield "# No file of a brick if a rewrite has changed the path since its folders were looked into."
    yield from block(
        rf'map "{BELOW_HTACCESS}\n$checked_upload\n$uri" {IN_BRICK}',
        "volatile;",
        r'"~^\n(.+)\n\1\z" $local_uri;',
        "default /.;",
    )
    for level in range(1, _LEVELS + 1):
        entry = f'"~^(?<on_the_way>(/[^/]+){{{level}}})/" $local_root$on_the_way/.htaccess;'
        yield f"map $local_uri $htaccess_{level} {{ {entry} }}"


def htaccess(application: Application, left: list[str], uploads: list[Uploads]) -> Iterator[str]:
    """Yield lines of a server. No folder is looked into where an expression of ``left`` matches, as for shares.

    Of ``uploads`` those of the brick are. ha-web-local-reads judges the .htaccess at its top.
    """
    found = f"set {BELOW_HTACCESS} /.htaccess;"
    unseen = "|".join([*(one.removeprefix("~") for one in left), f"^(/[^/]+){{{_LEVELS + 1}}}/"])
    mark = f"{application.current}/{GUARDED}"
    yield "if (-f $document_root/.htaccess) { set $top_htaccess there; }"
    yield f"if (-f {mark}) {{ set $top_htaccess guarded; }}"
    yield "set $local_root $document_root;"
    yield "set $local_uri $uri;"
    yield f'if ($uri ~ {text(unseen)}) {{ set $local_uri ""; {found} }}'
    for one in (one for one in uploads if one.brick):
        yield 'set $above_uploads "";'
        yield "if ($top_htaccess = guarded) { set $above_uploads /.htaccess; }"
        for url in one.folder.above:
            yield f"if (-f $document_root{url}/.htaccess) {{ set $above_uploads /.htaccess; }}"
        yield from block(
            f"if ($uri ~ {text(one.from_brick)})",
            "set $checked_upload $uri;",
            f"set $local_root {one.brick};",
            f"set $local_uri {one.folder.inside}$upload;",
            f"set {BELOW_HTACCESS} $above_uploads;",
        )
    yield from (f"if (-f $htaccess_{level}) {{ {found} }}" for level in range(1, _LEVELS + 1))
