# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Find the former hosts of tiers that hold data
  hosts: "{{ groups | lvs.ha_web.cluster_groups(retired=true) }}"
  gather_facts: false
  tags: [mariadb, glusterfs, nfs]
  tasks:
    - name: Look for files of the database and of replicated storage
      ansible.builtin.find:
        paths: [/etc, /etc/sysctl.d]
        patterns: [ha-web-database, ha-web-garbd, ha-web-glusterfs, 60-ha-web-database.conf]
        file_type: any
      register: ha_web_traces

    - name: Group the hosts that leave a tier
      ansible.builtin.group_by:
        key: ha_web_former_{{ item.tier }}
      loop: "{{ traces | selectattr('path', 'in', ha_web_traces.files | map(attribute='path'))
        | rejectattr('tier', 'in', ha_web_topology.nodes[inventory_hostname].tiers | default([])) }}"
      vars:
        traces:
          - {tier: database, path: /etc/ha-web-database}
          - {tier: arbitrator, path: /etc/ha-web-garbd}
          - {tier: replicated_storage, path: /etc/ha-web-glusterfs}
      changed_when: false
