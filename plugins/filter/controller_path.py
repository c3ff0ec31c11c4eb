# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A path on the controller as its user means it."""

from __future__ import annotations

DOCUMENTATION = r"""
name: controller_path
short_description: The absolute form of a path that a user gives on the controller
version_added: 0.5.0
author:
  - The lvs.ha_web authors (@lvs)
description:
  - This filter is internal to the playbooks; it may change in any release.
  - A relative path starts where Ansible was run. Modules would start it at the playbook, inside the collection.
  - C(~) and environment variables are expanded, as modules do.
options:
  _input:
    description: The path.
    type: str
    required: true
"""

EXAMPLES = r"""
- name: Show where a report goes
  ansible.builtin.debug:
    msg: "{{ 'audit.json' | lvs.ha_web.controller_path }}"
"""

RETURN = r"""
_value:
  description: The absolute path. Links in it are not followed.
  type: str
"""

import os
from collections.abc import Callable
from pathlib import Path
from typing import Any


def controller_path(path: object) -> str:
    return str(Path(os.path.expandvars(str(path))).expanduser().absolute())


class FilterModule:
    def filters(self) -> dict[str, Callable[..., Any]]:
        return {"controller_path": controller_path}
