#!/usr/bin/python
# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Documentation alone: the action plugin does all of it."""

from __future__ import annotations

DOCUMENTATION = r"""
module: audit_steps
short_description: Compare the steps of all roles with a host in one call
version_added: 0.6.0
author:
  - The lvs.ha_web authors (@lvs)
description:
  - Internal to the playbook C(audit); it may change in any release.
  - With the variable C(__audit_postponed), M(lvs.ha_web.ensure) leaves the query of an audit to this module.
options:
  roles: {description: Each role's audit result., type: dict, required: true}
extends_documentation_fragment:
  - lvs.ha_web.read_only
  - lvs.ha_web.platform
"""

EXAMPLES = r"""
- name: Compare the steps of all roles with the host
  lvs.ha_web.audit_steps:
    roles: "{{ audit_roles }}"
  no_log: true
"""

RETURN = r"""
roles: {description: The same with what differs. It may contain secrets., returned: success, type: dict}
"""
