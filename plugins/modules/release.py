#!/usr/bin/python
# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
"""One step of a release on one web server."""

from __future__ import annotations

DOCUMENTATION = r"""
module: release
short_description: One step of an application's release on a web server
version_added: 0.4.0
author:
  - The lvs.ha_web authors (@lvs)
description:
  - Internal to the role C(application); it may change in any release.
options:
  step:
    description:
      - V(look) reads the server's releases. V(prepare) unpacks a release, V(warm) tries it, V(hold) holds requests,
        V(once) runs its command, V(switch) schedules the switch, and V(finish) waits for it and cleans up.
      - V(try) tries what the inventory changes in the live release, in a twin of it.
      - Before the switch, V(abort) leaves all as it was.
      - V(fetch) brings the archive of a server that has it to the controller.
      - V(secret) returns the application's secret, or a new one. Its task needs C(no_log).
      - Where folders move, V(begin) checks and records that, and V(copy) copies their files.
      - After a server's reload, V(settle) removes what is no longer declared. V(close) ends a run of all servers.
    type: str
    choices: [look, fetch, secret, begin, copy, try, prepare, warm, hold, once, switch, finish, abort, settle, close]
    required: true
  applications: {description: As JSON from P(lvs.ha_web.role#lookup)., type: str, required: true}
  declared: {description: The names of all declared applications., type: list, elements: str, default: []}
  plan: {description: From M(lvs.ha_web.release_plan)., type: dict}
  archive: {description: The release on the controller to send or fetch., type: str}
  into: {description: With V(fetch) a folder of the controller for the changes from the dashboard., type: str}
  secret: {description: For a server that lacks the application's newest secret., type: str, default: ""}
  leads: {description: Whether this server fills new shared folders and runs the command., type: bool, default: false}
  moment: {description: C(at) is when to switch and C(lead) the longest wait. By default at once., type: dict}
attributes:
  action:
    description: Sends and fetches the archive.
    support: full
  check_mode:
    description: Changes nothing.
    support: full
  diff_mode:
    description: Shows none, as files may hold secrets.
    support: none
extends_documentation_fragment:
  - lvs.ha_web.platform.linux
"""

EXAMPLES = r"""
- name: Read the installed releases
  lvs.ha_web.release:
    step: look
    applications: "{{ applications }}"
"""

RETURN = r"""
seen: {description: The live and the kept releases by application., returned: by the step look, type: dict}
followers: {description: Servers that catch up by themselves., returned: by the step look, type: list, elements: str}
words: {description: What was written., returned: by the step fetch with O(into), type: list, elements: str}
output: {description: The last lines of the command., returned: by the step once, type: str}
secret: {description: The application's secret., returned: by the step secret, type: str}
switched: {description: The time of the switch in seconds since the epoch., returned: by the step finish, type: float}
"""

import json
import os
import shutil
import time
from collections.abc import Mapping
from typing import Any

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.lvs.ha_web.plugins.module_utils._application import declared, php, secret, store, turn
from ansible_collections.lvs.ha_web.plugins.module_utils._application.model import (
    HOMES,
    Application,
    Move,
    ReleaseError,
)
from ansible_collections.lvs.ha_web.plugins.module_utils._application.node import Node, undeclared

OF_A_PLAN = ["fetch", "secret", "begin", "copy", "try", "prepare", "warm", "hold", "once", "switch", "finish", "abort"]
STEPS = ["look", *OF_A_PLAN, "settle", "close"]


def take(application: Application, given: Mapping[str, Any]) -> dict[str, Any]:
    """Take a step of a plan, and return what it tells."""
    node, step, plan, moment = Node(application), given["step"], given["plan"], given["moment"]
    # A clock that is wrong costs no more than the lead.
    delay = min(max(moment["at"] - time.time(), 0), moment["lead"]) if moment else 0
    if step == "fetch":
        # Into the private folder of the user who has logged in.
        shutil.copyfile(store.whole_archive(application, plan["release"]), given["archive"])
    elif step == "secret":
        return {"secret": secret.tell(f"{HOMES}/{plan['secret_of']}") if plan["secret_of"] else secret.generate()}
    elif step == "begin":
        return {"changed": node.folders.begin([Move(**one) for one in plan["moves"]])}
    elif step == "copy":
        return {"changed": node.folders.copy() > 0}
    elif step == "try":
        node.try_changes(plan, given["secret"])
    elif step == "prepare":
        node.prepare(plan, given["archive"], given["leads"], given["secret"])
    elif step == "warm":
        node.warm(plan)
    elif step == "hold":
        node.hold(plan)
    elif step == "once":
        return {"output": node.once(plan)}
    elif step == "switch":
        node.switch(plan, delay)
    elif step == "finish":
        return {"switched": node.finish(plan, delay)}
    else:
        node.abort(plan)
    return {}


def run(given: Mapping[str, Any], check_mode: bool) -> dict[str, Any]:
    step = given["step"]
    applications = {name: Application(**one) for name, one in json.loads(given["applications"]).items()}
    nodes = {name: Node(one) for name, one in applications.items()}
    others = dict(undeclared(HOMES, [*nodes, *given["declared"]]))
    if step == "look":
        version = php.version()
        seen = {name: {**node.look(), "php": version} for name, node in nodes.items()}
        # A new application may be an old one under another name.
        renamed = others if not all(one["in_service"] for one in seen.values()) else {}
        seen |= {name: node.in_service() for name, node in renamed.items()}
        return {"seen": seen, "followers": declared.followers(HOMES)}
    if check_mode:
        return {"changed": step in OF_A_PLAN}
    if step in OF_A_PLAN:
        with turn.taken(applications[given["plan"]["name"]]):
            return {"changed": True, **take(applications[given["plan"]["name"]], given)}
    changed = [one.retire() for one in others.values() if step == "close"]
    for name, node in nodes.items():
        with turn.taken(applications[name]):
            changed.append(bool(node.close() if step == "close" else node.settle()))
    return {"changed": any(changed)}


def main() -> None:
    module = AnsibleModule(
        {
            "step": {"type": "str", "choices": STEPS, "required": True},
            "applications": {"type": "str", "required": True, "no_log": True},
            "declared": {"type": "list", "elements": "str", "default": []},
            "plan": {"type": "dict"},
            "archive": {"type": "str"},
            "into": {"type": "str"},
            "secret": {"type": "str", "default": "", "no_log": True},
            "leads": {"type": "bool", "default": False},
            "moment": {"type": "dict"},
        },
        required_if=[("step", step, ["plan"]) for step in OF_A_PLAN],
        supports_check_mode=True,
    )
    umask = os.umask(0o022)
    try:
        module.exit_json(**run(module.params, module.check_mode))
    except (ReleaseError, OSError) as error:
        module.fail_json(msg=str(error))
    finally:
        os.umask(umask)


if __name__ == "__main__":
    main()
