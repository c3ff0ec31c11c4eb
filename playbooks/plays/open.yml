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
      ansible.builtin.import_role:
        name: lvs.ha_web.monitor
        tasks_from: secret
      tags: [exporter, monitor]
      when: ha_web_topology.monitor.enabled

# Directors would send to one as soon as its nginx answers, before it has the VIP or the application.
- name: Find replaced real servers
  hosts: "{{ ['web', 'ha_web_servers'] | select('in', groups) }}"
  gather_facts: false
  tasks:
    - name: Check whether the server was deployed before
      ansible.builtin.stat:
        path: /var/lib/ha-web
        get_attributes: false
        get_mime: false
      register: ha_web_deployed

    - name: Keep a new server out of the pool until the end of the run
      ansible.builtin.include_tasks: ../tasks/hold_new_server.yml
      when: not ha_web_deployed.stat.exists and not ansible_check_mode

# All at once, and before any keepalived starts: directors that do not hear each other all become master.
- name: Open the firewalls
  hosts: "{{ groups | lvs.ha_web.cluster_groups }}"
  gather_facts: false
  tasks:
    - name: Open the declared ports
      ansible.builtin.import_role:
        name: lvs.ha_web.firewall
      tags: [firewall, keepalived]
