# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
# Runs when the CA can reach the sites. A failed order is a warning: the timers try again.
- name: List the certificates that are due
  ansible.builtin.command:
    argv: ["{{ __acme_command }}", due]
  register: __acme_due
  changed_when: false
  when: inventory_hostname == __acme_leader

- name: Order certificates
  ansible.builtin.command:
    argv: ["{{ __acme_command }}", order, "{{ item }}"]
  loop: "{{ __acme_due.stdout_lines | default([]) }}"
  loop_control:
    break_when: "'is out of reach' in __acme_ordered.stderr"
  register: __acme_ordered
  changed_when: __acme_ordered.stdout | length > 0
  failed_when: false

- name: Fetch new certificates from the other servers
  ansible.builtin.command:
    argv: ["{{ __acme_command }}", fetch]
  register: __acme_fetched
  changed_when: __acme_fetched.stdout | length > 0

- name: Read the state of the certificates
  ansible.builtin.import_tasks: status.yml

- name: Check that the state of the certificates is known
  lvs.ha_web.assert:
    that: __acme_status.rc == 0 or 'WARNING' in __acme_status.stdout
    fail_msg: "{{ __acme_status.stderr }}"

- name: Show the state of the certificates
  ansible.builtin.debug:
    msg: "{{ __acme_status.stdout | lvs.ha_web.readable }}"
  when: inventory_hostname == __acme_leader or states != states_of_leader
  vars:
    states: "{{ __acme_status.stdout | regex_findall('(?m)^\\w+') }}"
    states_of_leader: "{{ hostvars[__acme_leader]['__acme_status'].stdout | regex_findall('(?m)^\\w+') }}"
