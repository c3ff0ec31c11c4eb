# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The .htaccess at the top of a release: what nginx must know of it, and what Apache cannot follow."""

from __future__ import annotations

import posixpath
import re
import warnings
from collections.abc import Iterable, Iterator, Sequence
from contextlib import suppress
from fnmatch import fnmatchcase
from functools import lru_cache
from typing import NamedTuple

from . import guards
from .denials import DRUPAL
from .dumps import DUMPS, LEFT_BEHIND
from .rewrites import beginning

REMEDY = (
    "Name the paths in private, access or published of the application, or remove the rules. "
    "allow_override: All of its virtual host would apply them."
)
# The extensions of the files that nginx serves itself below such an .htaccess, unless that concerns them.
ASSETS = "avif|css|gif|ico|jpe?g|js|png|webp|woff2?|m4a|m4v|mov|mp3|mp4|ogg|pdf|webm|zip|svg"
_ASSET = re.compile(rf"(?i)(?<![a-z])({ASSETS}|jp|jpe)(?![a-z])")
_FOR_OTHERS = re.compile(r"<ifmodule !(mod_)?(rewrite|auth[nz]_(core|host)|access_compat|alias|version|setenvif)[._]")
_NOT_FOR_GET = re.compile(r"<limit (?!.*\bget\b)|<limitexcept .*\bget\b")
_PROVIDER = re.compile(r"require (not )?(all|env|method|expr|ip|host|local|forward-dns|user|valid-user)\b")
_FOR_SOME = re.compile(r"require (?!all granted|not |method )")
_CODE = re.compile(r"/(wp/)?wp-(admin|includes)/|/wp-content/(plugins|mu-plugins|themes|languages)/|(/.*)?/vendor/")
# Everybody can download these with the application.
_STOCK = re.compile(r"(?i)/((readme|licen[sc]e|changelog)\.\w+|wp-config(-sample)?\.php|xmlrpc\.php)")
_CLOSED = re.compile(rf"(?i)/\.(?!well-known/)|{DUMPS}|^{LEFT_BEHIND}")
_UPLOADED = ("a.pdf", "a.jpg", "a.docx", "a.csv", "a.zip", "a.mp4")
_WORD = re.compile(r'"([^"]*)"|((?:\\ |\S)+)')
_OF_PATH = re.compile(r"(?i)%\{(request_uri|request_filename|script_filename)\}$")
# What a visitor sends who has no cookie, and comes from no page. Other variables are empty.
_STRANGER = {
    "HTTP_USER_AGENT": "Mozilla/5.0 (X11; Linux x86_64; rv:140.0) Gecko/20100101 Firefox/140.0",
    **dict.fromkeys(("HTTP_ACCEPT", "HTTP:ACCEPT", "HTTP:ACCEPT-LANGUAGE", "HTTP:ACCEPT-ENCODING"), "*"),
    "REMOTE_ADDR": "233.252.0.199",
    "REQUEST_METHOD": "GET",
    "HTTPS": "on",
}
# What a rule asks of these is not about who may see a file.
_OF_THE_SITE = re.compile(r"(?i)%\{(http_host|server_|request_scheme|http:x-forwarded|http:cf-|http:host|time)")


class _Rule(NamedTuple):
    """A RewriteRule with its conditions, or a Redirect. The conditions are without the directive's name."""

    line: str
    pattern: str
    action: str
    conditions: Sequence[str]

    @property
    def asks_who(self) -> bool:
        return any(re.match(guards.WHO, one, re.IGNORECASE) for one in self.conditions)

    @property
    def is_guard(self) -> bool:
        is_plain = all(re.match(rf"(?i){guards.WHO}|\S*(_uri|filename|referer)", one) for one in self.conditions)
        leads = re.match(rf"(?i){guards.LEADS}", self.action) or (self.asks_who and self.action[0] != "-")
        of_the_site = not self.asks_who and any(map(_OF_THE_SITE.search, self.conditions))
        refuses = re.match(rf"(?i){guards.REFUSES}|{guards.LOGIN}", self.action)
        return bool(refuses or (is_plain and leads)) and not of_the_site


