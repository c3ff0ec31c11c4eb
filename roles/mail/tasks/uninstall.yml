# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Empty the mail queue
  ansible.builtin.import_tasks: flush.yml

- name: Warn of mail that is still in the queue
  lvs.ha_web.assert:
    that: __mail_left.stdout | int == 0
    fail_msg: >-
      {{ inventory_hostname }} keeps Postfix for the {{ __mail_left.stdout | int }} mails in its queue. There, mailq
      shows them and postsuper -d ALL deletes them. The next run removes Postfix once they are gone.
    warn: true

- name: Uninstall Postfix
  ansible.builtin.include_role:
    name: lvs.ha_web.packages
    tasks_from: uninstall
  vars:
    packages_leaves: "{{ __mail_role }}"
  when: __mail_left.stdout | int == 0
