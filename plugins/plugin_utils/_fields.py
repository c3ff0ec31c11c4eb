# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Reading one field at a time: a value of the kind that is wanted, or its default and a problem."""

from __future__ import annotations

import ipaddress
import math
import re
from collections.abc import Collection, Iterator, Mapping, Sequence
from typing import Any

from ..module_utils._problems import Problem
from . import _host_names
from ._suggestions import meant

PORTS = (1, 65535)
# Seconds that PHP has for a request; 0 is any.
REQUEST_TIME = (0, 86400)
# What keepalived, nginx and PHP-FPM each take as one word.
WORD = re.compile(r"[A-Za-z0-9_.-]+")
NAME_REMEDY = "Give it a name of letters, digits, dots, hyphens and underscores."
INTERFACE = re.compile(r"[A-Za-z0-9_.@-]{1,15}")
FILE = re.compile(r"(/[A-Za-z0-9_.,:=@%+-]+)+")
_BRACKETS = re.compile(r"\[(.*)\]")
_WITH_PORT = re.compile(r"(\[.*\]|[^:\s]+)[: ]([0-9]{1,5})")
_TIME = re.compile(r"([0-9.]+) ?(m?s)")
# Secrets within a text, and what is shown for them: the login of an address, and what follows a telling word.
_SECRETS = (
    (re.compile(r"://.*@"), "://"),
    (re.compile(r"(?<!\S)([^\s:/]+):\S+@"), r"\1:...@"),
    (re.compile(r"(?i)((?:pass(?:word|wd|phrase)?|pwd|secret|token|auth|key)[=:] ?)(\"[^\"]*\"|\S+)"), r"\1..."),
    (re.compile(r"(?i)((?:auth_pass|--password|--secret|--token|bearer) +)(\"[^\"]*\"|\S+)"), r"\1..."),
)
_LONGEST_QUOTE = 200
CORRECT = "Correct it, or remove it for the default."


class Problems:
    """All that was found so far."""

    def __init__(self) -> None:
        self.found: list[Problem] = []

    def add(self, item: str, message: str, remedy: str) -> None:
        self.found.append(Problem(item, message, remedy))

    def choice(
        self, item: str, key: str, value: Any, known: Sequence[str], others: Mapping[str, str] | None = None
    ) -> str:
        """One of the known words, in any case; others stand for one. The first stands in for an unknown one."""
        word = value.strip().lower() if isinstance(value, str) else None
        for one in known:
            if one.lower() in (word, (others or {}).get(word or "")):
                return one
        self.add(item, f"unknown {key} {quote(value)}.", f"Use one of: {', '.join(known)}.")
        return known[0]

    def integer(self, item: str, key: str, value: Any, allowed: tuple[int, int], default: int) -> int:
        """An empty key means that the item itself is the number."""
        least, most = allowed
        if value is None:
            return default
        number = whole(value)
        if number is None or not least <= number <= most:
            self._out_of_range(item, key, value, f"a whole number from {least} to {most}")
            return default
        return number

    def seconds(self, item: str, key: str, value: Any, allowed: tuple[float, float], default: float) -> float:
        least, most = allowed
        if value is None:
            return default
        try:
            timed = _TIME.fullmatch(value) if isinstance(value, str) else None
            number = math.nan if isinstance(value, bool) else float(timed[1] if timed else value)
            number /= 1000 if timed and timed[2] == "ms" else 1
        except (TypeError, ValueError, OverflowError):
            number = math.nan
        if not least <= number <= most:
            self._out_of_range(item, key, value, f"from {least:g} to {most:g} seconds")
            return default
        return number

    def literal(self, item: str, value: Any) -> str:
        address = ip(value)
        if not address:
            self.add(item, f"{quote(value)} is not an IP address.", address_remedy(value))
        return address

    def network(self, item: str, key: str, value: Any) -> ipaddress.IPv4Network | ipaddress.IPv6Network | None:
        """An address is a network of one."""
        try:
            return ipaddress.ip_network(value if isinstance(value, str) else "")
        except ValueError:
            self.add(
                item,
                f"{key} {quote(value)} is neither an address nor a network.".lstrip(),
                "Write 192.0.2.1, or 192.0.2.0/24 without host bits; names are not looked up.",
            )
            return None

    def _out_of_range(self, item: str, key: str, value: Any, allowed: str) -> None:
        self.add(item, f"{key} {quote(value)} is not {allowed}.".lstrip(), CORRECT)


