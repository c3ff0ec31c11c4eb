# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""MariaDB's words for those of MySQL 8, wherever they stand."""

from __future__ import annotations

import re

from .code import Code, Found
from .notes import Notes

_COLLATION = re.compile(r"utf8mb4_(?:(\w+)_)?0900_(a[is]_c[is]|bin)(?:_ks)?")
_LANGUAGES = {
    **{"cs": "czech", "de_pb": "german2", "eo": "esperanto", "es_trad": "spanish2", "et": "estonian"},
    **{"hu": "hungarian", "is": "icelandic", "la": "roman", "lt": "lithuanian", "lv": "latvian", "pl": "polish"},
    **{"ro": "romanian", "sk": "slovak", "sl": "slovenian", "sv": "swedish", "tr": "turkish", "vi": "vietnamese"},
    **dict.fromkeys(("da", "nb", "nn"), "danish"),
    **dict.fromkeys(("es", "gl"), "spanish"),
    **dict.fromkeys(("hr", "bs", "sr_latn"), "croatian"),
}


def collation(name: str, notes: Notes) -> str:
    """MySQL 8's are NO PAD: a blank at the end makes another value."""
    if not (found := _COLLATION.fullmatch(name.lower())):
        return name
    language = f"{_LANGUAGES[found[1]]}_" if found[1] in _LANGUAGES else ""
    ours = "utf8mb4_nopad_bin" if found[2] == "bin" else f"utf8mb4_uca1400_{language}nopad_{found[2]}"
    words = "converted collations" if language or not found[1] else "collations that lose their language's order"
    notes.add(words, f"{found[0]} to {ours}")
    return ours


def converted(code: Code, notes: Notes) -> Code:
    def collate(found: Found) -> bytes | None:
        ours = collation(found.name(2), notes)
        return None if ours == found.name(2) else b"%s %s" % (found[1].rstrip(b" "), ours.encode())

    code = code.sub(rb"""(\bCOLLATE\b\s*(?:=\s*)?)(\w+|'_*'|"_*"|`_*`)""", collate)
    # MySQL 8 shows the operator as a function. The innermost comes first.
    for start in reversed([one.start for one in code.finditer(rb"(?<![\w.])REGEXP_LIKE\s*\(")]):
        _name, inside, after = code[start:].parentheses()
        if len(parts := inside.split()) == 2:
            pieces = [code[:start], Code(b"((", b"(("), Code.joined(parts, b") REGEXP ("), Code(b"))", b"))"), after]
            code = Code.joined(pieces)
    return code
