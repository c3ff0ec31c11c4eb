# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Compute the configuration of ACME
  ansible.builtin.set_fact:
    __acme_config: "{{ lookup('lvs.ha_web.role', 'acme') }}"
  no_log: true

- name: Check the settings of ACME
  lvs.ha_web.assert:
    that: not __acme_config.errors
    fail_msg: "{{ __acme_config.errors }}"

# Also from those outside the limit.
- name: Read the keys and certificates of all web servers
  lvs.ha_web.acme_info:
  delegate_to: "{{ item }}"
  loop: "{{ __acme_servers
    | reject('in', ha_web_unreachable | default([])) if inventory_hostname == __acme_leader else [] }}"
  register: __acme_stored
  ignore_unreachable: true
  # Otherwise one unreachable host ends the play for all.
  ignore_errors: true
  no_log: true

- name: Choose the cluster's keys, or create them
  ansible.builtin.set_fact:
    __acme_chosen: "{{ lookup('lvs.ha_web.role', 'acme', stored=__acme_stored.results) }}"
  when: inventory_hostname == __acme_leader
  no_log: true

- name: Share the keys within the run
  ansible.builtin.set_fact:
    __acme_keys: "{{ hostvars[__acme_leader]['__acme_chosen'] }}"
  no_log: true

- name: Check that the cluster has keys
  lvs.ha_web.assert:
    that: not __acme_keys.errors
    fail_msg: "{{ __acme_keys.errors }}"
