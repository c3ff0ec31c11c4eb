# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The expressions by which Apache refuses a file that rules of an .htaccess guard, without applying those rules.

Applied, a rewrite rule among uploads could run a script, and those of a former host would redirect. So Apache matches
the text of the .htaccess, followed by three lines: # and the referer, the path of the URL, and the path from the folder
of that .htaccess. A backreference then finds the words of a rule's pattern in the path.

They are for PCRE and Python alike, and have no blank, quote or #. Each request pays for them, so they go by lines, and
jump to the end. Atomic groups only save time: Python before 3.11 does without.
"""

from __future__ import annotations

import re
from itertools import count

_names = count()
_BLANK, _REST = r"[^\S\n]+", r"[^\n]*"
# Also behind a byte order mark.
_LINE = r"^[^\w\x23<\n]*"
_LINES = r"(?>[^\n]*\n)*?"
_TO_URL = rf"(?>(?s:.*)\n(?={_REST}\n{_REST}\Z))"
_TO_EITHER = rf"{_TO_URL}(?:{_REST}\n)?"
_IS_SCRIPT = r"(?>(?s:.*))(?<=\.php)\Z"
_NO_REFERER = rf"(?={_TO_URL}(?<=\n\x23\n))"

# A block is a rewrite rule with its conditions.

_SKIP = rf"(?>(?:(?!{_LINE}rewrite(?:rule|cond)){_REST}\n)*(?={_LINE}rewrite(?:rule|cond)))"
_BLOCK = rf"(?:\A|{_LINE}rewriterule{_REST}\n){_SKIP}"
_CONDITIONS = rf"(?:{_LINE}rewritecond{_REST}\n{_SKIP})*"
_OR = r"[^\n]*[\[,]\s*or\b"
_CONDITION = rf"{_CONDITIONS}{_LINE}rewritecond{_BLANK}(?=\S)"
_RULE = rf"{_CONDITIONS}{_LINE}rewriterule{_BLANK}(?=\S)"
_ACTION = rf"{_RULE}(?:\x22[^\x22\n]*\x22|\S+){_BLANK}(?=\S)"

# Conditions: the visitor lacks a cookie, an address or a login; the file is there; it is about another file or none.
WHO = (
    rf"\S*(?:cookie|remote_|authorization)\S*{_BLANK}\x22?(?:!(?!\^\$|=\x22\x22)|\^\$|=\x22\x22)"
    rf"|expr{_REST}(?:!\s*-R|cookie)"
)
_THERE = rf"\S*filename\S*{_BLANK}(?:-[fs]|!-d)\b"
_NO_FILE = rf"\S+{_BLANK}\x22?(?:!-[fs]|-d)\b|\S*(?:[^}}\s\x22]|env:\w+\}})\x22?{_BLANK}-[fs]\b"
_OF_PATH = r"\S*(?:_uri|filename)\S*|\$[01]"
# It holds for a stranger, who comes from no page and knows no token.
_UNKNOWN = (
    rf"(?:\S*referer{_NO_REFERER}|\S*(?:query_string|agent|http:(?!x-forwarded|cf-|accept)))\S*{_BLANK}\x22?!(?!\^\$|=\x22)"
    rf"|\S*method\S*{_BLANK}[^!\s]*get"
)

# Actions: it refuses; it leads to a login; to a script or another page. A move for good is neither.
REFUSES = rf"{_REST}(?:[\[,]\s*(?:f|forbidden|g|gone|(?:r|redirect)=4\d\d)\s*[\],]|\x5c\s*$)"
LOGIN = r"\S*(?:log|sign)[_-]?(?:in|on)\b"
LEADS = rf"\S*\.php|{_REST}[\[,]\s*(?:r|redirect)(?:=(?:30[237]|temp))?\s*[\],]|\x22?https?://\S*\s*$"
_ELSEWHERE = r"(?!\x22?-)"
# After a rule that serves all existing files, one that leads to a script is a front controller.
_BEGIN = (
    rf"(?im)\A(?=(?P<served>{_LINES}{_LINE}rewritecond{_BLANK}\S*filename\S*{_BLANK}-[fs]\b{_REST}\n{_SKIP}{_RULE}"
    rf"\S{{1,6}}{_BLANK}(?:-|\$1)\S*{_BLANK}\[(?:\w+,)?(?:l|end)\b)|){_LINES}"
)
_GATE = rf"(?(served)(?!))(?:{LEADS})"
_STATUS = rf"(?:\d+|gone|temp|permanent|seeother){_BLANK}"
_REDIRECT = rf"redirect(?:match)?{_BLANK}(?:{_STATUS}|(?!{_STATUS}))"
_REFUSING_REDIRECT = rf"{_LINE}redirect(?:match)?{_BLANK}(?:4\d\d|gone)\b"


def _lacks(where: str) -> str:
    """Literal text of a pattern that the path does not have. ``where`` leads to the places for it."""
    name = f"n{next(_names)}"
    text = r"(?:(?<=\\)[./-]|(?<!\\)[\w/-])[\w/-]*?"
    return rf"\\?(?P<{name}>{text})(?=[\w/-][?*{{]|[^\w/?*{{-])(?!{where}(?P={name}))"


def _spares() -> str:
    """A pattern that cannot match the path: each of its alternatives needs text that is not there."""
    group = r"\((?:[^()\s]|\([^()\s]*\))*\)"
    atom = rf"\\.|\[[^\]\s]*\]|\{{[\d,]*\}}|{group}|[^\s\\\[{{(|]"
    into_group = r"\((?!\?)(?=[^|()\s]*\)(?![?*{]))"
    first, extension, anywhere = _TO_EITHER, rf"{_TO_URL}{_REST}\.", _TO_URL + _REST

    def choice(where: str, lead: str = "") -> str:
        return rf"\((?:\?i?:)?(?:{lead}{_lacks(where)}(?:[^|()\s]|{group})*[|)])+(?<=\))(?![?*{{])"

    needs = (
        rf"\^(?:{_lacks(first)}|{choice(first)}|/?\??\$)",
        rf"\\\.{choice(extension)}",
        choice(anywhere, r"(?:\^|\.[*+])?"),
        _lacks(anywhere),
        # A name that begins with a dot, which nobody gets anyway.
        r"(?:\(\^\|/\)|/|\^)\\+\.(?![?*])",
    )
    return rf"(?:(?=(?:{atom}|{into_group})*?(?:{'|'.join(needs)}))(?:{atom})*(?:\||(?=\s)))+(?<!\|)(?=\s)"


def _fails() -> str:
    """A line whose test of the path cannot hold."""
    head = rf"(?:rewriterule|rewritecond{_BLANK}(?:{_OF_PATH})|setenvif\w*{_BLANK}request_uri){_BLANK}|{_REDIRECT}"
    plain = r"(?!-|\S*(?:\\\w|\[|\(\?[!<]))"
    return rf"{_LINE}(?:{head})(?=\S)(?:\x22?!{plain}(?!{_spares()})|(?!\x22?[!-]){_spares()})"


def _names_path() -> str:
    """A pattern that certainly matches the path: a folder, a file, or an extension."""
    start, whole, dot, folder, extension = (f"n{next(_names)}" for _one in range(5))
    text, anything = r"(?:[\w/-]|\.(?![*+]))", r"\(?\.[*+]\)?"
    end = r"\x22?\s"
    forms = (
        rf"\^?\(?(?:/\?)?(?P<{start}>{text}{{2,}})(?=(?:{anything}\$?|\))?{end})(?={_TO_EITHER}(?P={start}))",
        rf"\^?(?:/\?)?(?P<{whole}>{text}+)\\?(?P<{dot}>(?:(?<=\\)\.\w+)?)(?=\$?{end})"
        rf"(?={_TO_EITHER}(?P={whole})(?P={dot})$)",
        rf"\^?(?={text}*{anything}|\\)(?P<{folder}>{text}*)(?:{anything})?\\\.(?:\((?:\?i?:)?(?:[\w?]+\|)*)?"
        rf"(?P<{extension}>\w+)(?=(?:\w\?)?(?:(?:\|[\w?]+)*\))?\${end})"
        rf"(?={_TO_EITHER}(?P={folder}){_REST}\.(?P={extension})$)",
    )
    return rf"\x22?(?:{'|'.join(forms)})"


_GUARDING_BLOCK = (
    rf"{_BLOCK}(?!{_CONDITION}(?:{_NO_FILE}))(?:(?={_CONDITION}(?:{WHO}))(?={_ACTION}(?:{REFUSES}|{_ELSEWHERE}))"
    rf"|(?!{_CONDITION}(?!{_OF_PATH}|{_UNKNOWN}))(?={_ACTION}(?:{REFUSES}|(?!{_IS_SCRIPT})(?:{LOGIN}|{_GATE}))))"
)
_GUARDING_LINE = (
    rf"(?={_REFUSING_REDIRECT}|{_LINE}{_REDIRECT}\S+{_BLANK}{LOGIN}"
    rf"|{_LINE}setenvif\w*{_BLANK}request_uri[\s\S]*^\s*(?:deny\s+from|require\s+not)\s+env)"
)
_DENIES = r"(?:require(?!\s+all\s+granted)|deny)\b"
# Apache would pass over these denials.
_UNREAD = (
    rf"{_LINE}<(?:if|elseif)\s(?!{_REST}(?:agent|query|method|referer))(?:(?!{_REST}php)|(?={_IS_SCRIPT}))"
    rf"(?:(?!</(?:if|elseif)>(?!\s*<else))[\s\S])*?^\s*{_DENIES}"
    rf"|\A\xef\xbb\xbf\s*(?:{_DENIES}|order\b(?![\s\S]*allow\s+from\s+all))"
)
# Below the top of a release, for a file: a guard holds unless it cannot concern that file.
GUARDS = (
    rf"{_BEGIN}(?:{_UNREAD}|(?:{_GUARDING_BLOCK}|{_GUARDING_LINE})"
    rf"(?!(?:{_CONDITIONS}(?!{_OR}){_LINE}rewritecond{_REST}\n{_SKIP})?(?!(?:(?={_OR}){_REST}\n{_SKIP})*(?!{_fails()}))))"
)
# At the top, where a doubt would close the site, a rule holds only for what it names. For any request:
TOP_REFUSES = (
    rf"(?im)\A{_LINES}(?:{_BLOCK}(?!{_LINE}rewritecond)(?={_ACTION}{REFUSES}){_RULE}"
    rf"|(?={_REFUSING_REDIRECT}){_LINE}{_REDIRECT}){_names_path()}"
)
# And for a file that is no script:
TOP_GUARDS = (
    rf"{_BEGIN}{_BLOCK}(?!{_CONDITION}(?!{WHO}|{_THERE}))"
    rf"(?={_ACTION}(?:{REFUSES}|{LOGIN}|{_GATE})|(?={_CONDITION}(?:{WHO})){_ACTION}{_ELSEWHERE}){_RULE}{_names_path()}"
)


def closes(text: str, folder: str, url: str) -> bool:
    """Tell whether Apache refuses an existing file for the .htaccess in this folder, which is empty for the top."""
    subject = f"{text}\n#\n{url}\n{url[len(folder) + 1 :]}".encode(errors="replace")
    expressions = [GUARDS] if folder else [TOP_REFUSES, *[TOP_GUARDS] * (not url.endswith(".php"))]
    return any(re.match(one.replace("(?>", "(?:").encode(), subject) for one in expressions)
