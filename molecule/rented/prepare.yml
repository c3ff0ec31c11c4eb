# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Pack WordPress, and make the hosts' disks
  ansible.builtin.import_playbook: ../three_hosts/prepare.yml

- name: Prepare the provider
  hosts: localhost
  connection: local
  gather_facts: false
  strategy: ansible.builtin.linear
  tasks:
    - name: Start router, API and CA
      ansible.builtin.command:
        argv: ["{{ ansible_playbook_python }}", -m, lab.provider, "{{ hostvars.router.inventory_dir }}"]
      changed_when: true
