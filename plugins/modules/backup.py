#!/usr/bin/python
# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Backups and the steps of a restore, on one web server."""

from __future__ import annotations

DOCUMENTATION = r"""
module: backup
short_description: Make, list and restore the cluster's backups on a web server
version_added: 0.5.0
author:
  - The lvs.ha_web authors (@lvs)
description:
  - Internal to the role C(backup); it may change in any release.
options:
  operation:
    description:
      - V(look) reads what the server knows of backups. V(connect) opens the repository.
      - V(list), V(backup), V(prove) and V(prune) are those of the command C(ha-web-backup).
      - V(expire) removes old backups of O(site) from an append-only repository, on the server that has it.
      - V(find) chooses a backup of the whole site. V(plan) says what a restore would do, or refuses it.
      - V(save) backs up what the plan overwrites. V(begin) and V(end) keep visitors and backups away in between.
      - V(dump) brings a dump to the controller, V(folder) restores files, V(applications) releases and secrets.
    type: str
    choices: [look, connect, list, backup, prove, prune, expire, find, plan, save, begin, dump, folder, applications,
              end]
    required: true
  settings: {description: As JSON from P(lvs.ha_web.role#lookup)., type: str, required: true}
  create: {description: Whether V(connect) creates a repository that does not exist., type: bool, default: false}
  site: {description: From V(look)., type: str}
  request: {description: What V(find) and V(plan) are to restore., type: dict}
  plan: {description: From V(plan)., type: dict}
  item: {description: One of the plan's databases or folders., type: dict}
  applications: {description: As JSON from P(lvs.ha_web.role#lookup)., type: str}
  page: {description: The maintenance page of a restore., type: str}
  now: {description: The controller's time in seconds since the epoch., type: int}
  file: {description: Set by the action plugin., type: str}
attributes:
  action:
    description: Fetches a dump.
    support: full
  check_mode:
    description: Reads the repository, and changes nothing.
    support: full
  diff_mode:
    description: Shows none.
    support: none
extends_documentation_fragment:
  - lvs.ha_web.platform.linux
"""

EXAMPLES = r"""
- name: List the backups
  lvs.ha_web.backup:
    operation: list
    settings: "{{ settings }}"
"""

RETURN = r"""
report: {description: What was seen or done., returned: by most operations, type: str}
site: {description: The name of the cluster's backups in the repository., returned: by look, type: str}
knows_repository: {description: Whether the server has opened this repository before., returned: by look, type: bool}
copy: {description: Whether the server is one of a copy., returned: by look, type: bool}
last: {description: The times of the last backup and proof that the server knows of., returned: by look, type: dict}
problems: {description: For the audit., returned: by look, type: list, elements: dict}
identity: {description: The repository's ID., returned: by connect, type: str}
plan: {description: What is restored where., returned: by plan, type: dict}
file: {description: The dump on the controller., returned: by dump, type: str}
"""

import json
import os
import shutil
from collections.abc import Mapping
from dataclasses import asdict
from pathlib import Path
from typing import Any

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.lvs.ha_web.plugins.module_utils._application.model import Application, ReleaseError
from ansible_collections.lvs.ha_web.plugins.module_utils._backup import jobs, repository, restore, retention, status
from ansible_collections.lvs.ha_web.plugins.module_utils._backup.model import SETTINGS, BackupError, Settings
from ansible_collections.lvs.ha_web.plugins.module_utils._backup.plan import Item, Plan, Request, plan, preview
from ansible_collections.lvs.ha_web.plugins.module_utils._backup.restic import opened
from ansible_collections.lvs.ha_web.plugins.module_utils._copy import is_copy

READING = ["look", "connect", "list", "find", "plan"]
OPERATIONS = [*READING, "backup", "prove", "prune", "expire", "save", "begin", "dump", "folder", "applications", "end"]


