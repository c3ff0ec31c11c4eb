# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""While an application's maintenance page exists, nginx answers with it. The highest serial is right."""

from __future__ import annotations

from collections.abc import Mapping
from contextlib import suppress
from pathlib import Path
from typing import Any

from .._atomic_write import replace
from .model import Application


def read(application: Application) -> dict[str, Any]:
    """``page`` is empty while the application is open."""
    serial, page = 0, ""
    with suppress(FileNotFoundError, ValueError):
        serial = int(Path(application.home, "maintenance.serial").read_bytes())
    with suppress(FileNotFoundError):
        page = Path(application.maintenance_page).read_bytes().decode(errors="replace")
    return {"serial": serial, "page": page}


def follow(application: Application, state: Mapping[str, Any]) -> None:
    """Take a state over, unless this server has a newer one."""
    own = read(application)
    if own == state or own["serial"] > state["serial"]:
        return
    if state["page"]:
        replace(application.maintenance_page, state["page"])
    else:
        Path(application.maintenance_page).unlink(missing_ok=True)
    replace(f"{application.home}/maintenance.serial", str(state["serial"]))


def switch(application: Application, page: str, now: int) -> None:
    """By the operator's command, whose clock may be behind that of the last."""
    follow(application, {"serial": max(now, read(application)["serial"] + 1), "page": page})
