#!/usr/bin/python
# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Check a playbook's arguments. The action plugin does the work."""

from __future__ import annotations

DOCUMENTATION = r"""
module: arguments
short_description: Check the arguments of one of the collection's playbooks
version_added: 0.6.0
author:
  - The lvs.ha_web authors (@lvs)
description:
  - Internal to the collection's playbooks. It contacts no host.
  - Fails if an argument has a wrong value, or if an extra variable that nothing in the run reads suggests another
    target or direction.
options:
  playbook:
    description: The playbook's name.
    type: str
    required: true
extends_documentation_fragment:
  - lvs.ha_web.read_only
  - lvs.ha_web.platform
"""

EXAMPLES = r"""
- name: Check the arguments
  lvs.ha_web.arguments:
    playbook: drain
  run_once: true
"""

RETURN = r"""
explicit: {description: The arguments that C(-e) or the import has given., returned: success, type: list, elements: str}
"""
