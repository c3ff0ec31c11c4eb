# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Run preflight checks, unless the playbook has
  ansible.builtin.include_tasks: preflight.yml
  when: __overlay_config is not defined

- name: Install the command ha-web
  ansible.builtin.import_role:
    name: lvs.ha_web.node

- name: Install WireGuard
  lvs.ha_web.ensure:
    role: "{{ __overlay_role | lvs.ha_web.footprint(__overlay_steps) }}"
    steps: "{{ __overlay_steps.install }}"

- name: Create the keys of new hosts
  ansible.builtin.include_tasks: create_key.yml
  when: ansible_play_batch | map('extract', hostvars, ['__overlay_state', 'key']) is not all

- name: Start the overlay
  lvs.ha_web.ensure:
    role: "{{ __overlay_role }}"
    steps: "{{ __overlay_steps.run }}"

- name: Probe the links
  ansible.builtin.include_tasks: probe.yml
  when: not ansible_check_mode

- name: Install ha-web-keep, which restores flushed kernel settings
  ansible.builtin.include_role:
    name: lvs.ha_web.packages
    tasks_from: keep
  when: packages_kept is not defined

# site does it last: hosts that leave need the overlay to do so.
- name: Remove former peers
  ansible.builtin.include_tasks: close.yml
  when: __prepared is not defined
