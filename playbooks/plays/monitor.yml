# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Exporters
  hosts: "{{ groups | lvs.ha_web.cluster_groups }}"
  gather_facts: false
  tasks:
    - name: Deploy or remove the exporters
      ansible.builtin.include_role:
        name: lvs.ha_web.exporter
        tasks_from: &entry "{{ 'main' if ha_web_topology.monitor.enabled else 'uninstall' }}"
        apply: {tags: [exporter]}
      tags: [exporter]
      when: ha_web_topology.monitor.enabled or 'exporter' in ha_web_traces.stdout_lines

# Near the end, where the password of its first user is seen.
- name: Graphic Monitor
  hosts: "{{ ['directors', 'monitor'] | select('in', groups) }}"
  gather_facts: false
  tasks:
    - name: Deploy or remove the monitor
      ansible.builtin.include_role:
        name: lvs.ha_web.monitor
        tasks_from: *entry
        apply: {tags: [monitor]}
      tags: [monitor]
      when: ha_web_topology.monitor.enabled or 'monitor' in ha_web_traces.stdout_lines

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
