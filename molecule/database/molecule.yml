# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# A database of three hosts, and its faults while clients write.
---
ansible:
  playbooks:
    prepare: prepare.yml

scenario:
  # The soak database_changes has check mode and the second run.
  test_sequence:
    - destroy
    - create
    - prepare
    - converge
    - side_effect
    - destroy
