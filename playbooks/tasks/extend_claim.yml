# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# Before apt, which may take longer than a claim lasts. The next renewal makes it short again.
---
- name: Extend the claim on the cluster to an hour
  ansible.builtin.import_tasks: renew_claim.yml
  vars:
    __claim_seconds: 3600
