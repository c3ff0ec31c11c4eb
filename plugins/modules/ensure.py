#!/usr/bin/python
# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Looks which of several steps are left to do."""

from __future__ import annotations

DOCUMENTATION = r"""
module: ensure
short_description: Several actions in one task, of which only those run that have something to do
version_added: 0.3.0
author:
  - The lvs.ha_web authors (@lvs)
description:
  - Files, directories and units of a role are mostly as they shall be. This asks the host once about all of them, in
    place of one to three calls for each, and then runs Ansible's own actions for what differs, in the order of steps.
  - All but kernel parameters is written by these actions, with their check before a file is replaced, their check mode
    and their differences.
  - What is changed is on the disk before a unit is enabled, started or reloaded, and when the task ends.
  - A file is taken for done when it is a regular file of the same content, mode, owner and group. Labels of
    SELinux and attributes of file systems are not compared.
  - A unit is taken for done when it is active, enabled and masked as wished, and systemd has read its files since they
    changed. Where it has not, it does, also before a restart or a reload. One that is not there is neither active nor
    enabled.
options:
  role:
    description:
      - The role whose steps these are, as an item of O(lvs.ha_web.found#module:roles). It needs a C(name), and what
        commands, daemons and packages create. All that the steps change is added, and written down before they do.
      - A file with C(ha-web) in its path is the role's own. Of any other a copy is kept.
      - Files then belong to root with mode C(0644), and directories with C(0755), unless a step says otherwise. Users
        are the system's, without a shell. Packages start no daemon. The copy of a C(src) that ends in a slash is a step
        for each file.
    type: dict
    version_added: 0.4.0
  present:
    description: Where it is false, so is O(steps[].present) of all files and units.
    type: bool
    default: true
    version_added: 0.4.0
  reload:
    description: Where it is false, units are not reloaded, but named in RV(unread).
    type: bool
    default: true
    version_added: 0.4.0
  audit:
    description:
      - Changes nothing, and returns in RV(said) how the host differs from the steps of a role. Its value is what else
        the role asks of the audit.
    type: dict
    version_added: 0.4.0
  steps:
    description:
      - What to do. Each is an action, and what else is named below.
    type: list
    elements: dict
    required: true
    suboptions:
      template:
        description: As M(ansible.builtin.template).
        type: dict
      copy:
        description: As M(ansible.builtin.copy).
        type: dict
      file:
        description: As M(ansible.builtin.file).
        type: dict
      systemd_service:
        description: As M(ansible.builtin.systemd_service).
        type: dict
      apt:
        description: As M(ansible.builtin.apt).
        type: dict
        version_added: 0.4.0
      user:
        description: As M(ansible.builtin.user). With C(force=false), one that is there stays as it is.
        type: dict
        version_added: 0.4.0
      group:
        description: As M(ansible.builtin.group). With C(force=false), one that is there stays as it is.
        type: dict
        version_added: 0.4.0
      sysctl:
        description:
          - Sets the kernel parameters in C(values), now and in C(sysctl_file). Other lines of the file stay.
        type: dict
        version_added: 0.4.0
      present:
        description: Where it is false, the path is removed, or the unit is stopped and disabled before all other steps.
        type: bool
        default: true
        version_added: 0.4.0
      read_by:
        description:
          - A unit or several that read the file. One that runs is reloaded after the last step, if the file is newer
            than its last reload. So what a run has written before it was cut short is read in the next.
        type: raw
        version_added: 0.4.0
      restarts:
        description: As O(steps[].read_by), for units that read it only when they start.
        type: raw
        version_added: 0.4.0
      watch:
        description: Of a unit, folders in which others write too. It is reloaded when anything there has changed.
        type: raw
        version_added: 0.5.0
      status:
        description: Of a unit, a command that fails where its work has been undone. Then the unit is reloaded.
        type: str
        version_added: 0.4.0
      purge:
        description:
          - Of a directory, a pattern of files that are removed after the last step, unless a step names them. V(**)
            also looks into its folders.
        type: str
        version_added: 0.4.0
      keep:
        description: Files of the directory that O(steps[].purge) leaves alone.
        type: list
        elements: str
        version_added: 0.4.0
      diff:
        description: Where it is false, the difference is hidden, and the words of a failure are not.
        type: bool
        default: true
        version_added: 0.4.0
      each:
        description:
          - A list, for each item of which the step is taken. In arguments, C({item}) stands for the item, and
            C({item[key]}) for what it has there; templates see it as C(item).
          - A loop of the task would ask the host for each item.
        type: list
        elements: raw
      vars:
        description: Variables of O(steps[].template), besides those of the task.
        type: dict
      secret:
        description: Shows neither the difference nor the words of a failure.
        type: bool
        default: false
      when:
        description: Leaves the step out where it is false.
        type: bool
        default: true
      wanted:
        description: For the action plugin alone, which gives it to the module.
        type: dict
      checksum:
        description: For the action plugin alone, which gives it to the module.
        type: str
attributes:
  action:
    description: Renders templates on the controller.
    support: full
  check_mode:
    description: Says what would change.
    support: full
  diff_mode:
    description: Shows the differences of all steps that are no secret.
    support: full
extends_documentation_fragment:
  - lvs.ha_web.platform.linux
"""

