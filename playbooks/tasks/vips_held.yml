# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# Sets ha_web_vips_held to the VIPs that the host holds now. Facts are as old as the run.
---
- name: Read the host's addresses
  lvs.ha_web.sh:
    cmd: ip -oneline address
  register: ha_web_addresses_now

- name: Record the VIPs that the host holds
  ansible.builtin.set_fact:
    ha_web_vips_held: "{{ routers | map(attribute='vips') | flatten | map('split', '/') | map('first')
      | select('in', held) }}"
  vars:
    # Of a director, only the directors' routers count.
    routers: "{{ ha_web_topology.virtual_routers | selectattr('members', 'contains', inventory_hostname)
      | selectattr('own_hosts', 'eq', inventory_hostname not in ha_web_topology.groups.directors) }}"
    held: "{{ ha_web_addresses_now.stdout | regex_findall('(?m)^[0-9]+: (?!lo )[^ ]+ +inet6? ([^/ ]+)') }}"
