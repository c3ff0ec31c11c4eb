# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Measure round trips and MTU
  ansible.builtin.import_tasks: inspect.yml
  vars:
    __overlay_probed: "{{ __overlay_config.peers | selectattr('present') }}"

- name: Check that new hosts reach the others, and are near them
  lvs.ha_web.assert:
    that: not __overlay_config.links.errors
    fail_msg: "{{ __overlay_config.links.errors }}"
  when: __overlay_reports
  any_errors_fatal: true

- name: Warn of slow and broken links
  lvs.ha_web.assert:
    that: not __overlay_config.links.warnings
    fail_msg: "{{ __overlay_config.links.warnings }}"
    warn: true
  when: __overlay_reports

- name: Apply the probed MTU
  lvs.ha_web.ensure:
    role: "{{ __overlay_role }}"
    steps: "{{ __overlay_steps.run }}"
  when: __overlay_config.mtu != __overlay_state.settings.mtu | int

- name: Show round trips and MTU
  ansible.builtin.debug:
    msg: "{{ __overlay_config.links.summary }}; MTU {{ __overlay_config.mtu }}"
  when: __overlay_reports
