# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Remove the quarantine from its former hosts
  hosts: "{{ ['ha_web_former_quarantine'] | select('in', groups) }}"
  gather_facts: false
  tags: [quarantine]
  tasks:
    - name: Remove the quarantine
      ansible.builtin.include_role:
        name: lvs.ha_web.quarantine
        tasks_from: uninstall
        apply: {tags: [quarantine]}

- name: Prepare the update of a web server from a snapshot
  hosts: "{{ ['ha_web_restored', '&web'] if 'ha_web_restored' in groups and not ansible_check_mode else [] }}"
  gather_facts: false
  tasks:
    - name: Keep the server out of the pool until the end of the run
      ansible.builtin.include_tasks: ../../tasks/hold_new_server.yml

    - name: Let it answer health checks
      ansible.builtin.copy:
        content: ""
        dest: /run/ha-web-quarantine/updating
        mode: "0644"
