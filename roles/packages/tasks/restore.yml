# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
# Several roles at once: their packages go together, and what ran before starts when all of theirs has stopped.
- name: Restore the state from before the roles were installed
  lvs.ha_web.found:
    state: restored
    roles: "{{ packages_leaving }}"
  register: __packages_restored

- name: Show what was not removed
  ansible.builtin.debug:
    msg: "{{ told | lvs.ha_web.readable }}"
  vars:
    told: "{{ inventory_hostname }} keeps:\n{{ __packages_restored.left | join('\n') }}"
  when: __packages_restored.left | length > 0

- name: Update the fact packages_installed
  ansible.builtin.set_fact:
    packages_leaving: []
    packages_installed: "{{ dict(__packages_restored.installed | product([true])) }}"

- name: Uninstall ha-web-keep if no role is left
  lvs.ha_web.found:
    state: restored
    roles: ["{{ __packages_role | lvs.ha_web.footprint(__packages_steps) }}"]
  when: &last __packages_restored.recorded is subset(['packages', 'node'])

- name: Uninstall the command ha-web if no role is left
  ansible.builtin.include_role:
    name: lvs.ha_web.node
    tasks_from: uninstall
  when: *last
