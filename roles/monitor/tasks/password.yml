# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
# The password appears nowhere else.
- name: Show the password of the monitor's first user
  ansible.builtin.debug:
    msg: "{{ told | lvs.ha_web.readable }}"
  vars:
    told: |
      ======================================================================
        {{ ha_web_topology | lvs.ha_web.monitor_urls | first }}/

        user      admin
        password  {{ __monitor_credentials.password }}

        It is shown this once. The nodes keep its hash alone, and nobody
        keeps the password: write it down now, or declare monitor_users.
      ======================================================================
  when: not ansible_check_mode

- name: Announce the monitor's first user
  ansible.builtin.debug:
    msg: A real run creates the operator admin, and shows its generated password once.
  when: ansible_check_mode