def errors(text: str) -> Iterator[str]:
    """Yield why Apache would answer with 500, or misread its first line."""
    if re.match(r"(?i)\ufeff[ \t]*(<|require|deny|order|allow|auth|setenvif|satisfy)", text):
        yield "begins with a byte order mark"
    lines = _lines(text)
    if sum(line.startswith("<") for line in lines) != 2 * sum(line.startswith("</") for line in lines):
        yield "has a section without its end"
    for _sections, line in _directives(text):
        words = line.lower()
        unknown = words.startswith("require ") and not _PROVIDER.match(words)
        if unknown or re.match(r'authtype (?!"?(basic|none))|authbasicprovider (?!file$)|order \S+ ', words):
            yield f'has "{line}", which Apache does not know here'


def conditional(text: str) -> list[str]:
    """Return the sections <If> that keep strangers out. Applied, one could open what the inventory closes."""
    found = [
        one
        for sections, line in _directives(text)
        for one in sections
        if one.lower().startswith(("<if ", "<else")) and _denies([line.lower()])
    ]
    return [one for one in dict.fromkeys(found) if not re.search("(?i)agent|query|method|referer", one)]


def password_files(text: str) -> list[str]:
    return [_words(line)[-1] for _sections, line in _directives(text) if line.lower().startswith("authuserfile ")]


def denied(text: str) -> list[str]:
    """Return the sections for files that keep strangers out; an empty one stands for the whole site."""
    found: dict[str, list[str]] = {}
    for sections, line in _directives(text):
        if not any(_NOT_FOR_GET.match(one.lower()) or one.lower().startswith(("<if ", "<else")) for one in sections):
            files = next((one for one in sections if one.lower().startswith("<files")), "")
            found.setdefault(files, []).extend([line.lower(), *map(str.lower, sections)])
    return [files for files, lines in found.items() if _denies(lines)]


def concerns_assets(text: str) -> bool:
    """Tell whether it may keep strangers from a file that nginx would serve."""
    if re.search(r"(?i)(deny\s+from|require\s+not)\s+env", text) and re.search(r"(?i)request_uri|env=!", text):
        return True
    named = {
        f"{start}{ending}"
        for rule in _rules(text)
        if rule.is_guard
        for start in _starts(rule)
        for ending in (
            "",
            "a.jpg",
            "/a.jpg",
            *(f"a.{one}" for one in re.findall(r"\w+", rule.pattern.replace("?", ""))),
        )
    }
    files = [
        one for one in named if re.search(rf"(?i)\.({ASSETS})$", one) and not re.match("/wp-(admin|includes)/", one)
    ]
    return any(guards.closes(text, "", one) for one in files) or not all(map(_spares_assets, denied(text)))


def unfollowed(text: str, files: Iterable[str], uploads: Sequence[str], settled: Sequence[str]) -> dict[str, str]:
    """Return the URLs that its rules keep from strangers and Apache does not, each with its rule.

    ``files`` are the URLs of the release's. For ``settled`` paths, which may have *, the inventory says who gets in.
    """
    rules = _rules(text)
    guarding = [one for one in rules if one.is_guard]
    if not guarding:
        return {}
    starts = {start: rule.asks_who for rule in guarding for start in _starts(rule)}
    folders = [*(f"{one}/" for one in uploads), *(x for x in starts if x.startswith(tuple(f"{u}/" for u in uploads)))]
    existing = {*files, *(folder + name for folder in folders for name in _UPLOADED)}
    # What names no file or folder may be a page of the application.
    pages = {start for start, asks_who in starts.items() if asks_who and not any(x.startswith(start) for x in existing)}
    sections, found = denied(text), {}
    for url in sorted(existing | pages):
        if _CLOSED.search(url) or is_settled(url, settled):
            continue
        # Rules for all scripts of plugins harden the application, and keep no secret.
        is_code = bool(_CODE.match(url) or _STOCK.fullmatch(url))
        if is_code and not any(starts[one] or _names_data(one, url) for one in starts if url.startswith(one)):
            continue
        rule = _guard(rules, url, url in existing)
        if rule and (rule.asks_who or not is_code or any(_names_data(one, url) for one in _starts(rule))):
            followed = url in existing and guards.closes(text, "", url)
            if not followed and not any(has_name(one, posixpath.basename(url)) for one in sections):
                found[url] = rule.line
    return found


