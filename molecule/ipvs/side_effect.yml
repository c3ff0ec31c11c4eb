# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# What happens to static services in their life: a reboot, their end and return, and keepalived's claims.
---
- name: Reboot
  hosts: balancers
  gather_facts: false
  strategy: ansible.builtin.linear
  tasks:
    - name: Read the table
      lvs.ha_web.ipvs_info:
        statistics: false
      register: before

    - name: Reboot
      community.docker.docker_container:
        name: "{{ ansible_host }}"
        state: started
        restart: true
        comparisons: {"*": ignore}
      delegate_to: localhost
      vars:
        ansible_connection: local
        ansible_python_interpreter: "{{ ansible_playbook_python }}"

    - name: Wait until systemd is up
      ansible.builtin.raw: >-
        timeout 60 sh -c 'until systemctl is-system-running --wait | grep -q -E "running|degraded"; do sleep 0.2; done'
      changed_when: false

    - name: Read the table that was restored
      lvs.ha_web.ipvs_info:
        statistics: false
      register: after

    - name: Compare the two
      ansible.builtin.assert:
        that: after.rules == before.rules
        fail_msg: "{{ after.rules | join('\n') }}"
        quiet: true

- name: Send requests to the table that was restored
  hosts: outside
  gather_facts: false
  tasks:
    - name: Ask until every server has answered
      ansible.builtin.command:
        argv: [curl, --silent, --show-error, --fail, --max-time, "5", "http://{{ lab_vip }}:{{ item }}/?[1-9]"]
      loop: [80, 8080]
      register: asked
      changed_when: false
      failed_when: asked.stdout_lines | unique | sort != groups['servers']

- name: Manage static services no longer
  hosts: balancers
  gather_subset: ["!all"]
  tasks:
    - name: Read the table
      lvs.ha_web.ipvs_info:
        statistics: false
      register: before

    - name: Run the role
      ansible.builtin.include_role:
        name: lvs.ha_web.ipvsadm
      vars:
        ipvsadm_manage: false

    - name: Look for what would come back at boot
      ansible.builtin.find:
        paths: /etc
        recurse: true
        file_type: any
        patterns: [ha-web-ipvs.rules, ha-web-ipvs.service]
      register: left
      failed_when: left.matched > 0

    - name: Read the table that was left
      lvs.ha_web.ipvs_info:
        statistics: false
      register: after

    - name: Compare the two
      ansible.builtin.assert:
        that: after.rules == before.rules
        fail_msg: "{{ after.rules | join('\n') }}"
        quiet: true

- name: Manage them again
  ansible.builtin.import_playbook: converge.yml

# The last play, as the groups stay.
- name: Let keepalived claim services, in a topology and in a configuration that somebody wrote
  hosts: balancers
  gather_subset: ["!all"]
  tasks:
    - name: Declare a topology
      ansible.builtin.add_host:
        name: "{{ item.name }}"
        groups: "{{ item.group }}"
        ha_web_vip: "{{ lab_vip }}"
      loop:
        - {name: lvs1, group: directors}
        - {name: real1, group: web}
      loop_control:
        label: "{{ item.name }}"

    - name: Write a configuration
      ansible.builtin.copy:
        content: |
          global_defs {
              lvs_flush
          }
          virtual_server_group theirs {
              10.90.0.90-110 8080  # The VIP is one of them.
              10.90.0.100 443
              fwmark 7
          }
          virtual_server group theirs {
              lvs_sched rr
              protocol TCP
          }
        dest: /etc/keepalived/keepalived.conf
        mode: "0644"

    - name: Read the table
      lvs.ha_web.ipvs_info:
        statistics: false
      register: before

    - name: Try it
      block:
        - name: Run the role
          ansible.builtin.include_role:
            name: lvs.ha_web.ipvsadm

        - name: Stop where it has refused nothing
          ansible.builtin.fail:
            msg: The role did not refuse.
      rescue:
        - name: Find every refusal in the message
          ansible.builtin.assert:
            that: item in ansible_failed_result.invocation.reason
            fail_msg: "{{ ansible_failed_result.invocation.reason }}"
            quiet: true
          loop:
            - 6 errors in the static IPVS table; nothing was changed.
            - 'ipvsadm_services[0] 10.90.0.100:80/tcp: keepalived manages it (ha_web_virtual_services, web).'
            - 'ipvsadm_services[1] 10.90.0.100:8080/tcp: keepalived manages it (/etc/keepalived/keepalived.conf:5).'
            - 'ipvsadm_services[2] fwmark 7 (ipv4): keepalived manages it (/etc/keepalived/keepalived.conf:7).'
            - 'ipvsadm_scope: includes "virtual_server group theirs: 10.90.0.100 443"'
            - keepalived empties the whole table when it starts (lvs_flush, /etc/keepalived/keepalived.conf:2).
            - keepalived runs the synchronisation daemon (the role lvs.ha_web.keepalived).

    - name: Read the table that was left
      lvs.ha_web.ipvs_info:
        statistics: false
      register: after

    - name: Compare the two
      ansible.builtin.assert:
        that: after.rules == before.rules
        fail_msg: "{{ after.rules | join('\n') }}"
        quiet: true

    - name: Remove the configuration
      ansible.builtin.file:
        path: /etc/keepalived/keepalived.conf
        state: absent
