# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Look at the keepalived that runs, and whether it has read its configuration since that was written
  ansible.builtin.shell:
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
  changed_when: false
  check_mode: false

- name: Restart it where another has been installed since, or somebody wishes it
  ansible.builtin.include_tasks: restart.yml
  when: __keepalived_wants_restart and not __keepalived_anew

- name: Run keepalived, now and at every boot
  lvs.ha_web.ensure:
    role: "{{ __keepalived_role }}"
    steps: "{{ __keepalived_steps.run }}"

- name: Agree with the other directors
  ansible.builtin.import_tasks: agree.yml
  when: not __keepalived_agrees_later | default(false)
