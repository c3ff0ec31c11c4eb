# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Compare the running keepalived with its program and configuration
  lvs.ha_web.sh:
    executable: /bin/bash
    cmd: |
      set -o pipefail
      {{ __keepalived_says }} | diff --new-file {{ __keepalived_said }} - |
        awk '/^<|^> anew/ { print $2 }' | sort --unique
      test ! -e {{ __keepalived_guard_order }} || echo guarded
      program=$(readlink /proc/$(systemctl show --property=MainPID --value keepalived)/exe) || exit 0
      echo running
      test "${program%(deleted)}" = "$program" || echo replaced
      {{ __keepalived_has_read }} || echo unread
  register: __keepalived_runs

- name: Restart keepalived after an upgrade or on request
  ansible.builtin.include_tasks: restart.yml
  when: __keepalived_wants_restart and not __keepalived_vrrp_changed

- name: Run keepalived, now and at every boot
  lvs.ha_web.ensure:
    role: "{{ __keepalived_role }}"
    steps: "{{ __keepalived_steps.run }}"
  when: __keepalived_differs

- name: Apply VRRP changes on all directors
  ansible.builtin.include_tasks: apply_vrrp_changes.yml
  when: __keepalived_director and not __keepalived_in_site | default(false)

# A restart would drop the VIPs and the whole IPVS table.
- name: Reload keepalived
  ansible.builtin.systemd_service:
    name: keepalived
    state: reloaded
  when:
    - __keepalived_written.unread | default([]) | length > 0
    - __keepalived_restarted is not defined and not __keepalived_vrrp_changed

- name: Remove stale track files
  ansible.builtin.include_tasks: remove_stale_track_files.yml
  when: __keepalived_director and __keepalived_written is changed and not __keepalived_vrrp_changed
