#!/usr/bin/python
# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What a copy asks of the backups of its original."""

from __future__ import annotations

DOCUMENTATION = r"""
module: original
short_description: Find the site that a cluster is a copy of, or take its secrets
version_added: 0.7.0
author:
  - The lvs.ha_web authors (@lvs)
description:
  - Internal to the playbook C(site); it may change in any release. It only reads the repository.
options:
  operation:
    description:
      - V(find) looks for a living original, by the settings of backups that the web server has stored.
      - V(inherit) gives the web server of a copy the secrets of the original's applications.
    type: str
    choices: [find, inherit]
    required: true
  settings: {description: Of backups as JSON from P(lvs.ha_web.role#lookup)., type: str}
  applications: {description: As JSON from P(lvs.ha_web.role#lookup)., type: str}
attributes:
  check_mode:
    description: Changes nothing.
    support: full
  diff_mode:
    description: Shows none.
    support: none
extends_documentation_fragment:
  - lvs.ha_web.platform.linux
"""

EXAMPLES = r"""
- name: Look for a living original
  lvs.ha_web.original:
    operation: find
"""

RETURN = r"""
site: {description: The original's name in the repository; empty if there is none., returned: by find, type: str}
words: {description: What the operator must know., returned: by inherit, type: list, elements: str}
"""

import json
from collections.abc import Mapping
from contextlib import suppress
from typing import Any

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.lvs.ha_web.plugins.module_utils._application.model import Application
from ansible_collections.lvs.ha_web.plugins.module_utils._backup import original, repository
from ansible_collections.lvs.ha_web.plugins.module_utils._backup.model import BackupError, Settings
from ansible_collections.lvs.ha_web.plugins.module_utils._backup.restic import opened


def find() -> dict[str, Any]:
    """A repository that is down stops no deployment. The role backup warns of it."""
    with suppress(BackupError), opened(Settings.stored(), locks=False) as restic:
        restic.identity()
        if backup := original.living(restic, repository.catalogue(restic)):
            return {"site": backup.site}
    return {"site": ""}


def inherit(given: Mapping[str, Any], check_mode: bool) -> dict[str, Any]:
    applications = {name: Application(**one) for name, one in json.loads(given["applications"]).items()}
    lacking = original.lacking(applications)
    if check_mode or not lacking:
        return {"changed": bool(lacking), "words": []}
    if not given["settings"]:
        raise original.not_found(next(iter(lacking)), "ha_web_backup is not set")
    with opened(Settings(**json.loads(given["settings"])), locks=False) as restic:
        restic.identity()
        return {"changed": True, "words": original.inherit(restic, repository.catalogue(restic), applications)}


def main() -> None:
    module = AnsibleModule(
        {
            "operation": {"type": "str", "choices": ["find", "inherit"], "required": True},
            "settings": {"type": "str", "no_log": True},
            "applications": {"type": "str", "no_log": True},
        },
        required_if=[("operation", "inherit", ["applications"])],
        supports_check_mode=True,
    )
    try:
        finds = module.params["operation"] == "find"
        module.exit_json(**(find() if finds else inherit(module.params, module.check_mode)))
    except (BackupError, OSError) as error:
        module.fail_json(msg=str(error))


if __name__ == "__main__":
    main()
