# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
# The program of an older release may take the reloads of this run for a sickness. The settings follow in deploy.yml.
- name: Program of the quarantine
  hosts: "{{ ['ha_web_with_quarantine'] | select('in', groups) }}"
  gather_facts: false
  tags: [quarantine]
  tasks:
    - name: Bring a deployed quarantine service up to date
      ansible.builtin.include_role:
        name: lvs.ha_web.quarantine
        tasks_from: restart
        apply: {tags: [quarantine]}
      when: "'quarantine' in ha_web_traces.stdout_lines"
