# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The key rewrites of an application. Apache applies them, and nginx must know where they lead."""

from __future__ import annotations

import re
import warnings
from typing import Any

from .._fields import CORRECT, Entry, mappings, quote

_KEYS = ("from", "to", "redirect", "status")
_EXAMPLE = "{from: '^/item/([0-9]+)$', to: '/item.php?id=$1'}"
_REDIRECTS = (301, 302, 303, 307, 308)
_FROM = re.compile(r"(\(\?i\))?\^/.{0,1000}")
# What a configuration file would read as its own, and what Python, Apache and nginx do not read alike.
_UNFIT = re.compile(r"""[\s"'#\x00-\x1f]|[$%]\{|\\[\\0-9uUNZ]|\(\?(?![:=!]|<[=!])|\[:\w+:\]|\{,""")
_PART = r"([\w.,:=@+~/-]|%[0-9A-Fa-f]{2}|\$[1-9])"
_TO = re.compile(rf"(?a)(?=.{{1,1000}}$)/(?!/){_PART}*(\?({_PART}|[&\[\]])*)?")
_REDIRECT = re.compile(rf"(?a)(?=.{{1,1000}}$)(https?://[\w.-]+(:[0-9]+)?)?/(?!/)({_PART}|[?&#\[\]])*")
_GROUP = re.compile(r"\$([1-9])")


def read(entry: Entry) -> list[dict[str, Any]]:
    """Each has ``from``, ``to`` and ``status``, which is 0 unless it redirects."""
    listed = mappings(entry.problems, f"{entry.item}, rewrites", entry.get("rewrites"), _EXAMPLE)
    return [rule for item, values in listed if (rule := _rule(Entry(entry.problems, item, values, _KEYS)))]


def substitution(rule: dict[str, Any]) -> str:
    """For RewriteRule, behind a RewriteCond that has the groups."""
    return _GROUP.sub(r"%\1", rule["to"].replace("%", r"\%"))


def _rule(rule: Entry) -> dict[str, Any] | None:
    rule.require("from", f"Write {_EXAMPLE}.")
    if ("to" in rule) == ("redirect" in rule):
        rule.problem("it needs either to or redirect.", f"Write {_EXAMPLE}.")
        return None
    source = rule.match("from", _FROM, "an expression for a path", "Begin it with ^/, or with (?i)^/ for any case.")
    remedy = "Write /page.php?id=$1, with $1 to $9 for groups of from, and other characters as in a URL: %20."
    if "to" in rule:
        target, status = rule.match("to", _TO, "a path of this site", remedy), 0
        if "status" in rule:
            rule.problem("status with to.", "Remove it, or write redirect.")
    else:
        target = rule.match("redirect", _REDIRECT, "a path, or a URL with one", remedy)
        status = _status(rule)
    groups = _groups(rule, source) if source else None
    if groups is None or not target:
        return None
    if (highest := max(map(int, _GROUP.findall(target)), default=0)) > groups:
        rule.problem(f"from has no group for ${highest}.", "Put that part of it in parentheses.")
        return None
    return {"from": source, "to": target, "status": status}


def _status(rule: Entry) -> int:
    status = rule.integer("status", (100, 599), 302)
    if status not in _REDIRECTS:
        rule.problem(f"status {status} is not a redirect.", "Use 301, 302, 303, 307 or 308.")
    return status


def _groups(rule: Entry, source: str) -> int | None:
    if unfit := _UNFIT.search(source.removeprefix("(?i)")):
        remedy = r"Write a blank, quote, # or backslash by its code, as \x20. Use plain groups, (?:, and lookarounds."
        rule.problem(f"from cannot have {quote(unfit[0])}.", remedy)
        return None
    try:
        with warnings.catch_warnings():
            warnings.simplefilter("ignore")
            return re.compile(source).groups
    except (re.error, OverflowError) as error:
        rule.problem(f"from {quote(source)} is not a regular expression: {getattr(error, 'msg', error)}.", CORRECT)
        return None
