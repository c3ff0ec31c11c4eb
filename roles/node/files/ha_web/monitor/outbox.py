# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Which messages are due: one for each cause that lasts, reminders, and one when it is over; nothing here asks."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import NamedTuple

from .findings.causes import Cause
from .findings.model import LEVELS, Finding

LASTING = 45.0  # seconds until a fault is told: longer than the errors of a failover stay in the figures
DEPLOYING = 600.0  # the same for a host that cannot send: a run starts their units minutes apart
_CANNOT_SEND = ("mail_failing", "webhook_failing", "heartbeat_failing")
OVER = 15.0  # seconds without it until its end is told
LEFT = 300.0  # seconds after which a consequence that has outlived its cause is a fault of its own


class Told(NamedTuple):
    """The message that has told of an alert."""

    level: str
    text: str
    as_cause: bool


class Letter(NamedTuple):
    """A message, and all that has been told once it is sent."""

    event: str  # "fault", "reminder", "resolved" or "test"
    level: str  # "critical", "warning" or "ok"
    subject: str
    body: str
    told: dict[str, Told]


def _alerts(*found: Finding) -> set[str]:
    """Return what stays the same while the words of findings change."""
    labels = ({"code": one.code, **alert} for one in found for alert in one.alerts)
    return {" ".join(f"{name}={value}" for name, value in sorted(one.items())) for one in labels}


class Outbox:
    """Knows what has been told, by alert, and since when this host finds what."""

    def __init__(self, reminder: Mapping[str, float]) -> None:
        self.told: dict[str, Told] = {}
        self.reminded = 0.0  # or when the first of the worst faults was told
        self._reminder = reminder
        self._causes: Sequence[Cause] = ()
        self._now = 0.0
        self._since: dict[tuple[str, str], float] = {}

    def see(self, causes: Sequence[Cause], now: float) -> None:
        """Take note of what is wrong now."""
        self._causes, self._now = causes, now
        present = {alert for one in causes for alert in _alerts(one.finding, *one.consequences)}
        facts = [
            *(("cause", alert) for one in causes for alert in _alerts(one.finding)),
            *((one.level, alert) for one in causes for alert in _alerts(one.finding)),
            *(("gone", alert) for alert in self.told if alert not in present),
        ]
        self._since = {fact: self._since.get(fact, now) for fact in facts}
        # What follows later from a cause that was told belongs to its message.
        for one in causes:
            for first in self._messages(one)[:1]:
                self.told = dict.fromkeys(_alerts(*one.consequences), first._replace(as_cause=False)) | self.told

    def due(self) -> Letter | None:
        """Return the next message."""
        for one in self._causes:
            if any(self._is_news(alert, one) for alert in _alerts(one.finding)):
                return self._letter(one)
        for text in sorted({one.text for one in self.told.values()}):
            if all(self._lasts("gone", alert, OVER) for alert, one in self.told.items() if one.text == text):
                left = _list("Still wrong", [one.finding.text for one in self._causes])
                rest = {alert: one for alert, one in self.told.items() if one.text != text}
                return Letter("resolved", "ok", f"Resolved: {text}", f"This is over: {text}\n{left}", rest)
        return self._remind()

    def sent(self, letter: Letter) -> None:
        """Take note that a message has been delivered."""
        levels = {one.level for one in self.told.values()}
        if letter.event == "reminder" or (letter.event == "fault" and not levels & {"critical", letter.level}):
            self.reminded = self._now
        self.told = letter.told

    def _remind(self) -> Letter | None:
        """Return one for all faults that last."""
        lasting = [(one, {told.level for told in self._messages(one)}) for one in self._causes if self._messages(one)]
        levels = {one.level if "critical" in told else "warning" for one, told in lasting}
        if not any(0 < self._reminder.get(level, 0) <= self._now - self.reminded for level in levels):
            return None
        found = [one.finding for one, _told in lasting]
        more = f" And {len(found) - 1} more." if len(found) > 1 else ""
        body = "\n".join(f"Still wrong: {one.text}\n{one.remedy}\n" for one in found)
        return Letter("reminder", min(levels, key=LEVELS.index), f"Reminder: {found[0].text}{more}", body, self.told)

    def _messages(self, cause: Cause) -> list[Told]:
        return [self.told[alert] for alert in sorted(_alerts(cause.finding)) if alert in self.told]

    def _lasts(self, what: str, alert: str, seconds: float) -> bool:
        return self._now - self._since.get((what, alert), self._now) >= seconds

    def _is_news(self, alert: str, cause: Cause) -> bool:
        if not (told := self.told.get(alert)):
            return self._lasts("cause", alert, DEPLOYING if cause.finding.code in _CANNOT_SEND else LASTING)
        worse = told.level != "critical" and cause.level == "critical" and self._lasts("critical", alert, LASTING)
        return worse or (not told.as_cause and self._lasts("cause", alert, LEFT))

    def _letter(self, cause: Cause) -> Letter:
        level, text = cause.level, cause.finding.text
        # It takes the place of earlier messages about the same cause, so that its end is told once.
        earlier = {one.text for one in self._messages(cause) if one.as_cause}
        covered = _alerts(*cause.consequences) | {alert for alert, one in self.told.items() if one.text in earlier}
        told = dict(self.told)
        # An alert may stand in two causes. What was told of it stays told, or they would take turns for ever.
        for alert in covered | (own := _alerts(cause.finding)):
            before = told.get(alert, Told(level, text, False))
            told[alert] = Told(
                "critical" if before.level == "critical" else level, text, before.as_cause or alert in own
            )
        below = _list("Consequences", [one["text"] for one in cause.shown()["consequences"]])
        body = f"{text}\n\n{cause.finding.remedy}\n{below}"
        return Letter("fault", level, f"{level.capitalize()}: {text}", body, told)


def _list(title: str, lines: Sequence[str]) -> str:
    return f"\n{title}:\n" + "".join(f"- {line}\n" for line in lines) if lines else ""
