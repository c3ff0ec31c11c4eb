# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Run nginx's preflight checks
  ansible.builtin.import_tasks: preflight.yml

- name: Provide certificates by ACME
  ansible.builtin.include_role:
    name: lvs.ha_web.acme
    apply: {tags: [nginx]}
  when: __nginx_config.acme and not __nginx_transition_pending | default(false)

- name: Install the command ha-web
  ansible.builtin.import_role:
    name: lvs.ha_web.node

- name: Install, configure and run nginx
  lvs.ha_web.ensure:
    role: "{{ __nginx_role }}"
    steps: "{{ __nginx_steps }}"
    reload: "{{ not __reload_later | default(false) }}"
  register: __nginx_done

# site does that when the VIP serves.
- name: Order certificates by ACME
  ansible.builtin.include_role:
    name: lvs.ha_web.acme
    tasks_from: order
  when: __nginx_config.acme and not ansible_check_mode and __nginx_in_transition is not defined

# site applies the role again after the directors have changed.
- name: Record whether nginx's ports are in transition
  ansible.builtin.set_fact:
    __nginx_transition_pending: "{{ __nginx_config.transition_pending }}"
