# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
# After check_peers.yml, and whatever has been done to keepalived since.
- name: Wait until keepalived runs and its services have their servers again
  ansible.builtin.command:
    argv: "{{ __keepalived_state_command }}"
  register: __keepalived_again
  until: __keepalived_again.rc == 0 and __keepalived_readiness.served is subset(__keepalived_again.stdout_lines)
  retries: 60
  delay: 1
  changed_when: false
  when: not ansible_check_mode
