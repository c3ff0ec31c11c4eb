# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Load the database's secrets
  ansible.builtin.import_tasks: secrets.yml

- name: Check that the scheduler's database exists
  lvs.ha_web.assert:
    that: "'ha_web_scheduler' in __mariadb_existing or ansible_check_mode"
    fail_msg: >-
      No member of the database that can be reached has ha_web_scheduler. No task was changed. Run site.yml without tags
      and limit.
  when: __scheduler_has_database

- name: Prepare package installation
  ansible.builtin.include_role:
    name: lvs.ha_web.packages

- name: Install the command ha-web
  ansible.builtin.import_role:
    name: lvs.ha_web.node

# They would crash on the new settings, in the middle of a job. The new scheduler starts them again.
- name: Stop the workers of release 0.5.0
  lvs.ha_web.sh:
    cmd: |
      grep --quiet --no-messages /usr/lib/ha-web-scheduler /etc/systemd/system/ha-web-worker@.service || exit 0
      systemctl stop 'ha-web-worker@*' && echo stopped
  register: __scheduler_former
  changed_when: __scheduler_former.stdout | length > 0
  when: not ansible_check_mode

- name: Install, configure and start the scheduler
  lvs.ha_web.ensure:
    role: "{{ __scheduler_role }}"
    steps: "{{ __scheduler_steps }}"
