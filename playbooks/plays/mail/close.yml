# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# It has no tag: PHP and the monitor must both have stopped using the queue.
---
- name: Former mail queues
  hosts: "{{ ['ha_web_former_mail'] | select('in', groups) }}"
  gather_facts: false
  tasks:
    - name: Remove the mail queue
      ansible.builtin.include_role:
        name: lvs.ha_web.mail
        tasks_from: uninstall
