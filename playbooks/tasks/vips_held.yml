# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# Sets ha_web_vips_held to the VIPs that the host holds now. Facts are as old as the run.
---
- name: Read the host's addresses
  ansible.builtin.command:
    argv: [ip, -oneline, address]
  register: ha_web_addresses_now
  changed_when: false
  check_mode: false

- name: Record the VIPs that the host holds
  ansible.builtin.set_fact:
    ha_web_vips_held: "{{ ha_web_addresses_now.stdout | lvs.ha_web.vips_held(ha_web_topology) }}"
