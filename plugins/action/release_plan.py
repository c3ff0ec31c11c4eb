# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
"""All of the module release_plan, which asks no host."""

from __future__ import annotations

import json
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import asdict
from itertools import chain
from pathlib import Path
from tempfile import mkdtemp
from typing import Any

from ansible import constants
from ansible.plugins.action import ActionBase

from ..module_utils._application.model import Application, ReleaseError
from ..plugin_utils._inventory import plain
from ..plugin_utils._release.moves import moves
from ..plugin_utils._release.plan import (
    Seen,
    agreed,
    findings,
    listed,
    plan,
    refuse_minority,
    refuse_second_installation,
    with_former_maintenance,
)
from ..plugin_utils._release.rename import possible_rename
from ..plugin_utils._release.secret import former_names, with_secret


class ActionModule(ActionBase):
    """What the module's documentation says."""

    _requires_connection = False

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        super().run(tmp, task_vars)
        given = plain(self._task.args)
        applications = [Application(**values) for values in json.loads(given["applications"]).values()]
        answers = {one["host"]: one["seen"] for one in given["answers"] if "seen" in one}
        names = {name for said in answers.values() for name in said}
        seen = {name: {host: said[name] for host, said in answers.items() if name in said} for name in names}
        if given["wanted"] == "audit":
            found = (findings(one.name, seen[one.name], host) for one in applications for host in given["hosts"])
            return {
                "changed": False,
                "plans": [],
                "said": {"problems": list(chain(*found, given.get("strangers", ())))},
            }
        if given["wanted"] == "list":
            return {"changed": False, "plans": [asdict(listed(x, seen[x.name], _folder())) for x in applications]}
        try:
            return {"changed": False, "plans": list(_plans(applications, seen, given, self._task.check_mode))}
        except ReleaseError as error:
            return {"failed": True, "msg": f"{error} Nothing was changed."}


def _folder() -> Path:
    """Ansible removes it when it ends."""
    return Path(mkdtemp(dir=constants.DEFAULT_LOCAL_TMP))


def _plans(
    applications: Sequence[Application], seen: Mapping[str, Seen], given: Mapping[str, Any], check: bool
) -> Iterator[dict[str, Any]]:
    wanted, copy = given["wanted"], given.get("copy")
    rename = possible_rename([one.name for one in applications], seen)
    said = {name: list(one.values()) for name, one in seen.items()}
    moving = {} if copy is False else moves(applications, said, rename)
    former = former_names(applications, seen, rename)
    for one in applications:
        try:
            its = agreed(moving.get(one.name, []), wanted, copy, given.get("absent", []))
            refuse_second_installation(one, seen[one.name], given.get("absent", []))
            if wanted != "same":
                refuse_minority(one, seen[one.name], given.get("absent", []))
            how = {"named": given.get("release", ""), "policy": given.get("dashboard_changes", "keep"), "check": check}
            made = plan(one, wanted, seen[one.name], given["hosts"], _folder(), moves=its, **how)
            made = with_former_maintenance(made, seen, rename, given["hosts"])
            yield asdict(with_secret(made, one, seen, former.get(one.name, [])))
        except ReleaseError as error:
            raise ReleaseError(f"{one.name}: {error}") from None
