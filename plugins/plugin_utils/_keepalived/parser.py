# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The statements of keepalived's configuration, whoever wrote it, and what they claim of the IPVS table.

Where it cannot be understood without running it (parameters, files elsewhere), it says so instead of guessing.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field
from typing import Any, NamedTuple

from ...module_utils._managed_services import Claim, located
from ...module_utils._track_paths import CONFIGURATION

FOLDER = CONFIGURATION.rpartition("/")[0]
# keepalived's own.
DEFAULT_SCHEDULER = "wlc"
DEFAULT_PERSISTENCE = "360"
# Statements that concern the table as a whole.
KEYWORDS = ("lvs_flush", "lvs_flush_on_stop", "lvs_sync_daemon", "lvs_timeouts")

_LINE = re.compile(r"(?P<where>(?P<file>[^:]+):\d+):(?P<text>.*)")
# A condition, and the name of a parameter that is defined.
_PREFIX = re.compile(r"\s*(?:@\S+\s+)?(?:\$\w+=)?")
_WORD = re.compile(r'"(?:[^"\\]|\\.)*"|[#!].*|(?:\$\{\w+\}|[^\s{}"#!])+|[{}]')


class Configuration(NamedTuple):
    """All that keepalived's files say about the table."""

    claims: list[Claim]
    unreadable: list[tuple[str, str]]  # where, and its text
    keywords: dict[str, str]  # of KEYWORDS, where
    real_servers: list[tuple[Claim, str]]  # a claim, and the address of one that serves it


@dataclass
class Statement:
    where: str
    words: list[str]
    children: list[Statement] = field(default_factory=list)

    @property
    def keyword(self) -> str:
        return self.words[0]

    @property
    def text(self) -> str:
        return " ".join(self.words)

    def named(self, *keywords: str) -> list[Statement]:
        """Return the children of these keywords."""
        return [child for child in self.children if child.keyword in keywords]

    def behind(self, *keywords: str) -> list[str] | None:
        """Return what stands behind the last child of these keywords; None where there is none."""
        found = self.named(*keywords)
        return found[-1].words[1:] if found else None

    def value(self, *keywords: str, default: str = "") -> str:
        """Return the first word of that."""
        return (self.behind(*keywords) or [default])[0]


def read(listing: str) -> Configuration:
    """Return what keepalived's configuration says about IPVS.

    Args:
        listing: the lines of all files, each as ``FILE:NUMBER:TEXT``.
    """
    all_of_them = statements(listing.splitlines())
    groups = server_groups(all_of_them)
    found = Configuration([], [], {}, [])
    for statement in all_of_them:
        keyword, values = statement.keyword, statement.words[1:]
        if keyword == "virtual_server" and values:
            _read_virtual_server(found, statement, groups)
        elif keyword.startswith("include") and values and not _is_listed(values[0]):
            found.unreadable.append((statement.where, statement.text))
        # With VS, keepalived takes away its own services alone.
        elif keyword in KEYWORDS and (keyword, values) != ("lvs_flush_on_stop", ["VS"]):
            found.keywords.setdefault(keyword, statement.where)
    return found


def parse(text: str, name: str = CONFIGURATION) -> list[Statement]:
    """Return the statements of one file."""
    return statements(f"{name}:{number}:{line}" for number, line in enumerate(text.splitlines(), 1))


def statements(lines: Iterable[str]) -> list[Statement]:
    """Return every statement, those of blocks with their children. Each line is ``FILE:NUMBER:TEXT``."""
    latest = Statement("", [""])
    blocks: list[Statement] = []
    file, found = "", []
    for line in lines:
        match = _LINE.match(line)
        if match is None:
            continue
        if match["file"] != file:
            file = match["file"]
            blocks.clear()
        statement = None
        for word in _WORD.findall(_PREFIX.sub("", match["text"], count=1)):
            if word[0] in "#!":
                break
            bare = word.removeprefix('"').removesuffix('"')
            if word == "{":
                blocks.append(latest)
                statement = None
            elif word == "}":
                del blocks[-1:]
                statement = None
            elif statement is None:
                statement = latest = Statement(match["where"], [bare])
                found.append(statement)
                if blocks:
                    blocks[-1].children.append(statement)
            else:
                statement.words.append(bare)
    return found


def having_values(found: Iterable[Statement], *keywords: str) -> list[Statement]:
    """Return the statements of these keywords, without those that have nothing behind the keyword."""
    return [one for one in found if one.keyword in keywords and len(one.words) > 1]


def server_groups(found: Iterable[Statement]) -> dict[str, list[Statement]]:
    """Return the members of each virtual_server_group, by its name."""
    groups: dict[str, list[Statement]] = {}
    for one in having_values(found, "virtual_server_group"):
        groups.setdefault(one.words[1], []).extend(one.children)
    return groups


def switched_on(words: Sequence[str] | None) -> bool:
    """Tell whether a switch is on, by what stands behind it."""
    return words is not None and not (words and words[0] in ("off", "false", "no"))


def way(words: Sequence[str]) -> dict[str, Any]:
    """Return how packets go to a server, by what stands behind lvs_method."""
    found: dict[str, Any] = {"forwarding": words[0].lower()}
    for word, following in zip(words[1:], [*words[2:], ""]):
        if word == "type":
            found["tunnel_type"] = following
        elif word == "port":
            found["tunnel_port"] = int(following)
        elif word in ("csum", "remcsum"):
            found["tunnel_checksum"] = word
    return found


def _read_virtual_server(found: Configuration, server: Statement, groups: dict[str, list[Statement]]) -> None:
    protocols = having_values(server.children, "protocol")
    protocol = protocols[-1].words[1].lower() if protocols else "udp"
    members = [Statement(server.where, server.words[1:])]
    if server.words[1] == "group":
        members = groups.get(" ".join(server.words[2:]), members)
    for member in members:
        text = server.text if member.where == server.where else f"{server.text}: {member.text}"
        try:
            claim = located(Claim(member.where, text, protocol), member.words)
        except (IndexError, ValueError):
            found.unreadable.append((member.where, text))
            continue
        found.claims.append(claim)
        found.real_servers.extend((claim, one.words[1]) for one in having_values(server.children, "real_server"))


def _is_listed(path: str) -> bool:
    """Tell whether a path that is included leads only to files that have been listed."""
    inside = not path.startswith("/") or path.startswith(f"{FOLDER}/")
    return inside and ".." not in path and path.endswith(".conf")
