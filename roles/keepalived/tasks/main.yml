# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Run preflight checks
  ansible.builtin.import_tasks: preflight.yml

- name: Fetch the digests of the pages that health checks compare
  lvs.ha_web.page_digest:
    pages: "{{ ha_web_topology.pages }}"
  register: __keepalived_pages
  when: __keepalived_director and ha_web_topology.pages | length > 0

- name: Compare a running keepalived's packages, files and units with the declaration
  lvs.ha_web.ensure:
    role: "{{ __keepalived_role }}"
    steps: "{{ __keepalived_steps.values() | flatten }}"
  check_mode: true
  diff: false
  changed_when: false
  register: __keepalived_compared
  when: __keepalived_known.stdout_lines | length > 0

- name: Install keepalived and its helpers
  lvs.ha_web.ensure:
    role: "{{ __keepalived_role | lvs.ha_web.footprint(__keepalived_steps) }}"
    steps: "{{ __keepalived_steps.install }}"
  notify:
    - Remove keepalived's unused FIFOs
    - Copy keepalived.conf for the monitor
  when: __keepalived_differs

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
  when: __keepalived_differs

- name: Start or reload keepalived
  ansible.builtin.import_tasks: service.yml

- name: Finish the changes of virtual routers with hosts of their own
  ansible.builtin.include_tasks: unmute.yml
  when: *alone
