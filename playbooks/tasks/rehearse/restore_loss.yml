# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: End the loss
  ansible.builtin.import_tasks: restore_interface.yml

- name: Wait until the host has left the quarantine
  lvs.ha_web.sh:
    cmd: "! grep 'its link' /run/ha-web-quarantine/standing.json"
  delegate_to: "{{ __rehearse_plan.node }}"
  register: __rehearse_released
  until: __rehearse_released is succeeded
  retries: "{{ (__rehearse_plan.return_s / 5) | int }}"
  delay: 5
