# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Run preflight checks
  ansible.builtin.import_tasks: preflight.yml

- name: Install nftables
  lvs.ha_web.ensure:
    role: "{{ __firewall_role | lvs.ha_web.footprint(__firewall_steps) }}"
    steps: "{{ __firewall_steps.install }}"

- name: Test the kernel with the newly installed nft
  ansible.builtin.include_tasks: gather.yml
  when: "'nftables' not in packages_installed"

- name: Check that the kernel supports nftables
  ansible.builtin.assert:
    that: __firewall_host.rc == 0
    fail_msg: >-
      The kernel {{ ansible_facts['kernel'] }} of {{ inventory_hostname }} cannot create an nftables inet table:
      {{ __firewall_host.stderr | trim }}. Install the distribution's full kernel and boot it, in a
      container give it CAP_NET_ADMIN, or set ha_web_firewall: false.
    quiet: true

- name: Load the firewall ruleset, now and at boot
  lvs.ha_web.ensure:
    role: "{{ __firewall_role }}"
    steps: "{{ __firewall_steps.load }}"

- name: Install ha-web-keep, which restores flushed kernel settings
  ansible.builtin.include_role:
    name: lvs.ha_web.packages
    tasks_from: keep
  when: packages_kept is not defined
