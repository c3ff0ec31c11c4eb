#!/usr/bin/python
# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Run a short script without Python. The action plugin does the work."""

from __future__ import annotations

DOCUMENTATION = r"""
module: sh
short_description: Run a short shell script in one call, without starting Python
version_added: 0.5.0
author:
  - The lvs.ha_web authors (@lvs)
description:
  - Internal to the roles and playbooks; it may change in any release.
  - For scripts that read a host. It reports no change, and needs no disk space.
  - The script is on a command line, so it must hold no secret.
options:
  cmd:
    description: The script. It has no input, and the locale C.
    type: str
    required: true
  executable:
    description: The shell.
    type: str
    default: /bin/sh
attributes:
  check_mode:
    description: Runs the script in either mode.
    support: full
  diff_mode:
    description: Shows no diff.
    support: none
extends_documentation_fragment:
  - lvs.ha_web.platform
"""

EXAMPLES = r"""
- name: Read the host's addresses
  lvs.ha_web.sh:
    cmd: ip -oneline address
  register: addresses
"""

RETURN = r"""
rc:
  description: The exit code. The task fails unless it is 0.
  returned: when the script has run
  type: int
stdout:
  description: The output, also in C(stdout_lines).
  returned: when the script has run
  type: str
stderr:
  description: The errors, also in C(stderr_lines).
  returned: when the script has run
  type: str
"""
