# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# Waits until any one host may stop. The bricks of __glusterfs_without may be offline.
---
- name: Wait until all bricks are online and all files are healed
  lvs.ha_web.glusterfs_info:
    also: [health]
    without: "{{ __glusterfs_without | default([]) }}"
  register: __glusterfs_health
  # A brick that does not come back within a minute or two is not worth the whole time.
  until: >-
    __glusterfs_health.problems | length == 0 or __glusterfs_health.watched.values() | map(attribute='unhealed') is any
    or (__glusterfs_health.attempts | default(0) > 15 and __glusterfs_health.problems is not search('files to heal'))
  retries: "{{ [glusterfs_heal_timeout | int // 5, 1] | max }}"
  delay: 3
  # The next task says why.
  ignore_errors: true
  when: not ansible_check_mode

- name: Check that replicated storage has three equal copies
  ansible.builtin.assert:
    that: __glusterfs_health.problems | length == 0
    fail_msg: >-
      Replicated storage cannot do without a host, so the run ends here: {{ __glusterfs_health.problems | join('; ') }}.
      Bring all three hosts back, and run this again when all is healed. See docs/storage.md.
    quiet: true
  when: not ansible_check_mode
  any_errors_fatal: true
