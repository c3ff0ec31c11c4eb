# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# A web server leaves all services for a while, beside what breaks in every scenario.
---
- name: Break what is checked, and fail over
  ansible.builtin.import_playbook: ../shared/side_effect.yml

- name: Take a web server out of all services, and back
  hosts: web3
  gather_subset: ["!all", network]
  tasks:
    - name: Let go of everything
      ansible.builtin.include_role:
        name: lvs.ha_web.realserver
        tasks_from: release
      vars:
        __realserver_config: {units: []}

    - name: Look for what is left
      ansible.builtin.shell:
        cmd: |
          for table in 1100 1101 1102; do
            for family in -4 -6; do
              ip $family rule list priority $table
              ip $family route show table $table 2>/dev/null
            done
          done
          for device in lo tunl0 ip6tnl0; do
            ip -o address show dev $device scope global
          done
          ip -o link show dev tunl0 up
          ip -o link show dev ip6tnl0 up
          find /etc/systemd/system/multi-user.target.wants -name 'ha-web-*@*'
      register: left
      changed_when: false
      failed_when: left.stdout | length > 0

    - name: Put it back
      ansible.builtin.include_role:
        name: lvs.ha_web.realserver