class Entry:
    """A mapping of the inventory, of which each key is read as what it should be."""

    def __init__(
        self,
        problems: Problems,
        item: str,
        values: Mapping[str, Any],
        known: Collection[str],
        remedies: Mapping[str, str] | None = None,
    ) -> None:
        """``remedies`` are for keys that people write here, and that have no twin among the known."""
        self.problems = problems
        self.item = item
        self.values: Mapping[str, Any] = {
            key: _host_names.in_ascii(value) if key in _host_names.KEYS else value for key, value in values.items()
        }
        for key in values:
            if key not in known:
                near = meant(str(key), known)
                remedy = f"Did you mean {near}?" if near else f"Known are: {', '.join(known)}."
                self.problem(f"unknown key {quote_name(key)}.", (remedies or {}).get(key, remedy))
                if key not in (remedies or {}) and meant(str(key), known, 0.85):
                    # Its absence would be a second error.
                    self.values = {near: values[key], **self.values}

    def __contains__(self, key: str) -> bool:
        return self.values.get(key) is not None

    def problem(self, message: str, remedy: str) -> None:
        self.problems.add(self.item, message, remedy)

    def require(self, key: str, remedy: str) -> None:
        if key not in self:
            self.problem(f"no {key}.", remedy)

    def get(self, key: str, default: Any = None) -> Any:
        value = self.values.get(key)
        return default if value is None else value

    def integer(self, key: str, allowed: tuple[int, int], default: int) -> int:
        return self.problems.integer(self.item, key, self.values.get(key), allowed, default)

    def seconds(self, key: str, allowed: tuple[float, float], default: float) -> float:
        return self.problems.seconds(self.item, key, self.values.get(key), allowed, default)

    def choice(self, key: str, known: Sequence[str], default: str, others: Mapping[str, str] | None = None) -> str:
        return self.problems.choice(self.item, key, self.get(key, default), known, others)

    def boolean(self, key: str, default: bool) -> bool:
        """An empty key means that the item itself is the value."""
        value = self.values.get(key)
        if value is None or isinstance(value, bool):
            return default if value is None else value
        # An inventory in INI format, or a template, may give it as a string.
        if str(value).lower() in ("true", "yes", "on", "1", "false", "no", "off", "0"):
            return str(value).lower() in ("true", "yes", "on", "1")
        self.problem(f"{key} {quote(value)} is neither true nor false.".lstrip(), CORRECT)
        return default

    def match(self, key: str, pattern: re.Pattern[str], what: str, remedy: str, default: str = "") -> str:
        """A string of this pattern, or a number that is spelt like one."""
        value = self.values.get(key)
        if value is None:
            return default
        text = str(value) if isinstance(value, (str, int)) and not isinstance(value, bool) else ""
        if not pattern.fullmatch(text):
            self.problem(f"{key} {quote(value)} is not {what}.", remedy)
            return default
        return text

    def words(self, key: str, pattern: re.Pattern[str], what: str, remedy: str) -> list[str]:
        """Those of a list that have this pattern."""
        found = []
        for one in self.items(key):
            if isinstance(one, str) and pattern.fullmatch(one):
                found.append(one)
            else:
                self.problem(f"{key} {quote(one)} is not {what}.", remedy)
        return found

    def word(self, key: str) -> str:
        return self.match(key, WORD, "a name", "Use letters, digits, dots, hyphens and underscores.")

    def interface(self, key: str = "interface") -> str:
        return self.match(key, INTERFACE, "the name of an interface", "Write its name as the kernel does: eth0.")

    def address(self, key: str) -> str:
        return self.problems.literal(self.item, self.values[key]) if key in self else ""

    def path(self, key: str, value: Any) -> str:
        """An absolute one, without a slash at its end."""
        path = value.rstrip("/") if isinstance(value, str) else ""
        if FILE.fullmatch(path):
            return path
        self.problem(f"{key} {quote(value)} is not an absolute path.", "Write one, without spaces: /srv/app.")
        return ""

    def items(self, key: str) -> list[Any]:
        value = self.get(key, [])
        if isinstance(value, list):
            return value
        self.problem(f"{key} is not a list.", f"Write {key}: [...].")
        return []

    def mapping(self, key: str) -> dict[str, Any]:
        value = self.get(key, {})
        if isinstance(value, dict):
            return value
        self.problem(f"{key} is not a mapping.", f"Write {key}: {{...}}.")
        return {}


def mappings(problems: Problems, variable: str, value: Any, example: str) -> Iterator[tuple[str, dict[str, Any]]]:
    """The mappings of a list, each with what it is called in a report."""
    if value is None:
        return
    if not isinstance(value, list):
        problems.add(variable, "not a list.", f"Write a list of {example}.")
        return
    for index, values in enumerate(value):
        item = f"{variable}[{index}]"
        if isinstance(values, dict):
            yield item, values
        else:
            problems.add(item, f"{quote_name(values)} is not a mapping.", f"Write {example}.")


