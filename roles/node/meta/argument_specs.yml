# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
argument_specs:
  # Not main, for which Ansible would add a task to each role that imports it.
  uninstall:
    short_description: Remove the command ha-web
    version_added: 0.6.0
    description:
      - Internal, as is the whole role. It goes with a node's last role.
    options: {}
