# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Check that no host keeps old VRRP settings
  lvs.ha_web.assert:
    that: missing | length == 0
    fail_msg: >-
      The virtual router {{ __keepalived_changes.changing | join(', ') }} changes, and this run does not reach
      {{ missing | join(', ') }}, which could become a second master. Run site.yml without a limit, when all are up.
      Put a former host that has no other part in the cluster into the group retired. Remove one that is gone for good
      from the inventory.
  vars:
    missing: "{{ __keepalived_changes.hosts | select('in', groups['all']) | reject('in', __keepalived_hosts) }}"
