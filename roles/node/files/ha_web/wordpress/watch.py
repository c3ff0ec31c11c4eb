# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Looks at each WordPress whose time has come, or whose release or settings have changed."""

from __future__ import annotations

from collections.abc import Collection
from contextlib import suppress

from ansible_collections.lvs.ha_web.plugins.module_utils._application import declared, live
from ansible_collections.lvs.ha_web.plugins.module_utils._metrics import publish

from ..releases.settings import Settings
from . import record
from .look import look
from .record import LATEST_S, Record


def watch(settings: Settings, heard: Collection[str], now: float) -> None:
    last, records = record.read(settings.wordpress), {}
    for application in (one for one in declared.applications(settings.homes) if one.list_updates):
        one = last.get(application.name, Record())
        about = f"{live.release(application)} {application.security_releases} {declared.digest(application)}"
        # The clock may have been set back.
        if one.about != about or not now < one.due <= now + LATEST_S:
            one = look(settings, application, one, heard, now)
            one.about = about
        if one.version:
            records[application.name] = one
    if records or last:
        publish(settings.textfile, record.metrics(records, now))
    if records != last:
        with suppress(OSError):
            record.write(settings.wordpress, records)
