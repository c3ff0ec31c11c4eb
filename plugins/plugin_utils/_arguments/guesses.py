# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What somebody wanted who gave a playbook a variable that it does not read."""

from __future__ import annotations

import re
from collections.abc import Callable, Collection, Iterator

from .declared import how, options, playbooks

Alike = Callable[[list[str], list[str]], bool]
# By topic, its words, and the remedy where the playbook has no better one. Without any, the words are the user's own.
_TOPICS = {
    "host": (
        "node host hostname server limit target only director writer member machine instance master primary leader "
        "backend real_server web_server group cluster to from on exclude except skip ansible_limit",
        "To choose hosts, use --limit.",
    ),
    "undo": (
        "back rollback undo revert reverse previous failback switchback undrain downgrade cancel abort",
        "This playbook undoes nothing. Leave it out.",
    ),
    "check": (
        "check dry dry_run noop simulate pretend preview what_if test_only ansible_check_mode",
        "To see what would change, use --check.",
    ),
    "application": ("app application", "This playbook does not choose among applications. Leave it out."),
    "database": ("db database", "This playbook does not choose among databases. Leave it out."),
    "release": (
        "release",
        "Releases are made by lvs.ha_web.deploy, and lvs.ha_web.rollback returns to an earlier one.",
    ),
    "version": ("version revision rev ref tag branch commit source", ""),
    "part": ("role service component tier", ""),
    "follow": ("follow", ""),
    "tags": ("tags skip_tags", "To choose tasks, use --tags or --skip-tags."),
}
# They add nothing to a topic's word: target_host, node_name, rollback_to, check_mode.
_FILLERS = {"target", "only", "limit", "to", "from", "on", "new", "name", "id", "list", "mode", "do", "is"}
# One letter from a word of ours, and no slip of the finger.
_OTHER_WORDS = {"stage", "note", "directory", "timer", "links", "likes", "reverb", "serve"}
# Playbooks whose names, as variables, seem to switch them on.
_VERBS = ("uninstall", "drain", "restore", "deploy", "switchover", "maintenance", "rolling_update")


def remedy(playbook: str, name: str) -> str:
    """Return what to do instead, or nothing if the name suggests nothing."""
    return next(filter(None, _remedies(playbook, name)), "")


def _remedies(playbook: str, name: str) -> Iterator[str]:
    """The surest first."""
    own, taken = playbooks()[playbook]["options"], options(playbook)
    context = {"ha", "web", "lvs", *_words(playbook)} - {"site"}
    words = _words(name)
    bare = _without(words, context)
    core = _without(bare, _FILLERS)

    yield from (how(one, option) for one, option in taken.items() if _same(words, _words(one)))
    for one, option in own.items():
        yield from (how(one, option) for other in option.get("mistaken", ()) if _same(words, _words(other)))
    for one, option in own.items():
        # Without its prefix, with another, or in another order.
        if _same(sorted(_without(bare, {"restore"})), sorted(_without(_words(one), {*context, "restore"}))):
            yield how(one, option)
    yield from _of_topics(playbook, words, _same)
    yield from _of_others(words, _same)
    yield from _of_topics(playbook, bare, _same)
    # db_name and app_id are common among users' own.
    if core not in (["db"], ["database"], ["app"], ["application"]):
        yield from _of_topics(playbook, core, _same)
    yield from (how(one, option) for one, option in own.items() if _same(core, _words(one)))
    yield from (f"Run lvs.ha_web.{one}, or leave it out." for one in _VERBS if words == _words(one))

    yield from (how(one, option) for one, option in taken.items() if _slip(words, _words(one)))
    if len(words) > 1:
        yield from _of_others(words, _slip)
    if len(name) > 4:
        yield from _of_topics(playbook, words, _slip)


def _of_topics(playbook: str, words: list[str], alike: Alike) -> Iterator[str]:
    for topic, (its, usual) in _TOPICS.items():
        if any(alike(words, _words(one)) for one in its.split()):
            yield playbooks()[playbook]["instead"].get(topic, usual)


def _of_others(words: list[str], alike: Alike) -> Iterator[str]:
    for playbook, its in playbooks().items():
        tagged = ", or of site with --tags uninstall" * (playbook == "uninstall")
        for one in (one for one in its["options"] if alike(words, _words(one))):
            yield f"{one} is an argument of lvs.ha_web.{playbook}{tagged}. Run that, or leave it out."


def _without(words: list[str], others: Collection[str]) -> list[str]:
    return [word for word in words if word not in others] or words[-1:]


def _words(name: str) -> list[str]:
    return re.findall(r"[^\W_]+", re.sub(r"(?<=[a-z])(?=[A-Z])", "_", name).lower())


def _same(one: list[str], other: list[str]) -> bool:
    """But for separators and a plural."""
    return "".join(one).removesuffix("s") == "".join(other).removesuffix("s")


def _slip(given: list[str], meant: list[str]) -> bool:
    """One letter is wrong, missing, added or swapped; in a long name two. The first is right."""
    one, other = "".join(given), "".join(meant)
    return one[:1] == other[:1] and one not in _OTHER_WORDS and _within(one, other, 2 if len(other) > 10 else 1)


def _within(one: str, other: str, edits: int) -> bool:
    while one and other and one[0] == other[0]:
        one, other = one[1:], other[1:]
    if one == other or not edits:
        return one == other
    rests = [(one[1:], other), (one, other[1:]), (one[1:], other[1:])]
    if one[:2] == other[1::-1]:
        rests.append((one[2:], other[2:]))
    return any(_within(*rest, edits - 1) for rest in rests)