def connect(settings: Settings, create: bool, check_mode: bool) -> dict[str, Any]:
    """A repository that is down stops no deployment. New settings that do not work replace no others."""
    if is_copy():
        return {}
    try:
        with opened(settings) as restic:
            identity, created = (restic.identity(), False) if check_mode else repository.connect(restic, create)
    except BackupError as error:
        if error.cause == "absent" and create and check_mode:
            return {"changed": True}
        words = f"{error} To begin a new one, add -e backup_new_repository=true." if error.cause == "absent" else error
        if os.path.exists(SETTINGS) and Settings.stored().access == settings.access:
            return {"report": f"WARNING: nothing is backed up. {words}"}
        raise BackupError(str(words), "The settings of backups were not changed.") from None
    return {"changed": created, "identity": identity}


def read(settings: Settings, given: Mapping[str, Any], check_mode: bool) -> dict[str, Any]:
    operation = given["operation"]
    if operation == "look":
        return {
            "site": settings.read("site"),
            "knows_repository": settings.read("repository") == settings.fingerprint,
            "copy": is_copy(),
            "last": status.last(settings),
            "problems": [] if is_copy() else list(status.problems(settings)),
        }
    if check_mode and not (shutil.which("restic") and Path(settings.state).is_dir()):
        return {"report": "The repository was not read: check mode does not install restic."}
    if operation == "connect":
        return connect(settings, given["create"], check_mode)
    if operation == "list":
        return {"report": jobs.listing(settings)}
    with opened(settings, locks=False) as restic:
        restic.identity()
        found, request = repository.catalogue(restic), Request(**given["request"])
        if operation == "find":
            return {"report": preview(restic, found, request)}
        made = plan(restic, found, request)
        return {"plan": asdict(made), "report": "\n".join(made.words)}


def change(settings: Settings, given: Mapping[str, Any]) -> dict[str, Any]:
    operation = given["operation"]
    applications = [Application(**one) for one in json.loads(given["applications"] or "{}").values()]
    if job := {"backup": jobs.back_up, "prove": jobs.prove, "prune": lambda one, _say: jobs.prune(one)}.get(operation):
        return {"report": job(settings, lambda _line: None)}
    if operation == "save":
        return {"report": restore.save_first(settings, Plan.of(given["plan"]))}
    if operation in ("begin", "end"):
        (restore.begin if operation == "begin" else restore.end)(settings, applications, given["page"], given["now"])
        return {}
    with opened(settings, locks=False) as restic:
        if operation == "folder":
            return dict(zip(("changed", "report"), restore.folder(restic, Item(**given["item"]))))
        if operation == "dump":
            restore.dump(restic, Item(**given["item"]), given["file"])
            return {"changed": False}
        restore.applications(restic, Plan.of(given["plan"]), applications)
        return {}


def main() -> None:
    module = AnsibleModule(
        {
            "operation": {"type": "str", "choices": OPERATIONS, "required": True},
            "settings": {"type": "str", "required": True, "no_log": True},
            "create": {"type": "bool", "default": False},
            "site": {"type": "str"},
            "request": {"type": "dict"},
            "plan": {"type": "dict"},
            "item": {"type": "dict"},
            "applications": {"type": "str", "no_log": True},
            "page": {"type": "str"},
            "now": {"type": "int"},
            "file": {"type": "str"},
        },
        supports_check_mode=True,
    )
    given, umask = module.params, os.umask(0o022)
    try:
        settings = Settings(**json.loads(given["settings"]))
        if given["operation"] == "expire":
            changed, report = retention.prune(settings, given["site"], module.check_mode)
            module.exit_json(changed=changed, report=report)
        if given["operation"] in READING:
            module.exit_json(**read(settings, given, module.check_mode))
        module.exit_json(**{"changed": True, **({} if module.check_mode else change(settings, given))})
    except (BackupError, ReleaseError, OSError) as error:
        module.fail_json(msg=str(error))
    finally:
        os.umask(umask)


if __name__ == "__main__":
    main()
