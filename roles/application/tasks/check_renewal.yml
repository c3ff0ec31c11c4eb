# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Plan the releases
  ansible.builtin.import_tasks: preflight.yml

- name: Check that all servers have the live releases
  lvs.ha_web.assert:
    that: behind | length == 0
    fail_msg: >-
      Not all servers have the live release of {{ behind | join(', ') }}. Nothing was changed. Run lvs.ha_web.site
      first.
  vars:
    behind: "{{ __application_plans | selectattr('switching') | map(attribute='name') }}"
  when: __application_leads
