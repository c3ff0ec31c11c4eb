#!/usr/bin/python
# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What an operator does with the live release of an application on one web server."""

from __future__ import annotations

DOCUMENTATION = r"""
module: live_release
short_description: Operate the live release of applications on a web server
version_added: 0.5.0
author:
  - The lvs.ha_web authors (@lvs)
description:
  - Internal to the role C(application); it may change in any release.
options:
  operation:
    description:
      - V(verify) requests the pages of C(warm) from PHP, past passwords and caches.
      - V(run) runs O(command), V(install) and V(log_out) the application's own commands of these names.
      - V(renew) replaces the secret on this server. The next release's steps bring it to the others, and into files.
      - V(maintenance) shows O(page), or ends the maintenance if that is empty. V(clear_cache) forgets cached pages.
      - V(flush) empties all caches of the applications whose data is in O(databases) or O(folders).
    type: str
    choices: [verify, run, install, log_out, renew, maintenance, clear_cache, flush]
    required: true
  applications: {description: As JSON from P(lvs.ha_web.role#lookup)., type: str, required: true}
  command: {description: For the shell., type: str}
  databases: {description: Those that were replaced., type: list, elements: str, default: []}
  folders: {description: Those that were restored., type: list, elements: str, default: []}
  timeout: {description: Seconds for a command. By default C(once_timeout)., type: int}
  page: {description: The maintenance page., type: str}
  now: {description: The controller's time in seconds since the epoch., type: int}
attributes:
  check_mode:
    description: Changes nothing, and runs no command.
    support: full
  diff_mode:
    description: Shows none.
    support: none
extends_documentation_fragment:
  - lvs.ha_web.platform.linux
"""

EXAMPLES = r"""
- name: Clear the page cache
  lvs.ha_web.live_release:
    operation: clear_cache
    applications: "{{ applications }}"
"""

RETURN = r"""
applications:
  description: For each its C(name), and C(output) of a command or of V(flush), or C(state) and C(errors) of V(verify).
  returned: success
  type: list
  elements: dict
followers: {description: The servers that catch up by themselves., returned: success, type: list, elements: str}
"""

import json
import os
from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.lvs.ha_web.plugins.module_utils._application import (
    caches,
    declared,
    maintenance,
    page_cache,
    php,
    secret,
)
from ansible_collections.lvs.ha_web.plugins.module_utils._application.commands import Commands
from ansible_collections.lvs.ha_web.plugins.module_utils._application.folders import Folders
from ansible_collections.lvs.ha_web.plugins.module_utils._application.model import HOMES, Application, ReleaseError
from ansible_collections.lvs.ha_web.plugins.module_utils._application.node import Node
from ansible_collections.lvs.ha_web.plugins.module_utils._application.visit import attempts

OPERATIONS = ["verify", "run", "install", "log_out", "renew", "maintenance", "clear_cache", "flush"]
LINES = 2000


def verify(application: Application, release: str) -> dict[str, Any]:
    if not release or maintenance.read(application)["page"]:
        return {"state": "in maintenance" if release else "not deployed", "errors": []}
    errors: list[str] = []
    for _attempt in attempts():
        statuses = {page: php.page(application, release, page)[0] for page in application.warm}
        errors = [f"answers {page} with status {status}" for page, status in statuses.items() if status >= 500]
        if not errors:
            break
    return {"state": "live", "errors": errors}


def run(application: Application, release: str, given: Mapping[str, Any]) -> str:
    commands = Commands(replace(secret.filled(application), once_timeout=given["timeout"] or application.once_timeout))
    commands.refuse_busy()
    Folders(application).require(application.mounts.values())
    if given["operation"] == "run":
        return commands.run(given["command"], release, LINES)
    if given["operation"] == "log_out":
        return commands.run(application.log_out, release)
    if not application.install:
        raise ReleaseError(f"{application.name} has no command install. Declare one, or an administrator.")
    return commands.hook("install", release)


def flush(application: Application, release: str, given: Mapping[str, Any], check_mode: bool) -> dict[str, Any]:
    if not (release and caches.concern(application, given["databases"], given["folders"])):
        return {}
    if check_mode:
        return {"changed": True}
    caches.flush(application, release)
    said = f"Emptied the caches of {application.name}."
    if application.database and not application.flush:
        said += " If it keeps one of its own outside its database, EMPTY THAT NOW, and declare the command flush."
    return {"changed": True, "output": said}


def operate(application: Application, given: Mapping[str, Any], check_mode: bool) -> dict[str, Any]:
    operation, release = given["operation"], Node(application).serving()
    if operation == "verify":
        return verify(application, release)
    if operation == "flush":
        return flush(application, release, given, check_mode)
    if not release:
        raise ReleaseError(f"{application.name} is not on this server. Run lvs.ha_web.site first.")
    if operation == "renew":
        if not check_mode:
            secret.renew(application)
        return {"changed": True}
    if operation in ("run", "install", "log_out"):
        return {"changed": True, "output": "" if check_mode else run(application, release, given)}
    switches = operation == "maintenance"
    changed = maintenance.read(application)["page"] != given["page"] if switches else bool(application.cache)
    if changed and not check_mode:
        page_cache.clear(application, release)
    if switches and not check_mode:
        maintenance.switch(application, given["page"], given["now"])
    return {"changed": changed}


def main() -> None:
    module = AnsibleModule(
        {
            "operation": {"type": "str", "choices": OPERATIONS, "required": True},
            "applications": {"type": "str", "required": True, "no_log": True},
            "command": {"type": "str"},
            "databases": {"type": "list", "elements": "str", "default": []},
            "folders": {"type": "list", "elements": "str", "default": []},
            "timeout": {"type": "int"},
            "page": {"type": "str"},
            "now": {"type": "int"},
        },
        required_if=[("operation", "run", ["command"]), ("operation", "maintenance", ["page", "now"])],
        supports_check_mode=True,
    )
    umask = os.umask(0o022)
    try:
        results = [
            {"name": name, **operate(Application(**one), module.params, module.check_mode)}
            for name, one in json.loads(module.params["applications"]).items()
        ]
        changed = any(one.get("changed") for one in results)
        module.exit_json(changed=changed, applications=results, followers=declared.followers(HOMES))
    except (ReleaseError, OSError) as error:
        module.fail_json(msg=str(error))
    finally:
        os.umask(umask)


if __name__ == "__main__":
    main()
