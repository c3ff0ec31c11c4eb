# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
argument_specs:
  main:
    short_description: The arbitrator of a database with two or four members
    version_added: 0.5.0
    description:
      - Runs Galera's C(garbd), which votes and stores nothing. All writes pass through it, encrypted.
      - It takes its key from the members, which P(lvs.ha_web.mariadb#role) must have deployed.
    options:
      garbd_members:
        description: The IPv4 address of each member, by its name in the inventory. In a cluster, the group C(database).
        type: dict
  uninstall:
    short_description: Uninstall the arbitrator
    version_added: 0.5.0
    description:
      - Removes its unit, key, user and package.
    options: {}
