# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What each playbook takes, and a given value as its declaration means it."""

from __future__ import annotations

import math
import re
from collections.abc import Container, Mapping
from functools import cache
from pathlib import Path
from typing import Any

import yaml
from ansible.template import Templar

from .._inventory import plain

COLLECTION = Path(__file__).parents[3]
Option = Mapping[str, Any]
# What Ansible's filter bool takes.
_TRUTH = dict.fromkeys(("true", "yes", "on", "1"), True) | dict.fromkeys(("false", "no", "off", "0"), False)


@cache
def playbooks() -> dict[str, dict[str, Any]]:
    text = (COLLECTION / "meta/arguments.yml").read_text(encoding="utf-8")
    found = yaml.load(text, Loader=getattr(yaml, "CSafeLoader", yaml.SafeLoader))
    return {name: {"options": {}, "borrows": [], "instead": {}, **one} for name, one in found.items()}


def owners(name: str) -> list[str]:
    """Return the playbooks that declare an argument."""
    return [playbook for playbook, one in playbooks().items() if name in one["options"]]


def options(playbook: str) -> dict[str, Option]:
    """Return all that a playbook reads: its own, and those it borrows."""
    one = playbooks()[playbook]
    return {**one["options"], **{name: playbooks()[owners(name)[0]]["options"][name] for name in one["borrows"]}}


def how(name: str, option: Option) -> str:
    """Return how to give it, and what it means."""
    return f"Write -e {name}=VALUE. " + re.sub(r"\b[COV]\(([^)]*)\)", r"\1", option["description"])


def argument(name: str, option: Option, templar: Templar, explicit: Container[str] = ()) -> Any:
    """Return the value, or else the default, or else None; raise ValueError with what is wrong.

    ``explicit`` has the names that -e and the import give.
    """
    if option.get("explicit") and name not in explicit:
        return option.get("default")
    variables = templar.available_variables
    # In a mapping, so that a value of omit leaves it undefined.
    given = plain(templar.template({name: variables[name]})) if name in variables else {}
    return value(given[name], option) if given else option.get("default")


def value(given: Any, option: Option) -> Any:
    """Return it in the declared type; raise ValueError with what is wrong. No message repeats it: it may be secret."""
    kind = option.get("type", "str")
    if given is None or (isinstance(given, str) and not given.strip()):
        # A shell variable that was not set must not come to mean the default, which may be "all".
        if kind == "path" or option.get("default") == [] or ("default" not in option and kind != "list"):
            return option.get("default")
        raise ValueError("is empty.")
    if kind == "list":
        return _names(given)
    if isinstance(given, (list, dict)):
        raise ValueError("is a list or a mapping, and must be one value.")
    word = str(given).lower()
    if kind == "bool":
        if word not in _TRUTH:
            raise ValueError("is neither true nor false, nor yes, no, on or off.")
        return _TRUTH[word]
    if kind in ("int", "float"):
        return _number(word, option)
    if "choices" in option and word not in option["choices"]:
        raise ValueError(f"is not one of {', '.join(option['choices'])}.")
    return word if "choices" in option else str(given)


def _names(given: Any) -> list[str]:
    if not isinstance(given, (list, dict)):
        # Also -e name=[a,b], of which Ansible makes a string.
        return re.findall(r"""[^\s,'"]+""", re.sub(r"^\s*\[(.*)\]\s*$", r"\1", str(given)))
    if isinstance(given, dict) or any(isinstance(one, (list, dict)) for one in given):
        raise ValueError("is no list of names.")
    return [str(one) for one in given]


def _number(word: str, option: Option) -> float:
    whole = option["type"] == "int"
    try:
        number = float(word)
    except ValueError:
        number = math.nan
    if not math.isfinite(number) or (whole and not number.is_integer()):
        raise ValueError(f"is not a {'whole ' * whole}number without a unit.")
    if number < option.get("min", number):
        raise ValueError(f"is less than {option['min']}.")
    if number > option.get("max", number):
        raise ValueError(f"is more than {option['max']}.")
    return int(number) if number.is_integer() else number