def entries(
    problems: Problems,
    variable: str,
    value: Any,
    known: Collection[str],
    example: str,
    *,
    remedies: Mapping[str, str] | None = None,
) -> Iterator[tuple[str, Entry]]:
    """The named entries of a list, each with its name."""
    for item, values in mappings(problems, variable, value, example):
        name = values.get("name")
        if isinstance(name, str) and WORD.fullmatch(name):
            yield name, Entry(problems, f'{item} "{name}"', values, known, remedies)
        else:
            problems.add(item, "no usable name.", NAME_REMEDY)
            yield "", Entry(problems, item, values, known, remedies)


def ip(value: Any) -> str:
    """The address in its canonical spelling, or an empty string; also of one in brackets, or with its prefix length."""
    # A scope would not survive the way to the other hosts.
    if not isinstance(value, str) or "%" in value:
        return ""
    try:
        found = ipaddress.ip_interface(_BRACKETS.sub(r"\1", value.strip()))
    except ValueError:
        return ""
    is_network = found.ip == found.network.network_address and found.network.num_addresses > 2
    return "" if is_network else str(found.ip)


def with_port(value: Any) -> tuple[Any, int | None]:
    """Part 192.0.2.1:80, [2001:db8::1]:80 or web1 80; anything else has no port."""
    found = _WITH_PORT.fullmatch(value.strip()) if isinstance(value, str) else None
    return (found[1], int(found[2])) if found else (value, None)


def address_remedy(value: Any) -> str:
    """What to write in place of something that is no address."""
    text = value.strip() if isinstance(value, str) else ""
    inside = next(filter(None, map(ip, [*text.split(), *re.findall(r"[0-9.]{7,}(?:/[0-9]+)?", text)])), "")
    if inside:
        return f"Write the address alone: {inside}."
    if "/" in text and ip(text.partition("/")[0]):
        return "Write the address of one host, not a network."
    if re.fullmatch(r"[0-9.]+", text):
        return "Write four numbers from 0 to 255, without leading zeros: 192.0.2.100."
    return "Write one address, in numbers: 192.0.2.100, or 2001:db8::100."


def whole(value: Any) -> int | None:
    """An inventory in INI format, or a template, may give a number as a string."""
    if isinstance(value, str) and re.fullmatch(r"\s*-?[0-9]{1,10}\s*", value):
        return int(value)
    return value if isinstance(value, int) and not isinstance(value, bool) else None


def is_acme(tls: Any) -> bool:
    return isinstance(tls, str) and tls.strip().lower() == "acme"


def quote(value: Any) -> str:
    """A value for a message. What is in the wrong place may hold secrets, so lists and mappings show their shape."""
    if isinstance(value, Mapping):
        keys = (f"{_head(str(key))}: {quote_name(one) if key == 'name' else '...'}" for key, one in value.items())
        return f"{{{', '.join(keys)}}}"
    if isinstance(value, (list, tuple, set)):
        return f"[{', '.join('...' if isinstance(one, (str, bytes)) else quote(one) for one in value)}]"
    if not isinstance(value, str):
        return repr(value)
    first, _end, more = value.partition("\n")
    shown = masked(first)
    return f'"{shown[:_LONGEST_QUOTE]}{"..." if more or len(shown) > _LONGEST_QUOTE else value[len(first) :]}"'


def quote_name(value: Any) -> str:
    """A name or a command for a message, without what follows it."""
    return quote(_head(value) if isinstance(value, str) else value)


def _head(text: str) -> str:
    """YAML reads {admin:secret} and {KEY=secret} as one key."""
    return re.sub(r"(?s)(?<=\S)([:=\s]).+", r"\1...", text)


def masked(text: str) -> str:
    """The text without what looks like a secret."""
    for pattern, shown in _SECRETS:
        text = pattern.sub(shown, text)
    return text


def paired(text: str) -> bool:
    """Tell whether every brace is closed, and none that the text did not open."""
    depth = 0
    for character in text:
        depth += {"{": 1, "}": -1}.get(character, 0)
        if depth < 0:
            return False
    return not depth


def escaped(text: str) -> str:
    """A string in double quotes, as the configurations of Apache, nginx and PHP-FPM have it."""
    inner = text.replace("\\", "\\\\").replace('"', '\\"')
    return f'"{inner}"'


def named(value: Any, name: str) -> dict[str, Any]:
    """Return the entry with this name; nothing where there is none, or no list."""
    listed = value if isinstance(value, list) else []
    return next((one for one in listed if isinstance(one, dict) and one.get("name") == name), {})
