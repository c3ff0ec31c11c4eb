#!/usr/bin/python
# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Reports which of several steps are pending, or makes a batch of changes."""

from __future__ import annotations

DOCUMENTATION = r"""
module: ensure
short_description: Apply a list of files, packages, users and units in one task
version_added: 0.3.0
author:
  - The lvs.ha_web authors (@lvs)
description:
  - Queries the host once about all steps, instead of one to three times for each. Then it does the steps that differ,
    in order, with validation, check mode and diff.
  - Files, directories and the starts of units travel together in one call. Ansible's own action runs for packages,
    users, files above 1 MiB, and for steps with arguments that the query cannot compare.
  - Changes are synced to disk before a unit is enabled, started or reloaded, and when the task ends.
  - A file is up to date if it is a regular file with the same content, mode, owner and group. SELinux labels and file
    system attributes are not compared.
  - A unit is up to date if it is active, enabled and masked as declared. A missing unit counts as inactive and
    disabled. If its files have changed, C(daemon-reload) runs first, also before a restart or a reload.
options:
  role:
    description:
      - The role that owns the steps, as an item of O(lvs.ha_web.found#module:roles). Give its C(name), and what
        commands, daemons and packages create. What the steps change is added, and recorded before the first change.
      - A file with C(ha-web) in its path belongs to the role. Any other file is backed up.
      - Also sets defaults. Files get owner root and mode C(0644), directories C(0755). Users are system users without a
        shell. Packages start no daemon. A copy whose C(src) ends in a slash becomes one step for each file.
    type: dict
    version_added: 0.4.0
  present:
    description: V(false) sets O(steps[].present=false) for all files and units.
    type: bool
    default: true
    version_added: 0.4.0
  reload:
    description: With V(false), units are not reloaded but listed in RV(unread).
    type: bool
    default: true
    version_added: 0.4.0
  audit:
    description: Change nothing, and return the differences in RV(said). The value is the role's further audit checks.
    type: dict
    version_added: 0.4.0
  steps:
    description: The steps. Each has one action, and any of the other keys.
    type: list
    elements: dict
    required: true
    suboptions:
      template:
        description: Arguments of M(ansible.builtin.template).
        type: dict
      copy:
        description: Arguments of M(ansible.builtin.copy).
        type: dict
      file:
        description: Arguments of M(ansible.builtin.file).
        type: dict
      systemd_service:
        description: Arguments of M(ansible.builtin.systemd_service).
        type: dict
      apt:
        description: Arguments of M(ansible.builtin.apt).
        type: dict
        version_added: 0.4.0
      user:
        description: Arguments of M(ansible.builtin.user). With C(force=false), an existing user is not changed.
        type: dict
        version_added: 0.4.0
      group:
        description: Arguments of M(ansible.builtin.group). With C(force=false), an existing group is not changed.
        type: dict
        version_added: 0.4.0
      sysctl:
        description: Sets the kernel parameters in C(values), at once and in C(sysctl_file), whose other lines stay.
        type: dict
        version_added: 0.4.0
      present:
        description: With V(false), the path is removed, or the unit is stopped and disabled before all other steps.
        type: bool
        default: true
        version_added: 0.4.0
      read_by:
        description: One or more units that read the file. A running unit is reloaded after the last step if the file is
          newer than its last reload, so the next run finishes what an interrupted one began.
        type: raw
        version_added: 0.4.0
      restarts:
        description: Like O(steps[].read_by), for units that need a restart.
        type: raw
        version_added: 0.4.0
      watch:
        description: For a unit, directories that others write to as well. It is reloaded if anything there has changed.
        type: raw
        version_added: 0.5.0
      program:
        description: Internal. For a unit, the file that it runs. If that is newer, it is reloaded or else restarted.
        type: str
        version_added: 0.6.0
      status:
        description: For a unit, a command that fails if the unit's work has been undone. The unit is then reloaded.
        type: str
        version_added: 0.4.0
      purge:
        description: For a directory, a pattern of files to remove after the last step, unless a step names them. V(**)
          includes subdirectories.
        type: str
        version_added: 0.4.0
      keep:
        description: Files that O(steps[].purge) does not remove.
        type: list
        elements: str
        version_added: 0.4.0
      diff:
        description: V(false) hides the diff, but not error messages.
        type: bool
        default: true
        version_added: 0.4.0
      each:
        description:
          - Repeats the step for each item, without a task loop's query for each. Templates see the variable C(item).
          - C({item}) and C({item[key]}) are replaced in the step's arguments and keys, also within lists and mappings.
            An argument that is only C({item[key]}) is omitted if that is null. All other braces stay, doubled ones too.
          - Nothing is replaced in the item's own text, in O(steps[].vars), or in a step without O(steps[].each).
          - Ansible expands Jinja first, so text from a variable cannot be told from text in the step. If a value may
            contain C({item}), pass it in the item.
        type: list
        elements: raw
      vars:
        description: Additional variables for O(steps[].template).
        type: dict
      secret:
        description: Hides the diff and the action's error message.
        type: bool
        default: false
      when:
        description: V(false) skips the step.
        type: bool
        default: true
  questions:
    description: Internal. The action plugin sets it.
    type: list
    elements: dict
    default: []
    version_added: 0.5.0
  checksums:
    description: Internal. The action plugin sets it.
    type: str
    version_added: 0.5.0
  changes:
    description: Internal. The action plugin sets it.
    type: list
    elements: dict
    default: []
    version_added: 0.5.0
  contents:
    description: Internal. The action plugin sets it.
    type: str
    version_added: 0.5.0
attributes:
  action:
    description: Renders templates on the controller.
    support: full
  check_mode:
    description: Reports what would change.
    support: full
  diff_mode:
    description: Shows the diff of each step that is not secret.
    support: full
extends_documentation_fragment:
  - lvs.ha_web.platform.linux
"""

