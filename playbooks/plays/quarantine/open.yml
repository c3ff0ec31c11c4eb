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

# The service of an older release may take the restarts of this run for a sickness. The settings follow in deploy.yml.
- name: Program of the quarantine
  hosts: "{{ ['ha_web_with_quarantine'] | select('in', groups) }}"
  gather_facts: false
  tags: [quarantine]
  tasks:
    - name: Bring a running quarantine service up to date
      ansible.builtin.include_role:
        name: lvs.ha_web.quarantine
        tasks_from: restart
        apply: {tags: [quarantine]}
      when: "'restartable_quarantine' in ha_web_traces.stdout_lines"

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