def _lines(text: str) -> list[str]:
    return [" ".join(line.split()) for line in re.sub(r"\\\r?\n", " ", text.lstrip("\ufeff")).splitlines()]


@lru_cache(4096)
def _words(line: str) -> list[str]:
    return [quoted or bare for quoted, bare in _WORD.findall(line)]


def _directives(text: str) -> Iterator[tuple[list[str], str]]:
    """Each with the sections around it, but for those that are for a server without our modules."""
    sections: list[str] = []
    for line in _lines(text):
        if line.startswith("</"):
            sections = sections[:-1]
        elif line.startswith("<"):
            sections = [*sections, line]
        elif line[:1] not in "#" and not any(_FOR_OTHERS.match(one.lower()) for one in sections):
            yield sections, line


def _denies(lines: Sequence[str]) -> bool:
    """Whether these access directives keep out somebody whom they do not name."""
    for_all, closed = "allow from all" in lines, "deny from all" in lines
    by_order = closed or not for_all if "order allow,deny" in lines else closed and not for_all
    granted = "require all granted" in lines and "<requireall>" not in lines
    return by_order or (any(map(_FOR_SOME.match, lines)) and not granted)


def _pattern(section: str) -> tuple[str, bool]:
    """And whether it is a regular expression."""
    words = _words(section.removesuffix(">"))
    return words[-1].strip("'"), words[0].lower() == "<filesmatch" or "~" in words


def _spares_assets(section: str) -> bool:
    if not section:
        return False
    pattern, is_expression = _pattern(section)
    if section.lower().startswith(DRUPAL) or re.fullmatch(r"(\^\\|\^?\\?)\.ht\w*\$?|\^\\\.[^|]*", pattern):
        return True
    # Apache's own files, in any spelling.
    pattern = re.sub(r"(?i)\\\.\(?(ht|\[hh\]\[tt\])[^|$]*", ".hta", pattern)
    # Its names end in an extension that it spells out.
    open_end = r"[.\]w][*+?]\)*(\||\$|$)|\(\?[!<]|\[\^" if is_expression else r"[*?\]]$"
    closed_end = not is_expression or re.search(r"(\$|\.\w{3,})\)*$", pattern)
    return bool(closed_end) and not re.search(open_end, pattern) and not _ASSET.search(pattern)


def has_name(section: str, name: str) -> bool:
    if not section:
        return True
    pattern, is_expression = _pattern(section)
    return _search(pattern, name) if is_expression else fnmatchcase(name, pattern)


def _rules(text: str) -> list[_Rule]:
    """Redirects come first: no rewrite rule ends them."""
    redirects, rules, conditions = [], [], []
    for _sections, line in _directives(text):
        name, *words = _words(line)
        if name.lower() == "rewritecond" and words[1:]:
            conditions.append(line.partition(" ")[2])
        elif name.lower() == "rewriterule" and words[1:]:
            if not line.lower().startswith(DRUPAL):
                rules.append(_Rule(line, words[0], " ".join(words[1:]) or "-", conditions))
            conditions = []
        elif name.lower() in ("redirect", "redirectmatch") and words[1:]:
            refuses = re.fullmatch(r"(?i)4\d\d|gone", words[0])
            if refuses or re.match(rf"(?i){guards.LOGIN}", words[-1]):
                path = words[1] if refuses else words[-2]
                pattern = path if name.lower() == "redirectmatch" else f"^{re.escape(path.rstrip('/'))}(/|$)"
                redirects.append(_Rule(line, "", "- [F]", ["%{REQUEST_URI} " + re.sub(r"\\? ", r"\\x20", pattern)]))
    return redirects + rules


