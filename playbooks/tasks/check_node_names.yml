# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# Stops where the argument node does not name real servers of the cluster.
---
- name: Check that node names real servers
  lvs.ha_web.assert:
    that: wrong | length == 0
    fail_msg: "{{ wrong }} Real servers are: {{ servers | join(', ') }}."
  run_once: true
  vars:
    named: "{{ lookup('lvs.ha_web.argument', 'node', of='drain') }}"
    clusters: "{{ [ha_web_topology] + named | intersect(ansible_play_hosts)
      | map('extract', hostvars, 'ha_web_topology') | list }}"
    servers: "{{ clusters | map(attribute='virtual_services') | flatten | map(attribute='real_servers') | flatten
      | map(attribute='name') | unique }}"
    directors: "{{ named | intersect(groups['directors']) | difference(servers) | join(', ') }}"
    unknown: "{{ named | difference(groups['all']) | join(', ') }}"
    useless: "{{ named | difference(servers) | join(', ') }}"
    wrong: "{{ directors ~ ' is a director. Its VIPs move by switchover.yml -e director=' ~ directors ~ '.' if directors
      else unknown ~ ' is not in the inventory.' if unknown
      else useless ~ ' is not a real server of any virtual service.' if useless else '' }}"
