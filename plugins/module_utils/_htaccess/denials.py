# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What an .htaccess denies."""

from __future__ import annotations

import re

from .rewrites import guarded

# By access directives: the whole folder to everybody; some files, or to some clients; scripts alone.
ALL, SOME, SCRIPTS = "all", "some", "scripts"
# By other directives: they refuse requests; they send them elsewhere, which may be to a script that asks for a login.
FORBIDS, REWRITES = "forbids", "rewrites"
# What Drupal's own file denies, and its kind too.
OF_DRUPAL = "of_drupal"

DRUPAL = (r'<filesmatch "\.(engine|inc|install|', r'rewriterule "/\.|^\.(?!well', 'rewriterule "^(.+/.*|autoload)')
_NOBODY = re.compile(r"require all denied|deny from all")
_LETS_IN = re.compile(r"allow from |require (?!all denied)")
_RESTRICTS = re.compile(r"deny from |require (?!all granted)")
_FORBIDS = re.compile(r"rewriterule .* \[(\S*,)?(f|forbidden|g|gone|r=4\d\d)[],]|redirect(match)? (4\d\d|gone) ")
_TRANSPARENT = ("<ifmodule", "<ifversion", "<requireall", "<requireany")
# Apache refuses these files anyway.
_HIDDEN = re.compile(r"""<files(match)? (~ )?["']?(\^\\?\.|\\?\.ht|\^\.\*\\\.\(?\[hh\])(?![*+])[^|]*>""")
_SCRIPTS = re.compile(r"<files(match)? .*ph[p(t\[]")
_OF_SCRIPTS = re.compile(r"rewriterule \S*\.php\$? ")
_DEEPEST = 20


def denials(text: str) -> set[str]:
    """Return the kinds that a file has, but for those of ``rewrites``."""
    found: set[str] = set()
    sections: list[str] = []
    lines = _lines(text.lower())
    for line in lines:
        if line.startswith("</"):
            sections = sections[:-1]
        elif line.startswith("<"):
            sections = [*sections[-_DEEPEST:], line]
        elif any(one.startswith(DRUPAL) for one in (*sections, line)):
            found.add(OF_DRUPAL)
        elif _RESTRICTS.match(line):
            found |= _kind(line, [one for one in sections if not one.startswith(_TRANSPARENT)])
        elif _FORBIDS.match(line):
            found.add(SCRIPTS if _OF_SCRIPTS.match(line) else FORBIDS)
    lets_in = any(map(_LETS_IN.match, lines))
    if not lets_in and not found and any(line.replace(" ", "") == "orderallow,deny" for line in lines):
        # It denies by itself.
        found |= _kind("deny from all", [one for one in lines if one.startswith("<files")][:1])
    return found - {ALL} | {SOME} if lets_in and ALL in found else found


def rewrites(text: str) -> set[tuple[str, str]]:
    """Return the kinds of its rewrite rules, each with the beginning of the paths that it concerns."""
    return {(REWRITES, path) for path in guarded(_lines(text))}


def _lines(text: str) -> list[str]:
    return [" ".join(line.split())[:500] for line in text.replace("\\\n", " ").splitlines()]


def _kind(line: str, sections: list[str]) -> set[str]:
    if any(one.startswith(("<if ", "<else")) for one in sections):
        return {FORBIDS}
    if any(map(_HIDDEN.match, sections)):
        return set()
    if any(map(_SCRIPTS.match, sections)):
        return {SCRIPTS}
    everything = all(re.fullmatch(r"""<files ["']?\*["']?>""", one) for one in sections)
    return {ALL if everything and _NOBODY.match(line) else SOME}
