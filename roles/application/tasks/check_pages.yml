# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# Internal. For a server that is out of the pool.
---
- name: Request the applications' pages from PHP
  lvs.ha_web.live_release:
    operation: verify
    applications: "{{ __application_config.chosen }}"
  register: __application_verified

- name: Check the applications' answers
  lvs.ha_web.assert:
    that: not failing
    fail_msg: >-
      On {{ inventory_hostname }}, {{ failing[0].name | default('') }} {{ failing[0].errors[0] | default('') }}, so the
      run ends here. ha-web logs web shows why. Fix that, and run this again.
  vars:
    failing: "{{ __application_verified.applications | selectattr('errors') }}"
