# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Install restic
  ansible.builtin.import_tasks: install.yml

- name: Read the state of all servers
  ansible.builtin.import_tasks: inspect.yml

- name: Check that the password for the database is known
  lvs.ha_web.assert:
    that: __mariadb_secrets | length > 0 or ansible_check_mode
    fail_msg: No member of the database is deployed and reachable. Run site.yml without tags and limit.
  when: ha_web_topology.database.members | length > 0

# One that was there and is gone may be on a disk that is not mounted.
- name: Open the repository, or create one that was never there
  lvs.ha_web.backup:
    operation: connect
    settings: "{{ __backup_config.settings }}"
    create: "{{ backup_new_repository | bool or not __backup_known.knows_repository }}"
  register: __backup_opened
  any_errors_fatal: true
  when: __backup_leads

- name: Open the repository on the other servers
  lvs.ha_web.backup:
    operation: connect
    settings: "{{ __backup_config.settings }}"
  register: __backup_shared_with
  # The next task fails, with the remedy.
  failed_when: false
  when: not __backup_leads and (not ansible_check_mode or __backup_leader['__backup_opened'] is not changed)

- name: Check that all servers have the same repository
  lvs.ha_web.assert:
    that: __backup_shared_with.msg is not defined and identities | unique | length < 2
    fail_msg: >-
      {{ inventory_hostname }} does not reach the repository that {{ __backup_hosts | first }} does.
      {{ 'A folder must be the same on all web servers: mount it there, or use sftp.'
      if __backup_config.repository is match('/') else __backup_shared_with.msg | default('') }}
  any_errors_fatal: true
  when: __backup_shared_with is not skipped
  vars:
    identities: "{{ [__backup_shared_with, __backup_leader['__backup_opened']] | selectattr('identity', 'defined')
      | map(attribute='identity') }}"

- name: Install the command ha-web
  ansible.builtin.import_role:
    name: lvs.ha_web.node

- name: Configure backups
  lvs.ha_web.ensure:
    role: "{{ __backup_role }}"
    steps: "{{ __backup_steps.run }}"

- name: Refresh the backups' metrics, and start a backup if one is missing
  ansible.builtin.systemd_service:
    name: ha-web-backup-refresh
    state: started
    no_block: true
  changed_when: false
  when: not ansible_check_mode and not __backup_seen['copy']

- name: Report a repository that is new, or does not work
  ansible.builtin.debug:
    msg: "{{ (reports | first | default(created)) | lvs.ha_web.readable }}"
  when: __backup_leads and (__backup_opened is changed or reports | length > 0)
  vars:
    reports: "{{ ([__backup_opened] + __backup_hosts | map('extract', hostvars, '__backup_shared_with'))
      | selectattr('report', 'defined') | map(attribute='report') }}"
    created: "{{ __backup_config.repository }} is a new, empty repository.\n{{ __backup_keep_outside }}"

- name: Let AppArmor admit MariaDB to the folder of proofs
  ansible.builtin.import_role:
    name: lvs.ha_web.packages
    tasks_from: apparmor
  vars:
    __packages_confined: {name: backup, rules: ["/var/lib/ha-web-backup/proof/{,**} rwk,"]}
