# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""ha_web_floating_address, key by key. No message quotes a secret."""

from __future__ import annotations

import re
from typing import Any

from .._fields import Entry, Problems

VARIABLE = "ha_web_floating_address"
# The keys that each provider needs.
_NEEDS = {
    "hetzner": ("token",),
    "digitalocean": ("token",),
    "aws": ("region", "access_key", "secret_key"),
    "hooks": ("where", "assign"),
}
_SPELLINGS = {
    **dict.fromkeys(("hcloud", "hetzner cloud", "hetzner_cloud", "hetzner-cloud"), "hetzner"),
    **dict.fromkeys(("do", "digital ocean", "digital_ocean", "digital-ocean"), "digitalocean"),
    **dict.fromkeys(("amazon", "ec2"), "aws"),
}
_KEYS = ("address", "provider", "endpoint", *dict.fromkeys(key for keys in _NEEDS.values() for key in keys))
_URL = re.compile(r"https?://[^\s@]+")


def read(problems: Problems, value: Any) -> dict[str, str]:
    """Return its keys; none if it is not set."""
    if not value:
        return {}
    if not isinstance(value, dict):
        problems.add(VARIABLE, "not a mapping.", "Write {address: 203.0.113.100, provider: hetzner, token: ...}.")
        return {}
    entry = Entry(problems, VARIABLE, value, _KEYS)
    entry.require("address", "Write the address that you have reserved at your provider.")
    if ":" in str(entry.get("address", "")).partition(":")[2]:
        entry.problem("the overlay takes no visitors over IPv6.", "Write an IPv4 address.")
        return {}
    found = {"address": entry.address("address")}
    before = len(problems.found)
    if "where" not in entry and "assign" not in entry:
        entry.require("provider", f"Use one of: {', '.join(_NEEDS)}.")
    provider = entry.choice("provider", list(_NEEDS), "hooks", _SPELLINGS)
    return found if len(problems.found) > before else {**found, "provider": provider, **_of_provider(entry, provider)}


def _of_provider(entry: Entry, provider: str) -> dict[str, str]:
    needed, optional = _NEEDS[provider], "token" if provider == "hooks" else "endpoint"
    for key in needed:
        entry.require(key, f"The provider {provider} needs: {', '.join(needed)}.")
    found = {}
    for key in (one for one in _KEYS[2:] if one in entry):
        value = entry.get(key)
        # As it comes from a file of any editor.
        text = value.lstrip("\ufeff").replace("\r\n", "\n").strip() if isinstance(value, str) else ""
        if key not in (*needed, optional):
            entry.problem(f"{key} has no meaning for the provider {provider}.", "Remove it.")
        elif not text:
            entry.problem(f"{key} is empty, or no string.", "Write it in quotes.")
        elif key == "endpoint" and not _URL.fullmatch(text):
            entry.problem("endpoint is not the URL of an API.", "Write https://HOST/PATH, or remove it.")
        elif "\0" in text or (provider != "hooks" and not re.fullmatch("[!-~]+", text)):
            entry.problem(f"{key} has blanks, or characters that are not ASCII.", "Write it alone, saved as UTF-8.")
        found[key] = text.rstrip("/") if key == "endpoint" else text
    return found
