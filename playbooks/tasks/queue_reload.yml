# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Remember the daemons to reload
  ansible.builtin.set_fact:
    __web_to_reload: "{{ __web_outdated }}"

- name: Add the server to the reload group
  ansible.builtin.group_by:
    key: "{{ __web_queue | default('ha_web_to_reload') }}"
  changed_when: false
