# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# Keeps a server that directors know, and that fails their checks, from entering the pool by itself. It joins the group
# ha_web_left_out, which site.yml restores, unless an operator has drained it.
---
- name: Read the server's state on the directors
  lvs.ha_web.real_server: &out
    name: "{{ inventory_hostname }}"
    state: updating
    virtual_services: "{{ ha_web_topology.virtual_services }}"
  check_mode: true
  changed_when: false
  delegate_to: "{{ item }}"
  loop: "{{ ha_web_topology.groups.directors | reject('in', ha_web_unreachable | default([])) }}"
  register: ha_web_known
  # One that does not know it refuses.
  failed_when: false
  ignore_unreachable: true
  # Otherwise one unreachable host ends the play for all.
  ignore_errors: true

- name: Disable the server on directors that list it as down
  lvs.ha_web.real_server: *out
  delegate_to: "{{ item }}"
  loop: "{{ answers | rejectattr('servers') | map(attribute='item') }}"
  register: ha_web_kept_out
  vars:
    answers: "{{ ha_web_known.results | selectattr('servers', 'defined') }}"

- name: Queue the server to be enabled at the end  # noqa: no-handler
  ansible.builtin.group_by:
    key: ha_web_left_out
  changed_when: false
  when: ha_web_kept_out is changed
