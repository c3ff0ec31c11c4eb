# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# WordPress on three hosts that do everything, each of which fails while people read, write and upload.
---
ansible:
  playbooks:
    prepare: prepare.yml

scenario:
  # Its soak has the second run, and the soak replicated has check mode.
  test_sequence:
    - destroy
    - create
    - prepare
    - converge
    - side_effect
    - destroy
