# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Validate the variables of roles
  ansible.builtin.import_playbook: ../check_roles.yml
- name: Check the hosts, and claim the cluster
  ansible.builtin.import_playbook: ../preflight.yml
  vars: {__releases_come_from_backup: true}
- name: Find former hosts
  ansible.builtin.import_playbook: ../former_hosts.yml
- name: Check the overlay
  ansible.builtin.import_playbook: ../overlay/check.yml
  vars: &prepared {__prepared: true}

- name: Check storage
  ansible.builtin.import_playbook: ../storage/check.yml
  vars: *prepared
- name: Check the database
  ansible.builtin.import_playbook: ../database/check.yml
  vars: *prepared
- name: Open the firewalls
  ansible.builtin.import_playbook: ../open.yml
  vars: *prepared
- name: Deploy the overlay
  ansible.builtin.import_playbook: ../overlay/deploy.yml
  vars: *prepared

- name: Deploy storage
  ansible.builtin.import_playbook: ../storage/deploy.yml
  vars: *prepared
- name: Deploy the database
  ansible.builtin.import_playbook: ../database/deploy.yml
  vars: *prepared

- name: Mount shares
  hosts: web
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Mount shares
      ansible.builtin.import_role:
        name: lvs.ha_web.nfs
      vars:
        __nfs_unmounts_later: true

- name: Restore databases, shares and applications
  ansible.builtin.import_playbook: restore.yml
- name: Deploy the cluster
  ansible.builtin.import_playbook: ../site.yml
- name: End the restore
  ansible.builtin.import_playbook: end.yml
