# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# Puts a host back into the pool of every director.
---
- name: Find the reachable directors
  ansible.builtin.import_tasks: ping_directors.yml

- name: Check that a director is reachable
  lvs.ha_web.assert:
    that: ha_web_answering | length > 0
    fail_msg: "No director can be reached: {{ ha_web_topology.groups.directors | join(', ') }}. Nothing was changed."

- name: Enable the server when it passes its health checks
  lvs.ha_web.real_server:
    name: "{{ inventory_hostname }}"
    state: enabled
    weight: "{{ omit if restore_weight is none else restore_weight }}"
    services: "{{ lookup('lvs.ha_web.argument', 'restore_services') }}"
    virtual_services: "{{ ha_web_topology.virtual_services }}"
    deployed_only: "{{ __web_in_transition | default(false) }}"
    # So long a director may take to notice that it is not.
    healthy: "{{ restore_healthy }}"
    timeout: "{{ [lookup('lvs.ha_web.argument', 'restore_timeout'), restore_healthy | float * 2] | max }}"
  delegate_to: "{{ item }}"
  loop: "{{ ha_web_answering }}"
  register: restore_done
  vars:
    restore_weight: "{{ lookup('lvs.ha_web.argument', 'weight') }}"
    restore_healthy: "{{ ha_web_topology.virtual_services | map(attribute='ejection_content_s') | max + 0.5 }}"

- name: Record the result
  ansible.builtin.set_fact:
    restore_report: "{{ inventory_hostname }}  weight {{ before | join(', ') }} -> {{ after | join(', ') }} on
      {{ ha_web_answering | join(', ') }}{{ missed }}"
  vars:
    missed: "{{ ha_web_topology.groups.directors | difference(ha_web_answering)
      | map('regex_replace', '(.+)', '   \\1 does not answer: restore again when it is back') | join }}"
    servers: "{{ restore_done.results | map(attribute='servers') | flatten }}"
    before: "{{ servers | map(attribute='weight_before') | unique }}"
    after: "{{ servers | map(attribute='weight') | unique }}"
