# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# The phases of site.yml. Their order makes a change safe.
# __prepared: the roles validate and packages run once, and not again for each role that depends on them.
---
- name: Validate the topology
  ansible.builtin.import_playbook: topology.yml
  tags: [always]
  vars: {multiple_clusters: true}
- name: Validate the variables of roles
  ansible.builtin.import_playbook: check_roles.yml
- name: Check the hosts, and claim the cluster
  ansible.builtin.import_playbook: preflight.yml
  vars: &prepared {__prepared: true}
- name: Find former hosts
  ansible.builtin.import_playbook: former_hosts.yml
- name: Check the overlay
  ansible.builtin.import_playbook: overlay/check.yml
  vars: *prepared

- name: Check storage
  ansible.builtin.import_playbook: storage/check.yml
  vars: *prepared
- name: Check the database
  ansible.builtin.import_playbook: database/check.yml
  vars: *prepared
- name: Check the hosts of the mail queue
  ansible.builtin.import_playbook: mail/check.yml
  vars: *prepared
- name: Tell a copy from the original
  ansible.builtin.import_playbook: copy/open.yml
- name: Open the firewalls
  ansible.builtin.import_playbook: open.yml
  vars: *prepared
- name: Prepare the quarantine, and hold back a host from a snapshot
  ansible.builtin.import_playbook: quarantine/open.yml
  vars: *prepared
- name: Deploy the overlay
  ansible.builtin.import_playbook: overlay/deploy.yml
  vars: *prepared

- name: Deploy the mail queue
  ansible.builtin.import_playbook: mail/deploy.yml
  vars: *prepared
- name: Deploy storage
  ansible.builtin.import_playbook: storage/deploy.yml
  vars: *prepared
- name: Deploy the database
  ansible.builtin.import_playbook: database/deploy.yml
  vars: *prepared
- name: Deploy real servers
  ansible.builtin.import_playbook: web.yml
  vars: *prepared
- name: Reload web servers
  ansible.builtin.import_playbook: reload.yml
  vars: *prepared
- name: Switch sessions to the database
  ansible.builtin.import_playbook: sessions.yml
  vars: *prepared
- name: Change the users of applications
  ansible.builtin.import_playbook: users.yml
  vars: *prepared
- name: Admit a host from a snapshot
  ansible.builtin.import_playbook: quarantine/admit.yml
- name: Deploy directors
  ansible.builtin.import_playbook: directors.yml
  vars: *prepared
- name: Deploy the floating address
  ansible.builtin.import_playbook: overlay/floating_address.yml
  vars: *prepared

- name: Let a copy succeed the original
  ansible.builtin.import_playbook: copy/close.yml
  vars: *prepared
- name: Deploy scheduled tasks and workers
  ansible.builtin.import_playbook: scheduler.yml
  vars: *prepared
- name: Finish the changes of the database
  ansible.builtin.import_playbook: database/close.yml
  vars: *prepared
- name: Remove what is no longer declared
  ansible.builtin.import_playbook: close.yml
  vars: *prepared
- name: Deploy the release service
  ansible.builtin.import_playbook: release_service.yml
  vars: *prepared
- name: Finish the changes of storage
  ansible.builtin.import_playbook: storage/close.yml
  vars: *prepared
- name: Deploy the quarantine
  ansible.builtin.import_playbook: quarantine/deploy.yml
  vars: *prepared
- name: Deploy monitoring
  ansible.builtin.import_playbook: monitor.yml
  vars: *prepared
- name: Remove former mail queues
  ansible.builtin.import_playbook: mail/close.yml
  vars: *prepared
- name: Deploy backups
  ansible.builtin.import_playbook: backup/deploy.yml
  vars: *prepared
- name: Remove former hosts from the overlay
  ansible.builtin.import_playbook: overlay/close.yml
  vars: *prepared

- name: Uninstall, only with its tag
  ansible.builtin.import_playbook: uninstall.yml
  tags: [never, uninstall]
- name: Release the claim, and verify the services
  ansible.builtin.import_playbook: verify.yml
  vars: *prepared
