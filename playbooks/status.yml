# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# What it does and takes: docs/playbooks.md.
---
- name: Check the arguments
  ansible.builtin.import_playbook: plays/arguments.yml
  vars: {__playbook: status}

- name: Validate the topology
  ansible.builtin.import_playbook: plays/topology.yml
  vars:
    works_on: "{{ ha_web_topology.groups.all | reject('in', ha_web_topology.groups.retired) }}"
    named_nodes: &nodes "{{ lookup('lvs.ha_web.argument', 'node', of='status') }}"

- name: Show the status of the cluster
  hosts: "{{ groups | lvs.ha_web.cluster_groups }}"
  gather_facts: false
  ignore_unreachable: true
  vars:
    status_nodes: *nodes
    status_hosts: "{{ ansible_play_hosts | map('extract', hostvars, 'status_found')
      | map(attribute='stdout', default='') | select }}"
  tasks:
    - name: Find the hosts that can tell
      lvs.ha_web.sh:
        cmd: test ! -e /etc/ha-web/node.json || echo {{ inventory_hostname | quote }}
      register: status_found
      # Another host is asked then. The next task fails if none is left.
      failed_when: false
      when: status_nodes is falsy or inventory_hostname in status_nodes

    - name: Ask the first of them
      run_once: true
      block:
        - name: Check that one answers
          lvs.ha_web.assert:
            that: status_hosts | length > 0
            fail_msg: No host that answers has the command ha-web. Check the connection, or run lvs.ha_web.site.

        # Only a host that is up and slow takes that long.
        - name: Run ha-web status
          lvs.ha_web.sh:
            cmd: /usr/local/bin/ha-web status --json --all --timeout 30
          delegate_to: "{{ status_hosts[0] }}"
          ignore_unreachable: false
          register: status_read
          failed_when: not status_read.stdout | default('')

        - name: Show the status
          ansible.builtin.debug:
            msg: "{{ (status_read.stdout | from_json).text | lvs.ha_web.readable }}"

        - name: Write the status as JSON
          ansible.builtin.copy:
            content: "{{ status_read.stdout }}\n"
            dest: "{{ status_json | lvs.ha_web.controller_path }}"
            mode: "0644"
          delegate_to: localhost
          become: false
          changed_when: false
          check_mode: false
          when: status_json is defined

        - name: Fail if there are faults
          lvs.ha_web.fail:
            msg: The cluster has faults. They are listed above.
          when: status_read.rc != 0
