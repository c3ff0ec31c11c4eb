# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
# To be run on all directors at once, when each has its configuration and has not read it yet.
- name: Have directors read in one step what they say to each other
  ansible.builtin.include_tasks: one_step.yml
  when:
    - __keepalived_peers | length > 0 and not ansible_check_mode
    - said | flatten | intersect(reasons) | length > 0
  vars:
    # The second is left by a run that was cut short.
    reasons: [anew, guarded]
    said: "{{ __keepalived_batch | map('extract', hostvars)
      | map(attribute='__keepalived_runs.stdout_lines', default=[]) }}"
