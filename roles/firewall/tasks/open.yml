# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Run preflight checks
  ansible.builtin.import_tasks: preflight.yml

- name: Install nftables, and test the kernel with it
  ansible.builtin.include_tasks: install.yml
  when: "'nftables' not in packages_installed"

- name: Check that the kernel supports nftables
  lvs.ha_web.assert:
    that: __firewall_host.rc == 0
    fail_msg: >-
      The kernel {{ ansible_facts['kernel'] }} of {{ inventory_hostname }} cannot create an nftables inet table:
      {{ __firewall_host.stderr | trim }}. Install the distribution's full kernel and boot it, in a
      container give it CAP_NET_ADMIN, or set ha_web_firewall: false.

- name: Load the firewall ruleset, now and at boot
  lvs.ha_web.ensure:
    role: "{{ __firewall_role }}"
    steps: "{{ __firewall_steps.install + __firewall_steps.load }}"

- name: Install ha-web-keep, which restores flushed kernel settings
  ansible.builtin.include_role:
    name: lvs.ha_web.packages
    tasks_from: keep
  when: packages_kept is not defined