EXAMPLES = r"""
- name: Configure and start the shop
  lvs.ha_web.ensure:
    steps:
      - file: {path: /etc/shop, state: directory, mode: "0755"}
      - template: {src: shop.conf.j2, dest: /etc/shop/shop.conf, mode: "0640", validate: shop --check %s}
        secret: true
        read_by: shop
      - template: {src: shop.service.j2, dest: /etc/systemd/system/shop.service, mode: "0644"}
        restarts: shop
      - systemd_service: {name: shop, state: started, enabled: true}
"""

RETURN = r"""
changed_names:
  description: The changed paths, units, packages, users and groups, in the order of the steps.
  returned: success
  type: list
  elements: str
  sample: [/etc/shop/shop.conf]
changes:
  description: The same changes in words.
  returned: success
  type: list
  elements: str
  sample: [write file /etc/shop/shop.conf, reload unit shop]
  version_added: 0.5.0
unread:
  description: The units that still need a reload, with O(reload=false).
  returned: success
  type: list
  elements: str
  sample: [shop]
  version_added: 0.4.0
said:
  description: The role's input for P(lvs.ha_web.audit_questions#filter). It may contain secrets.
  returned: with O(audit)
  type: dict
  version_added: 0.4.0
"""

import json
from base64 import b64decode
from typing import Any

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.lvs.ha_web.plugins.module_utils._found import model, node, record
from ansible_collections.lvs.ha_web.plugins.module_utils._step_changes import ValidationError, diff, make
from ansible_collections.lvs.ha_web.plugins.module_utils._step_state import answers

_ACTIONS = ("template", "copy", "file", "systemd_service", "apt", "user", "group", "sysctl")
# Steps are the action plugin's.
_STEP = {
    **{name: {"type": "dict"} for name in (*_ACTIONS, "vars")},
    **{name: {"type": "bool", "default": True} for name in ("when", "present", "diff")},
    **{name: {"type": "raw"} for name in ("read_by", "restarts", "watch")},
    **{name: {"type": "str"} for name in ("program", "status", "purge")},
    "secret": {"type": "bool", "default": False, "no_log": False},
    "each": {"type": "list", "elements": "raw"},
    "keep": {"type": "list", "elements": "str"},
}


def change(module: AnsibleModule) -> None:
    """Make the changes in order, until one fails."""
    diffs: list[dict[str, Any]] = []
    contents = map(b64decode, json.loads(module.params["contents"]))
    for made, (one, content) in enumerate(zip(module.params["changes"], contents)):
        try:
            diffs += [diff(one, content)] if one.get("diff") else []
            if not module.check_mode:
                make(one, content)
        except (node.RefusedError, OSError) as error:
            details = error.details if isinstance(error, ValidationError) else {}
            module.fail_json(msg=str(error), made=made, diff=diffs, **details)
    module.exit_json(changed=True, diff=diffs)


def query(module: AnsibleModule) -> None:
    """Record the role's previous state, and report the state of each step."""
    given = module.params
    try:
        if given["role"] and not module.check_mode:
            record.extend(model.Spec.of(given["role"]), node.execute)
        there = answers(list(zip(given["questions"], json.loads(given["checksums"]))), node.execute)
    except (node.RefusedError, OSError) as error:
        module.fail_json(msg=str(error))
    module.exit_json(changed=False, there=there)


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "steps": {"type": "list", "elements": "dict", "required": True, "options": _STEP},
            **{name: {"type": "dict"} for name in ("role", "audit")},
            **{name: {"type": "bool", "default": True} for name in ("present", "reload")},
            **{name: {"type": "list", "elements": "dict", "default": []} for name in ("questions", "changes")},
            # Lists in JSON: Ansible would search the result for each item. A short secret's checksum gives it away.
            **{name: {"type": "str", "no_log": True} for name in ("checksums", "contents")},
        },
        supports_check_mode=True,
    )
    (change if module.params["changes"] else query)(module)


if __name__ == "__main__":
    main()
