#!/usr/bin/python
# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Documentation alone: the action plugin does all of it."""

from __future__ import annotations

DOCUMENTATION = r"""
module: release_plan
short_description: Plan the applications' releases
version_added: 0.4.0
author:
  - The lvs.ha_web authors (@lvs)
description:
  - Internal to the role C(application); it may change in any release.
  - Runs on the controller, where it reads and packs an application's source if that is needed.
options:
  applications: {description: As JSON from P(lvs.ha_web.role#lookup)., type: str, required: true}
  answers: {description: Each server's result of the step C(look)., type: list, elements: dict, required: true}
  hosts: {description: The servers to plan for., type: list, elements: str, required: true}
  wanted:
    description: The release that was deployed last, that of the source, the one before, or only what differs.
    type: str
    choices: [same, new, former, list, audit]
    required: true
  release: {description: With V(former) a kept release in place of the one before., type: str, default: ''}
  dashboard_changes: {description: As the argument of C(deploy)., type: str, default: keep}
  copy: {description: Whether to copy the files of a folder that moves. Without it a move is refused., type: bool}
  absent: {description: Web servers outside the run; they prevent moves., type: list, elements: str, default: []}
  strangers: {description: Findings of the shares' owners for V(audit)., type: list, elements: dict, default: []}
extends_documentation_fragment:
  - lvs.ha_web.read_only
"""

EXAMPLES = r"""
- name: Plan a rollback
  lvs.ha_web.release_plan:
    applications: "{{ applications }}"
    answers: "{{ ansible_play_hosts | map('extract', hostvars, 'looked') }}"
    hosts: "{{ ansible_play_hosts }}"
    wanted: former
"""

RETURN = r"""
plans: {description: One for each application., returned: success, type: list, elements: dict}
said: {description: The role's audit findings., returned: success, type: dict}
"""
