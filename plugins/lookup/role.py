# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
"""One call for a role. How a role plugs in: plugin_utils/_role.py."""

from __future__ import annotations

DOCUMENTATION = r"""
name: role
short_description: Check a role's variables and compute its configuration
version_added: 0.5.0
author:
  - The lvs.ha_web authors (@lvs)
description:
  - Internal. Reads the role's variables by its argument specification. Contacts no host.
  - Keyword arguments are what the role has read from the host. All are optional.
options:
  _terms:
    description: The role's name.
    required: true
"""

EXAMPLES = r"""
- name: Compute Apache's configuration
  ansible.builtin.set_fact:
    __apache_config: "{{ lookup('lvs.ha_web.role', 'apache', listening=__apache_listening.stdout) }}"
  no_log: true
"""

RETURN = r"""
_value:
  description: C(errors), a report that is empty if there are none, and the configuration, which may hold secrets.
  type: dict
"""

from typing import Any

from ansible.plugins.lookup import LookupBase

from ..plugin_utils._inventory import plain
from ..plugin_utils._role import Role
from ..plugin_utils._roles import MODULES


class LookupModule(LookupBase):  # type: ignore[misc]
    def run(self, terms: list[str], variables: Any = None, **answers: Any) -> list[Any]:
        return [plain(MODULES[name].configure(Role(name, self._templar), **plain(answers))) for name in terms]
