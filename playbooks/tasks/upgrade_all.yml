# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Install the command ha-web
  ansible.builtin.include_role:
    name: lvs.ha_web.node

- name: Finish what an interrupted dpkg has left
  ansible.builtin.shell:
    cmd: test -z "$(ls /var/lib/dpkg/updates)" || { echo interrupted; dpkg --force-confold --configure --pending; }
  environment: &quiet {DEBIAN_FRONTEND: noninteractive, UCF_FORCE_CONFFOLD: "1", NEEDRESTART_SUSPEND: "1"}
  register: __update_repaired
  changed_when: __update_repaired.stdout | length > 0
  # apt mends the rest, or says what is wrong.
  failed_when: false

- name: Update the apt cache
  ansible.builtin.apt:
    update_cache: true
  changed_when: false

- name: Read which Debian the sources lead to
  lvs.ha_web.sh:
    cmd: /usr/local/bin/ha-web updates release
  register: __update_release
  when: not ansible_check_mode

- name: Check that the host keeps its release of Debian
  lvs.ha_web.assert:
    that: found == ''
    fail_msg: >-
      The sources of {{ inventory_hostname }} lead to Debian {{ found }}, so it was not upgraded, and is still out of
      service. Name its own release in them, not stable, and run this again. If you mean it, see docs/debian-13.md.
  vars:
    found: "{{ __update_release.stdout | default('') | trim }}"

- name: Extend the claim on the cluster
  ansible.builtin.import_tasks: extend_claim.yml

- name: Upgrade all packages; this may take long
  ansible.builtin.apt:
    upgrade: dist
    force_apt_get: true
    install_recommends: false
    lock_timeout: 600
  environment: *quiet

- name: Read the host anew
  ansible.builtin.import_tasks: after_upgrade.yml
