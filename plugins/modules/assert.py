#!/usr/bin/python
# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Check conditions. The action plugin does the work."""

from __future__ import annotations

DOCUMENTATION = r"""
module: assert
short_description: Check conditions, and print an error only once
version_added: 0.5.0
author:
  - The lvs.ha_web authors (@lvs)
description:
  - Internal to the roles and playbooks; it may change in any release.
  - Like M(ansible.builtin.assert), which prints its message as an error, and again for each host.
options:
  that:
    description: A condition, or a list of them.
    type: raw
    required: true
  fail_msg:
    description: What is wrong, and the remedy.
    type: raw
    required: true
  warn:
    description: Warn instead of failing.
    type: bool
    default: false
extends_documentation_fragment:
  - lvs.ha_web.read_only
  - lvs.ha_web.platform
"""

EXAMPLES = r"""
- name: Check that the host is a director
  lvs.ha_web.assert:
    that: "'directors' in group_names"
    fail_msg: Apply this role to directors only.
"""

RETURN = r"""
# Nothing of its own.
"""
