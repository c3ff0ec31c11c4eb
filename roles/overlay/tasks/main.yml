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
  lvs.ha_web.ensure: &run
    role: "{{ __overlay_role }}"
    steps: "{{ __overlay_steps.run }}"

- name: Probe the links
  when: not ansible_check_mode
  block:
    - name: Measure round trips and MTU
      ansible.builtin.import_tasks: inspect.yml
      vars:
        __overlay_probed: "{{ __overlay_config.peers | selectattr('present') }}"

    - name: Check that new hosts reach the others, and are near them
      lvs.ha_web.assert:
        that: not __overlay_config.links.errors
        fail_msg: "{{ __overlay_config.links.errors }}"
      when: __overlay_reports
      any_errors_fatal: true

    - name: Warn of slow and broken links
      lvs.ha_web.assert:
        that: not __overlay_config.links.warnings
        fail_msg: "{{ __overlay_config.links.warnings }}"
        warn: true
      when: __overlay_reports

    - name: Apply the probed MTU
      lvs.ha_web.ensure: *run
      when: __overlay_config.mtu != __overlay_state.settings.mtu | int

    - name: Show round trips and MTU
      ansible.builtin.debug:
        msg: "{{ __overlay_config.links.summary }}; MTU {{ __overlay_config.mtu }}"
      when: __overlay_reports

- name: Install ha-web-keep, which restores flushed kernel settings
  ansible.builtin.include_role:
    name: lvs.ha_web.packages
    tasks_from: keep
  when: packages_kept is not defined

# site does it last: hosts that leave need the overlay to do so.
- name: Remove former peers
  ansible.builtin.include_tasks: close.yml
  when: __prepared is not defined