EXAMPLES = r"""
- name: Write the unit and its settings, and run it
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
  description: Paths and units that have been changed, in the order of the steps.
  returned: success
  type: list
  elements: str
  sample: [/etc/shop/shop.conf]
unread:
  description: The units that are left to be reloaded, with O(reload=false).
  returned: success
  type: list
  elements: str
  sample: [shop]
  version_added: 0.4.0
said:
  description: What the role says to P(lvs.ha_web.audit_questions#filter). It may hold secrets.
  returned: with O(audit)
  type: dict
  version_added: 0.4.0
"""

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.lvs.ha_web.plugins.module_utils import _sysctl
from ansible_collections.lvs.ha_web.plugins.module_utils._found import model, node, record
from ansible_collections.lvs.ha_web.plugins.module_utils._step_state import answers

_ACTIONS = ("template", "copy", "file", "systemd_service", "apt", "user", "group", "sysctl")
# The module reads wanted, checksum and sysctl. All else that a user gives is the action plugin's.
_STEP = {
    **{name: {"type": "dict"} for name in (*_ACTIONS, "vars", "wanted")},
    **{name: {"type": "bool", "default": True} for name in ("when", "present", "diff")},
    **{name: {"type": "raw"} for name in ("read_by", "restarts", "watch")},
    **{name: {"type": "str"} for name in ("status", "purge")},
    "secret": {"type": "bool", "default": False, "no_log": False},
    "each": {"type": "list", "elements": "raw"},
    "keep": {"type": "list", "elements": "str"},
    # Of secrets as well, and some can be guessed.
    "checksum": {"type": "str", "no_log": True},
}


def main() -> None:
    """Write down what the role finds, and say of each step whether it is done; or set kernel parameters."""
    module = AnsibleModule(
        argument_spec={
            "steps": {"type": "list", "elements": "dict", "required": True, "options": _STEP},
            **{name: {"type": "dict"} for name in ("role", "audit")},
            **{name: {"type": "bool", "default": True} for name in ("present", "reload")},
        },
        supports_check_mode=True,
    )
    run = node.runner(module)
    steps = module.params["steps"]
    parameters = [one["sysctl"] for one in steps if one["sysctl"]]
    try:
        if module.params["role"] and not module.check_mode:
            record.extend(model.Spec.of(module.params["role"]), run)
        for one in () if module.check_mode else parameters:
            _sysctl.apply(one["sysctl_file"], one["values"])
        there = answers([(one["wanted"], one["checksum"]) for one in steps if one["wanted"]], run)
    except (node.RefusedError, OSError) as error:
        module.fail_json(msg=str(error))
    module.exit_json(changed=bool(parameters), there=there)


if __name__ == "__main__":
    main()
