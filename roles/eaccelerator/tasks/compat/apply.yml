# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Install the cache's settings, API and status scripts
  lvs.ha_web.ensure:
    role: "{{ __eaccelerator_role }}"
    steps: "{{ __eaccelerator_compat_steps }}"
    reload: &reload "{{ not __reload_later | default(false) }}"
  # Requests wait during a reload, so one node reloads at a time.
  throttle: "{{ 0 if __reload_later | default(false) else 1 }}"
  register: __eaccelerator_done

- name: Write or remove the control page
  lvs.ha_web.ensure:
    role: "{{ __eaccelerator_role }}"
    steps: "{{ __eaccelerator_page_steps }}"
    reload: *reload
  register: __eaccelerator_page_done

- name: Query the opcode cache
  ansible.builtin.import_tasks: query.yml
  vars:
    __eaccelerator_reloaded: "{{ __php_service_name in __eaccelerator_done.changed_names and not ansible_check_mode }}"

- name: Reload PHP-FPM if its settings differ
  ansible.builtin.include_tasks: reload_php.yml
  when:
    - not ansible_check_mode and not __reload_later | default(false)
    - __eaccelerator_mismatches is truthy

- name: Remove unused prepend scripts, and write the local fact
  lvs.ha_web.ensure:
    role: "{{ __eaccelerator_role }}"
    steps: "{{ ([] if waits else __eaccelerator_reloaded_steps) + __eaccelerator_fact_steps }}"
  vars:
    waits: "{{ __reload_later | default(false) and __eaccelerator_done.unread is truthy }}"
  when: __eaccelerator_answer is truthy
