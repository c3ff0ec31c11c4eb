# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""International host names, in the form that DNS, certificates and the header Host have."""

from __future__ import annotations

import re
import unicodedata
from typing import Any

# The keys under which people write a name, or an address that has one.
KEYS = ("server_names", "virtual_host", "host", "helo", "query_name", "url", "redirect", "email")
_HOST = re.compile(r"(?s)((?:[A-Za-z]+://)?(?:[^/]*@)?)([^/:?#$]*)(.*)")


def in_ascii(value: Any) -> Any:
    """Convert a name, the host of a URL or mail address, or a list of these. All else stays, for its check to tell."""
    if isinstance(value, list):
        return [in_ascii(one) for one in value]
    if not isinstance(value, str) or value.isascii() or value.startswith("~") or not (found := _HOST.fullmatch(value)):
        return value
    host = unicodedata.normalize("NFKC", found[2]).replace("\N{IDEOGRAPHIC FULL STOP}", ".")
    return found[1] + re.sub(r"[^.,\s]+", lambda label: _label(label[0]), host) + found[3]


def _label(text: str) -> str:
    """As browsers do. Python's codec idna follows the rules of 2003, by which straße.de is another's domain."""
    # One by one: at the end of a word, a capital sigma would become another letter.
    small = unicodedata.normalize("NFC", "".join(map(str.lower, text)))
    if small.isascii() or not all(one == "-" or unicodedata.category(one)[0] in "LMN" for one in small):
        return text
    return f"xn--{small.encode('punycode').decode()}"
