# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
# Included, so that a cluster without it is not told of every task that is skipped.
- name: Exporters
  hosts: "{{ groups | lvs.ha_web.cluster_groups }}"
  gather_facts: false
  tasks:
    # It describes all tiers, so a run with the tag of any role may outdate it.
    - name: Configure ha-web status, time and logs
      ansible.builtin.import_role:
        name: lvs.ha_web.node
        tasks_from: status
      tags: [always, status]
      when: inventory_hostname in ha_web_topology.groups.all and 'uninstall' not in ansible_run_tags

    - name: Deploy the exporters
      ansible.builtin.include_role:
        name: lvs.ha_web.exporter
        apply: {tags: [exporter]}
      tags: [exporter]
      when: ha_web_topology.monitor.enabled

    - name: Remove the exporters
      ansible.builtin.include_role:
        name: lvs.ha_web.exporter
        tasks_from: uninstall
        apply: {tags: [exporter]}
      tags: [exporter]
      when: not ha_web_topology.monitor.enabled and 'exporter' in ha_web_traces.stdout_lines

# Near the end, where the password of its first user is seen.
- name: Graphic Monitor
  hosts: "{{ ['directors', 'monitor'] | select('in', groups) }}"
  gather_facts: false
  tasks:
    - name: Deploy the monitor
      ansible.builtin.include_role:
        name: lvs.ha_web.monitor
        apply: {tags: [monitor]}
      tags: [monitor]
      when: ha_web_topology.monitor.enabled

    - name: Remove the monitor
      ansible.builtin.include_role:
        name: lvs.ha_web.monitor
        tasks_from: uninstall
        apply: {tags: [monitor]}
      tags: [monitor]
      when: not ha_web_topology.monitor.enabled and 'monitor' in ha_web_traces.stdout_lines

# Else the monitor would warn of one that was renewed for up to an hour.
- name: Refresh certificate metrics
  hosts: "{{ ['web', 'directors', 'monitor'] | select('in', groups) }}"
  gather_facts: false
  tags: [nginx, monitor]
  tasks:
    - name: Read the certificates' expiry dates
      ansible.builtin.include_role:
        name: lvs.ha_web.exporter
        tasks_from: refresh_certificates
      when: ha_web_topology.monitor.enabled
