# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""A block of keepalived.conf, taken apart word by word; what nobody has taken is left as lines."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator, Sequence
from typing import Any

from .._keepalived.parser import Statement, parse, switched_on


def top_level(name: str, text: str) -> list[Statement]:
    """Return the blocks and statements of a file that stand in no other."""
    found = parse(text, name)
    inside = {id(child) for one in found for child in one.children}
    return [one for one in found if id(one) not in inside]


def within(blocks: Sequence[Statement], keyword: str) -> list[Statement]:
    """Return what stands in the blocks of this keyword."""
    return [child for one in blocks if one.keyword == keyword for child in one.children]


def lines(one: Statement, depth: int = 0) -> Iterator[str]:
    """Yield a statement as keepalived.conf has it."""
    words = " ".join(f'"{word}"' if " " in word or '"' in word else word for word in one.words)
    yield "    " * depth + words + (" {" if one.children else "")
    for child in one.children:
        yield from lines(child, depth + 1)
    if one.children:
        yield "    " * depth + "}"


class Block:
    """What is taken is known; the last of several counts, as for keepalived."""

    def __init__(self, children: Sequence[Statement]) -> None:
        self._left = list(children)

    def take(self, *keywords: str) -> list[Statement]:
        """Take all statements of these keywords."""
        taken = [one for one in self._left if one.keyword in keywords]
        self._left = [one for one in self._left if one.keyword not in keywords]
        return taken

    def inside(self, keyword: str) -> list[Statement]:
        """Take the blocks of this keyword and return what stands in them."""
        return within(self.take(keyword), keyword)

    def put_back(self, statements: Sequence[Statement]) -> None:
        """Leave after all what has been taken."""
        self._left += statements

    def words(self, *keywords: str) -> list[str] | None:
        """Take a statement and return what stands behind its keyword; None where there is none."""
        taken = self.take(*keywords)
        return taken[-1].words[1:] if taken else None

    def says(self, keyword: str) -> bool:
        """Take a switch and return whether it is on."""
        return switched_on(self.words(keyword))

    def switches(self, **wanted: str) -> dict[str, bool]:
        """Take switches; return by key those that are on."""
        return {key: True for key, keyword in wanted.items() if self.says(keyword)}

    def user(self) -> dict[str, str]:
        """Take who runs a script, with the group, and return it as the key ``user``; empty where nobody is named."""
        words = self.words("user")
        return {"user": " ".join(words)} if words else {}

    def values(self, **wanted: tuple[str, Callable[[str], Any]]) -> dict[str, Any]:
        """Take statements of one word each; return by key those that are there: ``key=(keyword, type)``."""
        found = {key: (self.words(keyword), read) for key, (keyword, read) in wanted.items()}
        return {key: read(words[0]) for key, (words, read) in found.items() if words}

    def hooks(self, **wanted: str) -> dict[str, Any]:
        """Take commands; return by key those that are there, with the user who runs them."""
        found: dict[str, Any] = {}
        for key, keyword in wanted.items():
            words = self.words(keyword)
            if words:
                run = command(words[0])
                found[key] = {"command": run, "user": " ".join(words[1:])} if len(words) > 1 else run
        return found

    def raw(self) -> dict[str, list[str]]:
        """Return what is left as the key ``raw``; empty where nothing is."""
        left = [line for one in self._left for line in lines(one)]
        return {"raw": left} if left else {}


def command(text: str) -> str:
    """Return a command with the path of its program, which keepalived looks for."""
    words = text.split()
    return " ".join(words if not words or "/" in words[0] else [f"/usr/bin/{words[0]}", *words[1:]])


def unescaped(text: str) -> str:
    """Return a quoted word without the backslashes before its quotes and backslashes."""
    return re.sub(r'\\(["\\])', r"\1", text)


def number(text: str) -> int | float:
    """Return a whole number as one."""
    value = float(text)
    return int(value) if value == int(value) else value
