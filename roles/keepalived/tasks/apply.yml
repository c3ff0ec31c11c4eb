# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Install keepalived and its helpers
  lvs.ha_web.ensure:
    role: "{{ __keepalived_role | lvs.ha_web.footprint(__keepalived_steps) }}"
    steps: "{{ __keepalived_steps.install }}"
  notify:
    - Remove keepalived's unused FIFOs
    - Copy keepalived.conf for the monitor

- name: Prepare what only a director's keepalived.conf needs
  ansible.builtin.include_tasks: prepare_director.yml
  when: __keepalived_director

- name: Prepare the virtual routers with hosts of their own
  ansible.builtin.include_tasks: mute.yml
  when: &alone __keepalived_self.own_routers | length > 0 and not __keepalived_in_site | default(false)

- name: Write keepalived.conf
  lvs.ha_web.ensure:
    role: "{{ __keepalived_role }}"
    steps: "{{ __keepalived_steps.configure }}"
    reload: false
  register: __keepalived_written
  notify: Copy keepalived.conf for the monitor

- name: Start or reload keepalived
  ansible.builtin.import_tasks: service.yml

- name: Finish the changes of virtual routers with hosts of their own
  ansible.builtin.include_tasks: unmute.yml
  when: *alone
