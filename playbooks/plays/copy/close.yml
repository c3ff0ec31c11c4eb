# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# When the applications have the original's secrets, so that no task meets data that it cannot read.
---
- name: Succeed the original
  hosts: "{{ ['ha_web_succeeding'] | select('in', groups) }}"
  gather_facts: false
  vars_files: [../../vars/copy.yml]
  tasks:
    - name: Remove the mark of a copy
      lvs.ha_web.ensure:
        steps:
          - file: {path: "{{ __copy_mark }}", state: absent}

    - name: Open the mail queue to the applications
      ansible.builtin.include_role:
        name: lvs.ha_web.mail
      when: "'ha_web_with_mail' in group_names"
