# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Lines for the operator's report: one for each kind of change, with its places."""

from __future__ import annotations

_SHOWN = 10


class Notes:
    def __init__(self) -> None:
        self._places: dict[str, list[str]] = {}

    def add(self, words: str, place: str) -> None:
        places = self._places.setdefault(words, [])
        if len(places) <= _SHOWN and place not in places:
            places.append(place)

    def once(self, words: str, line: int) -> None:
        self._places.setdefault(words, [f"first in line {line}"])

    def lines(self) -> list[str]:
        return [
            f"{words}: {', '.join(places[:_SHOWN])}{' and more' if places[_SHOWN:] else ''}"
            for words, places in self._places.items()
        ]
