# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Check what the role relies on
  ansible.builtin.import_tasks: preflight.yml

- name: Install, configure and run nginx
  lvs.ha_web.ensure:
    role: "{{ __nginx_role }}"
    steps: "{{ __nginx_steps }}"
    reload: "{{ not __reload_later | default(false) }}"
  register: __nginx_done
