# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
argument_specs:
  main:
    short_description: Let releases travel between web servers
    version_added: 0.6.0
    description:
      - Internal to the playbook C(site); it may change in any release.
    options: {}
  uninstall:
    short_description: Uninstall the release service
    version_added: 0.6.0
    description:
      - The releases stay.
    options: {}
