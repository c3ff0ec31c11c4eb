# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
# Web servers need a key derived from it. The hosts that store it are asked whatever the limit.
- name: Load the monitor's secret
  hosts: "{{ groups | lvs.ha_web.cluster_groups }}"
  gather_facts: false
  # Errors in the monitor's variables stop all hosts before any is changed.
  any_errors_fatal: true
  tasks:
    - name: Load the monitor's secret
      ansible.builtin.include_role:
        name: lvs.ha_web.monitor
        tasks_from: secret
        apply: {tags: [exporter, monitor]}
      tags: [exporter, monitor]
      when: ha_web_topology.monitor.enabled

# Directors would send to one as soon as its nginx answers, before it has the VIP or the application.
- name: Find replaced real servers
  hosts: "{{ ['web', 'ha_web_servers'] | select('in', groups) }}"
  gather_facts: false
  tasks:
    - name: Keep a new server out of the pool until the end of the run
      ansible.builtin.include_tasks: ../tasks/hold_new_server.yml
      when: "'deployed' not in ha_web_traces.stdout_lines and not ansible_check_mode"

# Processes go on with the one before, until their roles restart them.
- name: Install the command ha-web
  hosts: "{{ groups | lvs.ha_web.cluster_groups }}"
  gather_facts: false
  tags: [always]
  tasks:
    - name: Install the command ha-web
      ansible.builtin.import_role:
        name: lvs.ha_web.node
        tasks_from: install
      when: inventory_hostname in ha_web_topology.groups.all and 'uninstall' not in ansible_run_tags

# All at once, and before any keepalived starts: directors that do not hear each other all become master.
- name: Open the firewalls
  hosts: "{{ groups | lvs.ha_web.cluster_groups }}"
  gather_facts: false
  tasks:
    - name: Open the declared ports
      ansible.builtin.include_role:
        name: lvs.ha_web.firewall
        apply: {tags: [firewall, keepalived]}
      tags: [firewall, keepalived]
      when: ha_web_firewall | default(ha_web_topology.overlay.network is truthy) | bool
        or 'firewall' in ha_web_traces.stdout_lines
