# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Find the former hosts of optional tiers and roles
  hosts: "{{ groups | lvs.ha_web.cluster_groups(retired=true) }}"
  gather_facts: false
  tags: [mariadb, glusterfs, nfs, scheduler, application, backup, nginx]
  tasks:
    - name: Look for files of optional tiers and roles
      ansible.builtin.find:
        paths: [/etc, /etc/sysctl.d]
        patterns: [ha-web-database, ha-web-garbd, ha-web-glusterfs, ha-web-scheduler, ha-web-backup, ha-web-acme,
                   60-ha-web-database.conf]
        file_type: any
      register: ha_web_traces

    - name: Group the hosts that leave a tier
      ansible.builtin.group_by:
        key: ha_web_former_{{ item.tier }}
      loop: "{{ traces | selectattr('path', 'in', ha_web_traces.files | map(attribute='path'))
        | rejectattr('tier', 'in', own.tiers + own.roles) }}"
      vars:
        own: "{{ ha_web_topology.nodes[inventory_hostname] | default({'tiers': [], 'roles': []}) }}"
        traces:
          - {tier: database, path: /etc/ha-web-database}
          - {tier: arbitrator, path: /etc/ha-web-garbd}
          - {tier: replicated_storage, path: /etc/ha-web-glusterfs}
          - {tier: acme, path: /etc/ha-web-acme}
          - {tier: scheduler, path: /etc/ha-web-scheduler}
          - {tier: backup, path: /etc/ha-web-backup}
      changed_when: false
