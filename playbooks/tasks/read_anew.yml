# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# Has the daemons of a web server read what unread.yml has found. No client notices: it is out of the pool meanwhile,
# unless nobody else would serve, or no director serves yet.
---
- name: Renew the claim on the cluster
  ansible.builtin.import_tasks: claim.yml

- name: See which directors send to it
  ansible.builtin.import_tasks: answering.yml

- name: See whether it can leave the pool
  lvs.ha_web.real_server:
    name: "{{ inventory_hostname }}"
    state: updating
    virtual_services: "{{ ha_web_topology.virtual_services }}"
    deployed_only: true
  check_mode: true
  changed_when: false
  # A refusal is the answer no.
  failed_when: false
  delegate_to: "{{ item }}"
  loop: "{{ ha_web_answering }}"
  register: __web_may_leave

- name: Drain
  ansible.builtin.include_tasks: drain.yml
  vars:
    drain_state: updating
  when: &leaves >-
    __web_may_leave.results | rejectattr('servers', 'defined') | length == 0
    and __web_may_leave.results | rejectattr('unknown', 'defined') | length > 0

- name: Reload
  ansible.builtin.systemd_service:
    name: "{{ item }}"
    state: reloaded
  loop: "{{ __web_unread.stdout_lines }}"

- name: Update the applications' files for the new configuration
  ansible.builtin.include_role:
    name: lvs.ha_web.application
    tasks_from: settle
    apply: {tags: [always]}
  when: __application_plans | default([]) | selectattr('working') | length > 0

# It may have waited for this reload, and looks whether PHP serves as declared.
- name: Have the opcode cache follow
  ansible.builtin.include_tasks: update.yml
  vars:
    update_roles: [lvs.ha_web.php, lvs.ha_web.eaccelerator]
  when: __web_unread.stdout is search('php')

- name: Have PHP compile the first pages
  ansible.builtin.include_tasks: first_pages.yml

- name: Restore
  ansible.builtin.include_tasks: restore.yml
  when:
    - *leaves
    # Who was out of the pool before stays so.
    - "'drained' not in drain_before.results | map(attribute='servers') | flatten | map(attribute='before')"
