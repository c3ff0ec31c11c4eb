# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Compare the running keepalived with its program and configuration
  ansible.builtin.import_tasks: state.yml

- name: Restart keepalived after an upgrade or on request
  ansible.builtin.include_tasks: restart.yml
  when: __keepalived_wants_restart and not __keepalived_vrrp_changed

- name: Run keepalived, now and at every boot
  lvs.ha_web.ensure:
    role: "{{ __keepalived_role }}"
    steps: "{{ __keepalived_steps.run }}"

- name: Apply VRRP changes on all directors
  ansible.builtin.include_tasks: apply_vrrp_changes.yml
  when: __keepalived_director and not __keepalived_in_site | default(false)

# A restart would drop the VIPs and the whole IPVS table.
- name: Reload keepalived
  ansible.builtin.systemd_service:
    name: keepalived
    state: reloaded
  when:
    - __keepalived_written.unread | length > 0
    - __keepalived_restarted is not defined and not __keepalived_vrrp_changed

- name: Remove stale track files
  ansible.builtin.include_tasks: remove_stale_track_files.yml
  when: __keepalived_director and __keepalived_written is changed and not __keepalived_vrrp_changed
