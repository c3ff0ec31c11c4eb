# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# Waits until any one host may stop. The bricks of __glusterfs_without may be offline.
---
- name: Note when the wait begins
  ansible.builtin.set_fact:
    __glusterfs_began: "{{ now().timestamp() }}"

- name: Wait until all bricks are online and all files are healed
  lvs.ha_web.glusterfs_info:
    also: [health]
    without: "{{ __glusterfs_without | default([]) }}"
  register: __glusterfs_health
  until: __glusterfs_health.problems | default([]) | length == 0 or stuck or waited > patience
  retries: "{{ glusterfs_heal_timeout | int + 60 }}"
  delay: 5
  vars:
    stuck: "{{ __glusterfs_health.watched.values() | map(attribute='unhealed') is any }}"
    waited: "{{ now().timestamp() - __glusterfs_began }}"
    # A brick that is not back within a minute is not worth the whole time.
    patience: "{{ glusterfs_heal_timeout | int if __glusterfs_health.problems is search('files to heal') else 60 }}"
  # The next task says why.
  ignore_errors: true
  when: not ansible_check_mode

- name: Check that replicated storage has three equal copies
  lvs.ha_web.assert:
    that: __glusterfs_health.problems | length == 0
    fail_msg: >-
      Replicated storage cannot do without a host, so the run ends here: {{ __glusterfs_health.problems | join('; ') }}.
      Bring all three hosts back, and run this again when all is healed. See docs/storage.md.
  when: not ansible_check_mode
  any_errors_fatal: true
