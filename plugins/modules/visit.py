#!/usr/bin/python
# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Requests the pages of applications at the VIP."""

from __future__ import annotations

DOCUMENTATION = r"""
module: visit
short_description: Request the pages of applications at the VIP
version_added: 0.5.0
author:
  - The lvs.ha_web authors (@lvs)
description:
  - Internal to the role C(application); it may change in any release.
options:
  visits: {description: From P(lvs.ha_web.role#lookup)., type: list, elements: dict, required: true}
extends_documentation_fragment:
  - lvs.ha_web.read_only
  - lvs.ha_web.platform.linux
"""

EXAMPLES = r"""
- name: Request the applications' pages at the VIP
  lvs.ha_web.visit:
    visits: "{{ visits }}"
"""

RETURN = r"""
answers: {description: A line for each page that answers., returned: if this host reaches the VIP, type: list}
errors: {description: A line for each page that fails., returned: if this host reaches the VIP, type: list}
no_connection: {description: Why this host does not reach the VIP., returned: otherwise, type: str}
"""

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.lvs.ha_web.plugins.module_utils._application.visit import UnreachableError, Visit, judge


def main() -> None:
    module = AnsibleModule({"visits": {"type": "list", "elements": "dict", "required": True}}, supports_check_mode=True)
    try:
        verdicts = [judge(Visit(**one), page) for one in module.params["visits"] for page in one["pages"]]
    except UnreachableError as error:
        module.exit_json(no_connection=str(error))
    for level, words in verdicts:
        if level == "warning":
            module.warn(f"{words}.")
    module.exit_json(
        answers=[words for level, words in verdicts if level != "error"],
        errors=[words for level, words in verdicts if level == "error"],
    )


if __name__ == "__main__":
    main()
