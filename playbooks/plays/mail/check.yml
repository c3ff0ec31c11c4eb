# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Check the hosts of the mail queue
  hosts: "{{ ['ha_web_with_mail'] | select('in', groups) }}"
  gather_facts: false
  any_errors_fatal: true
  tags: &tags [mail, php, monitor]
  tasks:
    - name: Run the preflight checks of the mail queue
      ansible.builtin.include_role:
        name: lvs.ha_web.mail
        tasks_from: preflight
        apply: {tags: *tags}
