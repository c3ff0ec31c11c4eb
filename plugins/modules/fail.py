#!/usr/bin/python
# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Fail with a message. The action plugin does the work."""

from __future__ import annotations

DOCUMENTATION = r"""
module: fail
short_description: Fail, and print the error only once
version_added: 0.5.0
author:
  - The lvs.ha_web authors (@lvs)
description:
  - Internal to the roles and playbooks; it may change in any release.
  - Like M(ansible.builtin.fail), which prints its message as an error, and again for each host.
options:
  msg:
    description: What is wrong, and the remedy.
    type: raw
    required: true
extends_documentation_fragment:
  - lvs.ha_web.read_only
  - lvs.ha_web.platform
"""

EXAMPLES = r"""
- name: Fail because no adverts arrive
  lvs.ha_web.fail:
    msg: Something drops protocol 112. Let it pass, and run again.
"""

RETURN = r"""
# Nothing of its own.
"""
