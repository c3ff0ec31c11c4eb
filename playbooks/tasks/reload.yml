# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# Reloads the daemons in __web_to_reload. The server is drained meanwhile, unless it is the last of a service, or no
# director balances yet.
---
- name: Renew the claim on the cluster
  ansible.builtin.import_tasks: renew_claim.yml

- name: Find the reachable directors
  ansible.builtin.import_tasks: ping_directors.yml

- name: Check whether the server can leave the pool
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

- name: Drain the server
  ansible.builtin.include_tasks: drain.yml
  vars:
    drain_state: updating
  when: &leaves >-
    __web_may_leave.results | rejectattr('servers', 'defined') | length == 0
    and __web_may_leave.results | rejectattr('unknown', 'defined') | length > 0

- name: Restart the drained server's Apache, if a reload is not enough
  ansible.builtin.include_role:
    name: lvs.ha_web.apache
    tasks_from: restart
    apply: {tags: [always]}
  when:
    - *leaves
    - drain_done.results | rejectattr('drained') | length == 0
    - __web_to_reload | select('match', 'apache2') | length > 0

- name: Reload the daemons
  ansible.builtin.systemd_service:
    name: "{{ item }}"
    state: reloaded
  loop: "{{ __web_to_reload }}"

- name: Update the applications' files for the new configuration
  ansible.builtin.include_role:
    name: lvs.ha_web.application
    tasks_from: settle
    apply: {tags: [always]}
  when: __application_plans | default([]) | selectattr('working') | length > 0

# It may have waited for this reload, and looks whether PHP serves as declared.
- name: Verify the opcode cache, and remove its obsolete files
  ansible.builtin.include_role:
    name: lvs.ha_web.{{ item }}
    public: true
    apply: {tags: [always]}
  loop: "{{ ['php', 'eaccelerator'] if __web_to_reload | select('search', 'php')
    or __eaccelerator_page_done.unread | default([]) else [] }}"

- name: Warm up the opcode cache
  ansible.builtin.include_tasks: first_pages.yml

- name: Enable the server
  ansible.builtin.include_tasks: enable.yml
  when:
    - *leaves
    # A server that an operator has drained stays drained.
    - not drain_was_drained
