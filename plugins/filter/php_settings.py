# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Settings of PHP, ready to be written."""

from __future__ import annotations

DOCUMENTATION = r"""
name: php_settings
short_description: Settings of PHP as php.ini has them
version_added: 0.4.0
author:
  - The lvs.ha_web authors (@lvs)
description:
  - Returns the settings with their values in quotes where PHP is to take them as they are, and without where it is to
    evaluate them, as C(E_ALL & ~E_DEPRECATED) and V(Off).
  - Contacts no host.
options:
  _input:
    description: The variable C(php_settings) of the role P(lvs.ha_web.php#role).
    type: dict
    required: true
seealso:
  - plugin: lvs.ha_web.php_pools
    plugin_type: filter
"""

EXAMPLES = r"""
- name: Show how settings come out
  ansible.builtin.debug:
    msg: "{{ {'error_reporting': 'E_ALL & ~E_DEPRECATED', 'sendmail_path': 'msmtp -t'} | lvs.ha_web.php_settings }}"
"""

RETURN = r"""
_value:
  description: The text of each value by the name of its setting.
  type: dict
"""

from collections.abc import Callable, Mapping
from typing import Any

from ..plugin_utils import _php
from ..plugin_utils._inventory import plain


def php_settings(settings: Mapping[str, Any]) -> dict[str, str]:
    return {name: _php.ini(value) for name, value in plain(settings).items()}


class FilterModule:
    def filters(self) -> dict[str, Callable[..., Any]]:
        return {"php_settings": php_settings}
