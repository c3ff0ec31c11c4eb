# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Stop on a host that is no part of the cluster
  ansible.builtin.assert:
    that: inventory_hostname in ha_web_topology.nodes
    fail_msg: >-
      {{ inventory_hostname }} is not a node of the cluster. Add it to one of the groups
      {{ ha_web_topology.tiers | map(attribute='group') | select('in', ha_web_topology.groups) | join(', ') }}.
    quiet: true

- name: Stop where the secret can be guessed
  ansible.builtin.assert:
    that: exporter_peer_secret == '' or exporter_peer_secret is match('[0-9a-f]{32,}$')
    fail_msg: >-
      exporter_peer_secret of {{ inventory_hostname }} is not 32 or more hexadecimal digits. Make one with
      openssl rand -hex 32, or leave it to the role of the Graphic Monitor.
    quiet: true
