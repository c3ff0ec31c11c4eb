# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
# To be run on all directors at once, when each has its configuration and has not read it yet.
- name: Reload all directors together where VRRP settings have changed
  ansible.builtin.include_tasks: reload_together.yml
  when:
    - __keepalived_peers | length > 0 and not ansible_check_mode
    - states | flatten | intersect(reasons) | length > 0
  vars:
    # guarded is left by a run that was cut short.
    reasons: [anew, guarded]
    states: "{{ __keepalived_batch | map('extract', hostvars)
      | map(attribute='__keepalived_runs.stdout_lines', default=[]) }}"
