# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The lookup argument."""

from __future__ import annotations

DOCUMENTATION = r"""
name: argument
short_description: The value of a playbook's argument
version_added: 0.6.0
author: The lvs.ha_web authors (@lvs)
description: Internal to the collection's playbooks. Returns an argument in its declared type, or else its default.
options:
  _terms:
    description: The argument's name.
    required: true
  of:
    description: The playbook, where several declare the name differently.
    type: str
"""

EXAMPLES = r"""
- name: Show how long a drain waits
  ansible.builtin.debug:
    msg: "{{ lookup('lvs.ha_web.argument', 'drain_timeout') }}"
"""

RETURN = r"""
_value:
  description: The value. Null if it is not given and has no default.
  type: raw
"""

from typing import Any

from ansible.errors import AnsibleLookupError
from ansible.plugins.lookup import LookupBase

from ..plugin_utils._arguments.declared import argument, options, owners


class LookupModule(LookupBase):  # type: ignore[misc]
    def run(self, terms: list[str], variables: Any = None, **given: Any) -> list[Any]:
        [name] = terms
        explicit = (variables or {}).get("__arguments", {}).get("explicit", ())
        try:
            return [argument(name, options(given.get("of") or owners(name)[0])[name], self._templar, explicit)]
        except ValueError as error:
            raise AnsibleLookupError(f"{name} {error}") from None
