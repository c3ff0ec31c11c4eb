# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# OPcache and APCu in place of eAccelerator.
---
- name: Prepare the control page
  ansible.builtin.include_tasks: compat/prepare_control_page.yml
  when: __eaccelerator_port > 0

- name: Query the opcode cache
  ansible.builtin.import_tasks: compat/query.yml

- name: Compare the cache's files with the declaration
  lvs.ha_web.ensure:
    role: "{{ __eaccelerator_role }}"
    steps: "{{ __eaccelerator_compat_steps + __eaccelerator_page_steps + __eaccelerator_reloaded_steps
      + __eaccelerator_fact_steps }}"
  check_mode: true
  diff: false
  changed_when: false
  register: __eaccelerator_compared
  when: __eaccelerator_mismatches is falsy

- name: Apply the cache's settings
  ansible.builtin.include_tasks: compat/apply.yml
  when: __eaccelerator_differs

# If the reload of nginx is deferred, the playbook runs this role again after it.
- name: Verify the control page
  ansible.builtin.include_tasks: compat/verify_control_page.yml
  when:
    - __eaccelerator_port > 0 and not ansible_check_mode
    - not __eaccelerator_differs or __eaccelerator_page_done.unread is falsy
