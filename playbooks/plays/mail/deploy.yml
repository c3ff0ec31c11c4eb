# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# Before PHP and the monitor hand their mail to it.
---
- name: Mail queue
  hosts: "{{ ['ha_web_with_mail'] | select('in', groups) }}"
  gather_facts: false
  tags: &tags [mail, php, monitor]
  tasks:
    - name: Deploy the mail queue
      ansible.builtin.include_role:
        name: lvs.ha_web.mail
        apply: {tags: *tags}
