# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Load the database's secrets
  ansible.builtin.import_tasks: secrets.yml

- name: Read what the server knows of backups
  lvs.ha_web.backup: &look
    operation: look
    settings: "{{ __backup_config.settings }}"
  register: __backup_seen

- name: Read what servers outside the limit know of backups
  lvs.ha_web.backup: *look
  delegate_to: "{{ item }}"
  loop: "{{ ha_web_topology.groups.web | reject('in', ansible_play_hosts_all) if __backup_leads else [] }}"
  register: __backup_others
  ignore_unreachable: true
  # Without it one host that cannot be reached ends the play for all.
  ignore_errors: true

- name: Choose the name of the cluster's backups
  ansible.builtin.set_fact:
    __backup_chosen: "{{ __backup_known.site }}"
  when: __backup_leads

- name: Share the name with all servers
  ansible.builtin.set_fact:
    __backup_site: "{{ __backup_leader['__backup_chosen'] }}"
