#!/usr/bin/python
# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Records and restores the state of a node before a role changed it."""

from __future__ import annotations

DOCUMENTATION = r"""
module: found
short_description: Record a node's state before a role changes it, and restore it
version_added: 0.3.0
author:
  - The lvs.ha_web authors (@lvs)
description:
  - Before its first change a role records in C(/var/lib/ha-web/found) what it is about to change, with copies of
    the files that it is going to replace. Uninstalling the role restores all of it.
  - The roles of this collection use it; see the entry point C(uninstall) of each.
requirements:
  - Debian or a relative of it, with systemd; root
options:
  state:
    description:
      - With V(recorded), missing entries are added to a role's record. Existing entries are kept.
      - With V(restored), the recorded state is restored and the records are deleted. A role without a record or
        traces is skipped.
    type: str
    choices: [recorded, restored]
    default: recorded
  key:
    description: An identifier of these O(roles), such as a hash. It is stored in the record.
    type: str
    default: ""
  roles:
    description: What each role may change. Roles are restored in this order, and their packages removed together.
    type: list
    elements: dict
    required: true
    suboptions:
      name:
        description: The role.
        type: str
        required: true
      packages:
        description: Packages that it installs. New ones are removed with their dependencies, unless others need them.
        type: list
        elements: str
        default: []
      owns:
        description:
          - Paths or globs that only this role writes; directories with their contents. Units among them are
            stopped first.
          - The form C({path, holding}) matches only files that contain the text C(holding).
        type: list
        elements: raw
        default: []
      marks:
        description: Like O(roles[].owns), further paths that show an earlier deployment of the role.
        type: list
        elements: raw
        default: []
      replaces:
        description: Files or globs that may belong to others. They are backed up in the record.
        type: list
        elements: str
        default: []
      directories:
        description: Directories that it creates. They are removed if empty.
        type: list
        elements: str
        default: []
      units:
        description: Other packages' units that it starts, stops, enables or masks.
        type: list
        elements: str
        default: []
      sysctl:
        description: Kernel parameters that it sets, with their default values.
        type: dict
        default: {}
      users:
        description: Users that it or its packages create. They are removed if all its packages are.
        type: list
        elements: str
        default: []
      groups:
        description: Groups that it or its packages create.
        type: list
        elements: str
        default: []
attributes:
  check_mode:
    description: Reports what would be done.
    support: full
  diff_mode:
    description: Lists what is done.
    support: full
  platform:
    description: Supported platforms.
    support: full
    platforms: debian
"""

EXAMPLES = r"""
- name: Record the state before installing nginx
  lvs.ha_web.found:
    roles:
      - name: nginx
        packages: [nginx]
        replaces: [/etc/nginx/nginx.conf]
        units: [nginx.service]

- name: Restore the recorded state
  lvs.ha_web.found:
    state: restored
    roles:
      - {name: nginx}
"""

RETURN = r"""
changes:
  description: What was done, or would be in check mode.
  returned: success
  type: list
  elements: str
  sample: [stop nginx.service, put back /etc/nginx/nginx.conf]
left:
  description: What was not removed although a role may have added it, and why.
  returned: success
  type: list
  elements: str
  sample: ["packages that something else needs: nftables"]
installed:
  description: The packages that are installed now.
  returned: when O(state=restored)
  type: list
  elements: str
recorded:
  description: The keys of the remaining records.
  returned: when O(state=restored)
  type: list
  elements: str
"""

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.lvs.ha_web.plugins.module_utils._found import model, node, record, restore

_LISTS = ("packages", "replaces", "directories", "units", "users", "groups")
_ROLE = {
    "name": {"type": "str", "required": True},
    **{name: {"type": "list", "elements": "str", "default": []} for name in _LISTS},
    **{name: {"type": "list", "elements": "raw", "default": []} for name in ("owns", "marks")},
    "sysctl": {"type": "dict", "default": {}},
}


def main() -> None:
    module = AnsibleModule(
        {
            "state": {"type": "str", "choices": ["recorded", "restored"], "default": "recorded"},
            "roles": {"type": "list", "elements": "dict", "required": True, "options": _ROLE},
            "key": {"type": "str", "default": "", "no_log": False},
        },
        supports_check_mode=True,
    )

    try:
        module.exit_json(**_restored(module) if module.params["state"] == "restored" else _recorded(module))
    except (node.RefusedError, OSError) as error:
        module.fail_json(msg=str(error))


def _recorded(module: AnsibleModule) -> dict[str, object]:
    changes = []
    for values in module.params["roles"]:
        spec, records = model.Spec.of(values), node.records()
        was = records[spec.name].text() if spec.name in records else ""
        if record.look(spec, module.params["key"], records, node.execute, write=not module.check_mode).text() != was:
            changes.append(f"record the state before {spec.name}")
    return _result(changes, [])


def _restored(module: AnsibleModule) -> dict[str, object]:
    records, leaving = node.records(), []
    for values in module.params["roles"]:
        spec = model.Spec.of(values)
        if spec.name in records:
            leaving.append(records[spec.name])
        elif node.traces([*spec.owns, *spec.marks]):
            leaving.append(record.look(spec, "", dict(records), node.execute, write=not module.check_mode))
    names = {one.role for one in leaving}
    staying = [one for name, one in records.items() if name not in names]
    restorer = restore.Restorer(leaving, staying, node.execute, check=module.check_mode)
    restorer.restore()
    result = _result(restorer.changes, restorer.left)
    return {**result, "installed": sorted(node.installed(node.execute)), "recorded": [one.key for one in staying]}


def _result(changes: list[str], left: list[str]) -> dict[str, object]:
    text = "".join(f"{change}\n" for change in changes)
    return {"changed": bool(changes), "changes": changes, "left": left, "diff": {"prepared": text}}


if __name__ == "__main__":
    main()
