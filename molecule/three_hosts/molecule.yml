# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# WordPress on three hosts that do everything, each of which fails while people read, write and upload.
---
ansible:
  playbooks:
    prepare: prepare.yml

scenario:
  # The soak replicated has check mode and the second run.
  test_sequence:
    - destroy
    - create
    - prepare
    - converge
    - side_effect
    - destroy
