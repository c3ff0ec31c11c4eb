# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Inspect the host
  ansible.builtin.import_tasks: inspect.yml

- name: Audit the overlay
  lvs.ha_web.ensure:
    steps: "{{ __overlay_steps.values() | flatten + [former] }}"
    audit: {}
  register: __overlay_audit
  no_log: true
  vars:
    former:
      file: {path: "{{ __overlay_keys }}/{item}.peer", state: absent}
      each: "{{ __overlay_former_peers }}"