def _starts(rule: _Rule) -> list[str]:
    """How the URLs begin that it names."""
    of_paths = [_words(one)[1] for one in rule.conditions if _OF_PATH.match(_words(one)[0])]
    found = [beginning(re.sub(r"^\^?\(?\.\*\)?\??", "", one)) for one in (rule.pattern, *of_paths)]
    return [f"/{one}" for one in found if one and one[0] != "-"] or ["/"]


def _names_data(start: str, url: str) -> bool:
    """Whether a rule that begins so is for the data of one plugin or theme."""
    return bool(re.match("/wp-content/[^/]+/.", start)) and url.startswith(start) and not url.endswith(".php")


def is_settled(url: str, paths: Sequence[str]) -> bool:
    return any(fnmatchcase(url, one) or fnmatchcase(url, f"{one.rstrip('/')}/*") for one in paths)


def _guard(rules: Sequence[_Rule], url: str, exists: bool) -> _Rule | None:
    """The rule that keeps a stranger from a URL."""
    skipped = 0
    for rule in rules:
        flags = rule.action.upper().rpartition("[")[2] if "[" in rule.action else ""
        if skipped:
            skipped -= 1
        elif _matches(rule.pattern, url[1:], "NC" in flags) and _hold(rule.conditions, url, exists):
            refuses = rule.asks_who or re.match(rf"(?i){guards.REFUSES}", rule.action)
            if rule.is_guard and (refuses or (exists and not url.endswith(".php"))):
                return rule
            if rule.action[0] == "-" and re.search(r"\b(L|LAST|END)\b", flags):
                break
            skipped = int(found[2]) if (found := re.search(r"\b(S|SKIP)=(\d+)", flags)) else 0
    return None


def _hold(conditions: Sequence[str], url: str, exists: bool) -> bool:
    values = {**_STRANGER, "THE_REQUEST": f"GET {url} HTTP/1.1"}
    values |= dict.fromkeys(("REQUEST_URI", "REQUEST_FILENAME", "SCRIPT_FILENAME"), url)
    holds = False
    for condition in conditions:
        subject, test, *rest = _words(condition)
        flags = "".join(rest).upper()
        value = re.sub(r"%\{([^}]*)\}", lambda name: values.get(name[1].upper(), ""), subject)
        if re.fullmatch(r"!?-[a-zA-Z]", test):
            holds |= (exists and value == url and test[-1] in "fsF") != (test[0] == "!")
        elif subject == "expr" or _OF_THE_SITE.match(subject):
            holds |= subject != "expr" or bool(re.match(guards.WHO, condition, re.IGNORECASE))
        else:
            holds |= _matches(test, value, "NC" in flags)
        if "OR" not in flags:
            if not holds:
                return False
            holds = False
    return True


def _matches(test: str, value: str, any_case: bool) -> bool:
    pattern = test.removeprefix("!")
    found = value == pattern[1:].strip('"') if pattern[:1] == "=" else _search("(?i)" * any_case + pattern, value)
    return found != (test[:1] == "!")


def _search(pattern: str, value: str) -> bool:
    return bool(_compiled(pattern).search(value))


@lru_cache(4096)
def _compiled(pattern: str) -> re.Pattern[str]:
    """What only PCRE can read counts as a match."""
    with warnings.catch_warnings(), suppress(re.error, OverflowError):
        warnings.simplefilter("ignore")
        return re.compile(pattern.replace("(?i)", "").replace(r"\z", "$"), re.IGNORECASE * ("(?i)" in pattern))
    return re.compile("")
