# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# The other servers then take the new secret as they would after missing a renewal.
---
- name: Replace the applications' secrets on one server
  lvs.ha_web.live_release:
    operation: renew
    applications: "{{ {item.name: (__application_config.chosen | from_json)[item.name]} | to_json }}"
  delegate_to: "{{ item.secret_holder or inventory_hostname }}"
  loop: "{{ __application_plans | selectattr('name', 'in', __application_renewed) if __application_leads else [] }}"
  loop_control:
    label: "{{ item.name }}"

- name: Plan the releases
  ansible.builtin.import_tasks: preflight.yml

- name: Write the new secrets into the live releases
  ansible.builtin.include_tasks: release.yml
  loop: "{{ __application_plans | selectattr('working') }}"
  loop_control:
    loop_var: __application_plan
    label: "{{ __application_plan.name }}"
