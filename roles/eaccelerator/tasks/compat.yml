# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# OPcache and APCu in place of eAccelerator.
---
- name: Prepare the control page
  ansible.builtin.include_tasks: compat/control_page.yml
  when: __eaccelerator_port > 0

- name: Write the settings, the API, and what tells of the cache
  lvs.ha_web.ensure:
    role: "{{ __eaccelerator_role }}"
    steps: "{{ __eaccelerator_compat_steps }}"
    reload: &reload "{{ not __reload_later | default(false) }}"
  register: __eaccelerator_done

- name: Write or remove the control page
  lvs.ha_web.ensure:
    role: "{{ __eaccelerator_role }}"
    steps: "{{ __eaccelerator_page_steps }}"
    reload: *reload
  register: __eaccelerator_page_done

- name: Ask PHP-FPM
  ansible.builtin.import_tasks: compat/ask.yml

- name: Have it serve as declared
  ansible.builtin.include_tasks: compat/serve_again.yml
  when:
    - not ansible_check_mode and not __reload_later | default(false)
    - __eaccelerator_otherwise is truthy

- name: Have nginx serve the control page
  ansible.builtin.include_tasks: compat/control_proof.yml
  when: __eaccelerator_port > 0 and not ansible_check_mode

- name: Remove what no pool loads any more, and keep what serves as a fact of the host
  lvs.ha_web.ensure:
    role: "{{ __eaccelerator_role }}"
    steps: "{{ ([] if waits else __eaccelerator_reloaded_steps) + __eaccelerator_fact_steps }}"
  vars:
    waits: "{{ __reload_later | default(false) and __eaccelerator_done.unread is truthy }}"
  when: __eaccelerator_answer is truthy
