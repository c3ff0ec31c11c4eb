# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# Failover: side_effects/test_failover.py cuts the master's power; lab_faults in inventory/hosts.yml has the others.
# Every fault that a cluster must survive, on one that has all that a fault may touch.
---
ansible:
  playbooks:
    prepare: prepare.yml

scenario:
  test_sequence:
    - destroy
    - create
    - prepare
    - converge
    - side_effect
    - destroy
