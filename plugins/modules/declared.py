#!/usr/bin/python
# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Validate the role variables. The action plugin does the work."""

from __future__ import annotations

DOCUMENTATION = r"""
module: declared
short_description: Validate the role variables of all hosts
version_added: 0.4.0
author:
  - The lvs.ha_web authors (@lvs)
description:
  - Checks the variables of all hosts of the play, for the roles that the playbook C(site) gives them. It contacts no
    host. Run it once, after the role P(lvs.ha_web.validate#role).
  - Each error is reported once, with the hosts that have it.
notes:
  - Roles that C(--tags) or C(--skip-tags) leave out are not checked.
  - Values that need facts are left to the roles.
extends_documentation_fragment:
  - lvs.ha_web.read_only
  - lvs.ha_web.platform
"""

EXAMPLES = r"""
- name: Validate the role variables
  lvs.ha_web.declared:
  run_once: true
"""

RETURN = r"""
msg:
  description: The errors, each with its remedy.
  returned: failure
  type: str
"""
