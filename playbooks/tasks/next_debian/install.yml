# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# For a host that is out of service. Without Python, which is replaced meanwhile.
---
- name: Extend the claim on the cluster
  ansible.builtin.import_tasks: ../extend_claim.yml

# An upgrade drains as an operator does, or site would end that. So it must remember whether one had.
- name: Start the upgrade to Debian 13
  lvs.ha_web.sh:
    cmd: |
      set -e
      mark=/var/lib/ha-web/next-debian
      test -d $mark || mkdir --parents $mark/{{ 'drained' if drain_was_drained | default(false) else '' }}
      sync $mark/..
      /usr/local/bin/ha-web next-debian start
      ls $mark
  register: __next_debian_started
  changed_when: true

- name: Note whether the server was drained before the upgrade
  ansible.builtin.set_fact:
    drain_was_drained: "{{ 'drained' in __next_debian_started.stdout_lines }}"

# Any program may fail for a moment, also sudo and systemctl.
- name: Wait for apt, for up to four hours; journalctl --follow --unit=ha-web-next-debian shows its work
  lvs.ha_web.sh:
    cmd: |
      for _ in $(seq 12); do
        state=$(systemctl show --property=SubState --value ha-web-next-debian)
        case $state in exited | failed | dead) echo "$state"; cat /var/lib/ha-web/next-debian/error; exit 0 ;; esac
        sleep 5
      done
  register: __next_debian_ended
  until: __next_debian_ended.stdout | default('') | length > 0
  retries: 240
  delay: 1
  # The next task says why.
  ignore_errors: true

- name: Check that all packages are installed
  lvs.ha_web.assert:
    that: said[:1] == ['exited']
    fail_msg: >-
      The upgrade of {{ inventory_hostname }} has not ended well, so it stays out of service:
      {{ said[1:] | join(' ') or 'apt was interrupted, or is still at work' }}. See journalctl --unit=ha-web-next-debian
      there, and run this again.
  vars:
    said: "{{ __next_debian_ended.stdout_lines | default([]) }}"

- name: Read the host anew
  ansible.builtin.import_tasks: ../after_upgrade.yml
