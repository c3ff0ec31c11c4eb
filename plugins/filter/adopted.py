# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
"""An inventory from the configuration of a pair that was made by hand."""

from __future__ import annotations

DOCUMENTATION = r"""
name: adopted
short_description: An inventory from keepalived.conf or ldirectord.cf
version_added: 0.4.0
author:
  - The lvs.ha_web authors (@lvs)
description:
  - Turns the configuration of directors that were set up by hand into an inventory of this collection. What the
    inventory has no word for goes into lines that C(keepalived.conf) gets as they are.
  - The playbook C(lvs.ha_web.adopt) reads the files and writes the inventory.
options:
  _input:
    description: The text of each director's C(keepalived.conf) or C(ldirectord.cf), by the director's name.
    type: dict
    required: true
  addresses:
    description: Each director's own addresses, by its name; they count where the configuration tells none.
    type: dict
    default: {}
positional: addresses
"""

EXAMPLES = r"""
- name: See what could not be carried over
  ansible.builtin.debug:
    msg: "{{ ({'lvs1': lookup('file', 'keepalived.conf')} | lvs.ha_web.adopted({'lvs1': ['192.0.2.11']})).left }}"
"""

RETURN = r"""
_value:
  description: C(inventory), as a file of YAML has it, and C(left), in words what could not be carried over.
  type: dict
"""

from collections.abc import Callable, Mapping, Sequence
from typing import Any

from ..plugin_utils._adopt.inventory import adopt
from ..plugin_utils._inventory import plain


def adopted(configurations: Mapping[str, str], addresses: Mapping[str, Sequence[str]] | None = None) -> dict[str, Any]:
    return adopt(plain(configurations), plain(addresses or {}))._asdict()


class FilterModule:
    def filters(self) -> dict[str, Callable[..., Any]]:
        return {"adopted": adopted}
