# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
argument_specs:
  main:
    short_description: Keep a provider's floating address on a director that works
    version_added: 0.6.0
    description:
      - For clusters with C(ha_web_floating_address). Apply it after C(overlay) and C(keepalived).
    options: {}
  uninstall:
    short_description: Uninstall the role and restore the node's previous state
    version_added: 0.6.0
    description:
      - Hands the address over to a director that stays, and removes the unit and the credentials.
    options: {}
