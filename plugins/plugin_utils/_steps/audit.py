# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What site would change, as a role's audit result. _audit/node.py describes the format."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from .model import Step
from .questions import parameters, strays

Answer = Mapping[str, Any]


def expected(more: Mapping[str, Any], steps: Sequence[Step]) -> dict[str, Any]:
    """Return what follows from the steps alone, beside what the role asks ``more``."""
    return {
        **more,
        "known": [step.name for step in steps if step.present],
        "units": [step.name for step in steps if _started(step)],
        "kept": [step.name for step in steps if step.status],
        "sysctls": {name: value for step in steps for name, value in parameters(step).items()},
    }


def compared(said: Mapping[str, Any], steps: Sequence[Step], answers: Sequence[Answer]) -> dict[str, Any]:
    """Return that, with how a host's answers differ from the steps."""
    problems = [problem for step, answer in zip(steps, answers) for problem in _problems(step, answer)]
    problems += [_problem(step.name, "exists, but is not declared") for step in strays(steps, answers)]
    # The audit reads these files, to tell the line that differs, or what a daemon makes of them.
    files = [
        {"path": step.name, "content": content.decode(errors="replace"), "secret": step.secret or not step.diff}
        for step, answer in zip(steps, answers)
        if (content := step.content) is not None
        and "missing" not in answer
        and (answer.get("edited") or "validate" in step.arguments)
    ]
    return {**said, "files": files, "problems": [*problems, *said.get("problems", ())]}


def _started(step: Step) -> bool:
    return step.kind == "unit" and step.arguments.get("state") == "started"


def _problems(step: Step, answer: Answer) -> Iterator[dict[str, str]]:
    for words in answer.get("differs", ()):
        yield _problem(step.name, words)
    if step.kind == "unit" and not answer["done"] and not _started(step):
        wished = ", ".join(f"{key} {value}".lower() for key, value in step.arguments.items() if key != "name")
        yield _problem(step.name, f"is not as declared: {wished}", aspect="services")
    if answer.get("lapsed"):
        words = "its settings are no longer in the kernel"
        yield _problem(step.name, words, aspect="kernel", remedy=f"systemctl reload {step.name}")
    if answer.get("replaced") and step.present:
        remedy = f"systemctl reload-or-restart {step.name}"
        yield _problem(step.name, f"still runs a former {step.program}", aspect="services", remedy=remedy)
    for name in answer.get("unread", ()):
        remedy = f"systemctl {'restart' if name in step.restarts else 'reload'} {name}"
        yield _problem(name, f"has not loaded {step.name} since it changed", aspect="services", remedy=remedy)


def _problem(subject: str, words: str, **more: str) -> dict[str, str]:
    return {"subject": subject, "words": words, "aspect": "rendered", **more}
