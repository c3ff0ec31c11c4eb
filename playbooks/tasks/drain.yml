# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# Takes a host, or the node that is given, out of the pool of every director.
#   drain_state  drained, or updating for an update that puts it back
---
- name: Find the reachable directors
  ansible.builtin.import_tasks: ping_directors.yml

# All are asked before any is changed.
- name: Check that the server can leave the pool
  lvs.ha_web.real_server: &drain
    name: "{{ inventory_hostname }}"
    state: "{{ drain_state | default('drained') }}"
    services: "{{ lookup('lvs.ha_web.argument', 'drain_services') }}"
    virtual_services: "{{ ha_web_topology.virtual_services }}"
    force: "{{ lookup('lvs.ha_web.argument', 'drain_force') }}"
    deployed_only: "{{ __web_in_transition | default(false) }}"
  check_mode: true
  changed_when: false
  delegate_to: "{{ item }}"
  loop: "{{ ha_web_answering }}"
  register: drain_before

- name: Check that no unreachable director may hold the VIP
  lvs.ha_web.assert:
    that:
      - ha_web_answering | length > 0
      - unheld | length == 0 or lookup('lvs.ha_web.argument', 'drain_force')
    fail_msg: >-
      {{ silent }} cannot be reached, and may hold the VIP of {{ unheld | join(', ') or 'all services' }}:
      {{ inventory_hostname }} would get new connections all the same. Nothing was changed. Fix {{ silent }} first, or
      turn it off and say -e drain_force=true. If its disk is full, -e ansible_pipelining=true reaches it.
  when: silent | length > 0
  vars:
    silent: "{{ ha_web_topology.groups.directors | difference(ha_web_answering) | join(', ') }}"
    known: "{{ drain_before.results | map(attribute='servers') | flatten }}"
    unheld: "{{ known | map(attribute='service') | unique
      | difference(known | selectattr('comes_here') | map(attribute='service')) }}"

- name: Set the server's weight to 0
  lvs.ha_web.real_server: *drain
  # Of several at once, the next sees that the first is out.
  throttle: 1
  delegate_to: "{{ item }}"
  loop: "{{ ha_web_answering }}"

# A reload has the old processes finish the requests they have, and close what is at rest.
- name: Close idle connections
  ansible.builtin.shell:
    # The module would start it where it does not run.
    cmd: if systemctl is-active --quiet {{ item }}; then systemctl reload {{ item }} && echo reloaded; fi
  loop: "{{ lookup('lvs.ha_web.argument', 'drain_reload') }}"
  register: drain_reloaded
  changed_when: drain_reloaded.stdout | default('') == 'reloaded'
  # A server that is gone has no connections.
  failed_when: false
  ignore_unreachable: true
  # Otherwise one unreachable host ends the play for all.
  ignore_errors: true
  when: lookup('lvs.ha_web.argument', 'drain_services') | length == 0

- name: Wait for active connections to end
  lvs.ha_web.real_server:
    <<: *drain
    drain_timeout: "{{ lookup('lvs.ha_web.argument', 'drain_timeout') }}"
  delegate_to: "{{ item }}"
  loop: "{{ ha_web_answering }}"
  register: drain_done

# With DR and TUN a director does not see the server close a connection. Unless the client closes it too, the entry
# stays active, and has been silent only since some moment of the drain.
- name: Check whether the remaining connections are idle
  lvs.ha_web.real_server:
    <<: *drain
    silence: &drain_idle "{{ lookup('lvs.ha_web.argument', 'drain_timeout') / 2 }}"
  delegate_to: "{{ item }}"
  loop: "{{ drain_done.results | rejectattr('drained') | map(attribute='item') }}"
  register: drain_late

- name: Record the result
  ansible.builtin.set_fact:
    drain_was_drained: "{{ 'drained' in drain_before.results | map(attribute='servers') | flatten
      | map(attribute='before') }}"
    drain_report: "{{ inventory_hostname | lvs.ha_web.drain_report(before=drain_before.results, done=drain_done.results,
      late=drain_late.results, idle=idle | float, directors=ha_web_topology.groups.directors) }}"
  vars:
    idle: *drain_idle
