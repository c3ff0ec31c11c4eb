# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
# Whatever the limit: the hosts that remember a share are seldom those that have lost it.
- name: Look for traces of earlier shares on all hosts
  lvs.ha_web.glusterfs_info:
    also: [traces]
  delegate_to: "{{ item }}"
  loop: "{{ (ha_web_topology.groups.all + ha_web_topology.groups.retired) | unique
    | reject('in', ha_web_unreachable | default([])) }}"
  register: __glusterfs_traces
  ignore_unreachable: true
  # Without it one host that cannot be reached ends the play for all. For a new pool, silence is a refusal.
  ignore_errors: true  # noqa: ignore-errors

- name: Check that no share that has had files begins empty
  lvs.ha_web.assert:
    that: not errors
    fail_msg: "{{ errors }}"
  vars:
    errors: "{{ lookup('lvs.ha_web.role', 'glusterfs', traces=__glusterfs_traces.results
      | selectattr('traces', 'defined') | items2dict('item', 'traces')).errors }}"
  any_errors_fatal: true
