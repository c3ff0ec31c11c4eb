# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
# It has new bricks, and the cluster's releases, maintenance and certificates. The scheduler compares its tasks itself.
- name: Admit the host from a snapshot
  hosts: "{{ ['ha_web_restored'] | select('in', groups) }}"
  gather_facts: false
  tasks:
    - name: Declare its system disk current
      ansible.builtin.command: /usr/local/bin/ha-web accept-snapshot
      changed_when: true
