# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# The cluster of the short form, with storage and the Graphic Monitor: checked, deployed, audited, looked at.
---
scenario:
  test_sequence:
    - destroy
    - create
    - prepare
    - check
    # In place of converge and idempotence.
    - side_effect deploy.yml
    - verify
    - side_effect
    - destroy
