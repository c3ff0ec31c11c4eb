# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What a server still serves of its applications, and will refuse with this configuration of Apache."""

from __future__ import annotations

import json
import os
import re
from collections.abc import Iterable, Iterator, Mapping
from contextlib import suppress
from typing import Any

from .._application.model import is_below
from .._bounded import within
from . import top
from .denials import FORBIDS, REWRITES
from .dumps import DUMPS, LEFT_BEHIND
from .guards import closes
from .search import Found, files, read

_MOST, _SECONDS = 30, 120


class _LateError(Exception):
    """No OSError, which the search passes over."""


def obstacles(host: Mapping[str, Any]) -> Iterator[str]:
    """Yield why the whole site would stop answering, or a login."""
    if _is_new(host):
        text = _top(host)
        whole = ["keeps strangers out of the whole site"] * ("" in top.denied(text))
        lost = [
            f"takes passwords from {x}, which is missing" for x in top.password_files(text) if not os.path.exists(x)
        ]
        for words in [*top.errors(text), *whole, *lost][:1]:
            yield (
                f'Application "{host["name"]}": the .htaccess at its top {words}. So far that file was ignored, and '
                "from now on it says who gets in. First deploy a release without those lines; or, to apply it as it "
                "is, write htaccess: [/] in the application."
            )


def notes(host: Mapping[str, Any], found: Iterable[Found]) -> list[str]:
    """``found`` is what the search has seen, also in the shares. A plugin's rules may take any time to match."""
    try:
        with within(_SECONDS, _LateError()):
            return list(_notes(host, found))
    except (_LateError, RecursionError):
        return [
            f'Application "{host["name"]}": from now on strangers are refused what an .htaccess guards, and archives, '
            "logs and tools. Its folders or rules are too many to list these files."
        ]


def _notes(host: Mapping[str, Any], found: Iterable[Found]) -> Iterator[str]:
    root = host["document_root"]
    text = _top(host)
    ruled = [one.url for one in found if one.host == host["name"] and one.url and one.kind in (FORBIDS, REWRITES)]
    uploads = [url for url in ruled if any(is_below(url, one) for one in host["access_only"])]
    texts = {url: read(f"{root}{url}/.htaccess") for url in ruled if url not in uploads}
    texts = {**texts, "": text} if host["allow_override"] == "None" else {}
    sections = top.denied(text) if _is_new(host) else []
    closed = [
        url
        for url in files(root)
        if not top.is_settled(url, host["settled"]) and not re.search(rf"(?i)/\.|{DUMPS}", url)
        if re.match(f"(?i){LEFT_BEHIND}", url)
        or any(top.has_name(one, os.path.basename(url)) for one in sections)
        or any(closes(rules, folder, url) for folder, rules in texts.items() if rules and is_below(url, folder))
    ]
    name = f'Application "{host["name"]}"'
    if closed:
        yield (
            f"{name}: from now on strangers are refused {_listed(closed)}. To serve an archive, a log or a tool, list "
            "it in published. For other files, remove the rule of the .htaccess that denies them."
        )
    if uploads:
        yield f"{name}: from now on nobody gets the files that the rules of an .htaccess guard in {_listed(uploads)}."


def _top(host: Mapping[str, Any]) -> str:
    with suppress(OSError):
        return read(f"{host['document_root']}/.htaccess")
    return ""


def _is_new(host: Mapping[str, Any]) -> bool:
    """Whether the .htaccess at the top has had no effect so far."""
    return host["allow_override"] == "None" and "" not in host["htaccess"]


def _listed(urls: Iterable[str]) -> str:
    found = sorted(set(urls), key=lambda url: (url.count("/"), url))
    return ", ".join(json.dumps(url)[1:-1] for url in found[:_MOST]) + " and more" * (len(found) > _MOST)
