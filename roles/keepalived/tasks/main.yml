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

- name: Install the command ha-web
  ansible.builtin.import_role:
    name: lvs.ha_web.node
  when: __keepalived_director

- name: Compare a running keepalived with the declaration
  ansible.builtin.include_tasks: compare.yml
  when: __keepalived_comparable

- name: Install, configure and run keepalived
  ansible.builtin.include_tasks: apply.yml
  when: not __keepalived_comparable or __keepalived_differs
