#!/usr/bin/python
# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
"""One step by which serving applications get another user."""

from __future__ import annotations

DOCUMENTATION = r"""
module: application_user
short_description: One step by which serving applications get another user
version_added: 0.6.0
author:
  - The lvs.ha_web authors (@lvs)
description:
  - Internal to the role C(application); it may change in any release.
options:
  step:
    description:
      - On a web server, V(look) tells whose user changes, and V(begin) records that. V(copy) copies sessions, and
        V(pause) stops tasks and workers. V(hold) has requests wait and reloads Apache, V(take) gives the new user the
        latest sessions and the server's folders, V(open) lets requests in, and V(end) records the new user.
      - Where root may change a share, V(lend) gives away its files before requests wait, V(give) the newest while they
        do, and V(settle) restores the modes. V(repair) gives to an application what others own in its shares.
    type: str
    choices: [look, begin, lend, copy, pause, hold, give, take, open, settle, end, repair]
    required: true
  applications: {description: As JSON from P(lvs.ha_web.role#lookup)., type: str}
  shares:
    description: Of each C(name), C(application), C(path), C(owner), C(group) and C(mode).
    type: list
    elements: dict
    default: []
  former: {description: The numbers of the former users., type: list, elements: int, default: []}
  sessions: {description: The folder above those of the pools; empty to copy no sessions., type: str, default: ""}
  leads: {description: Whether this server copies the sessions of a share., type: bool, default: false}
  round_seconds: {description: What the last V(lend) and V(copy) took together., type: float, default: 0}
  session_keys: {description: As JSON by pool; those of sessions in the database., type: str}
attributes:
  check_mode:
    description: Changes nothing.
    support: full
  diff_mode:
    description: Shows none.
    support: none
extends_documentation_fragment:
  - lvs.ha_web.platform.linux
"""

EXAMPLES = r"""
- name: Find the applications whose user changes
  lvs.ha_web.application_user:
    step: look
    applications: "{{ applications }}"
"""

RETURN = r"""
found: {description: What had another owner., returned: by the step repair, type: list, elements: dict}
changing: {description: The applications whose user changes., returned: by the step look, type: list, elements: str}
former: {description: The numbers of their former users., returned: by the step look, type: list, elements: int}
seconds: {description: What the step took., returned: by the steps that hand over, type: float}
pools: {description: Of those of their own C(application) C(user) and C(uid)., returned: by the step look, type: list}
"""

import json
import os
import time

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.lvs.ha_web.plugins.module_utils._application.model import Application, ReleaseError
from ansible_collections.lvs.ha_web.plugins.module_utils._application.new_user import NewUsers, hand_over, repair

STEPS = ["look", "begin", "lend", "copy", "pause", "hold", "give", "take", "open", "settle", "end", "repair"]


def main() -> None:
    module = AnsibleModule(
        {
            "step": {"type": "str", "choices": STEPS, "required": True},
            "applications": {"type": "str", "no_log": True},
            "shares": {"type": "list", "elements": "dict", "default": []},
            "former": {"type": "list", "elements": "int", "default": []},
            "sessions": {"type": "str", "default": ""},
            "leads": {"type": "bool", "default": False},
            "round_seconds": {"type": "float", "default": 0},
            "session_keys": {"type": "str", "no_log": True},
        },
        supports_check_mode=True,
    )
    given, step = module.params, module.params["step"]
    umask, begun = os.umask(0o022), time.monotonic()
    try:
        applications = [Application(**one) for one in json.loads(given["applications"] or "{}").values()]
        users = NewUsers(applications, given["sessions"], given["leads"])
        if step == "look":
            module.exit_json(**users.look(given["shares"]))
        elif step == "repair":
            found = repair(given["shares"], module.check_mode)
            module.exit_json(changed=bool(found), found=found)
        elif module.check_mode:
            pass
        elif step in ("lend", "give", "settle"):
            hand_over(step, given["shares"], given["former"])
        elif step == "hold":
            users.hold(given["round_seconds"])
        elif step == "take":
            users.take(json.loads(given["session_keys"] or "{}"))
        else:
            getattr(users, step)()
    except (ReleaseError, OSError) as error:
        module.fail_json(msg=str(error))
    finally:
        os.umask(umask)
    module.exit_json(changed=True, seconds=time.monotonic() - begun)


if __name__ == "__main__":
    main()
