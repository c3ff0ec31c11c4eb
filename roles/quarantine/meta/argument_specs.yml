# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
argument_specs:
  main:
    short_description: Take a sick or outdated host out of service
    version_added: 0.6.0
    description:
      - For clusters with a replicated database or replicated storage. Apply it after their other roles.
    options:
      quarantine_probation:
        description:
          - Seconds for which a host must be well before it returns, from 5 to 3600. Each relapse doubles that, up to
            16 times.
        type: raw
        default: 60
  uninstall:
    short_description: Uninstall the role and restore the node's previous state
    version_added: 0.6.0
    description:
      - Removes the unit, its rules, and what the host remembers of the others' disks.
    options: {}
