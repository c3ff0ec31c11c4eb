# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
argument_specs:
  # What main does where it was not done before. That has nothing for Ansible to check whenever a role brings it along.
  install:
    short_description: Refresh a node's package lists
    version_added: 0.1.0
    description:
      - Updates the apt cache before another role of this collection installs packages. The first such role on a node
        runs it.
    options:
      packages_cache_valid_time:
        description: Age in seconds after which the apt cache is updated.
        type: int
        default: 86400
  keep:
    short_description: Keep the cluster's kernel settings in place
    version_added: 0.4.0
    description:
      - Runs the unit C(ha-web-keep), which restores addresses, routes, packet rules and kernel parameters of the
        cluster that a network service, a firewall or a hardened C(sysctl.d) has removed. Roles that set any
        include it.
    options: {}
  uninstall:
    short_description: Uninstall another role
    version_added: 0.3.0
    description:
      - The end of every other role's entry point C(uninstall).
    options:
      packages_leaves:
        description: What the role may change, as O(lvs.ha_web.found#module:roles) has it.
        type: dict
        required: true
      packages_restore_later:
        description: Only queue the role; run the entry point C(restore) afterwards.
        type: bool
        default: false
  restore:
    short_description: Uninstall the queued roles
    version_added: 0.3.0
    description:
      - Run it after the entry points C(uninstall) of several roles, with C(packages_restore_later=true). Their packages
        are removed together, and the services that ran before start after all of theirs have stopped.
    options: {}
