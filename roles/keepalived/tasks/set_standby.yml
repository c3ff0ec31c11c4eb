# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
# A director gives all its VIPs to another, and stays its backup: keepalived_standby true. With false it takes part
# again, and waits for the VIPs that are its own by priority.

- name: Check that there is another director
  lvs.ha_web.assert:
    that: not keepalived_standby | bool or __keepalived_peers | length > 0
    fail_msg: "{{ inventory_hostname }} is the only director: nobody can take its VIPs."

- name: Check the other directors
  ansible.builtin.import_tasks: check_peers.yml
  when: keepalived_standby | bool

- name: Write the standby file
  lvs.ha_web.track_files:
    standby: "{{ keepalived_standby | bool }}"

- name: Wait until the VIPs have moved
  ansible.builtin.command:
    argv: [ip, -oneline, address]
  register: __keepalived_addresses
  until: >-
    keepalived_standby | bool and __keepalived_held | length == 0
    or not keepalived_standby | bool and __keepalived_self.preferred_vips is subset(__keepalived_held)
  # Longer than the preemption delay.
  retries: 60
  delay: 1
  changed_when: false
  check_mode: false
  when: not ansible_check_mode

- name: Check that another director advertises the VIPs
  ansible.builtin.include_tasks: check_adverts.yml
  when: keepalived_standby | bool and not ansible_check_mode

- name: Wait until the floating address has left
  ansible.builtin.include_role:
    name: lvs.ha_web.floating_address
    tasks_from: wait
  vars:
    __floating_address_action: depart
    __prepared: true
  when: keepalived_standby | bool and not ansible_check_mode and ha_web_topology.overlay.floating_address is truthy

# Connections of the last moments, of which the kernel had not told the others yet: their packets are handed over to
# this director, which can be stopped when there are none; it waits no longer than a drain does.
- name: Wait until no more packets are handed over to this director
  ansible.builtin.shell: |
    handed_over() {
      awk '/ dup to / { for (n = 1; n < NF; n++) if ($n == "packets") sum += $(n + 1) } END { print sum + 0 }' \
        <<<"$(nft list table ip ha_web_handover; nft list table ip6 ha_web_handover)"
    }
    now=$(handed_over)
    for _ in $(seq {{ keepalived_drain_timeout | int }}); do
      before=$now
      sleep 1
      now=$(handed_over)
      test "$now" -gt "$before" || break
    done
  args:
    executable: /bin/bash
  delegate_to: "{{ item }}"
  loop: "{{ __keepalived_peers | reject('in', ha_web_unreachable | default([])) }}"
  changed_when: false
  # One that cannot be reached hands nothing over, nor one without the role handover.
  failed_when: false
  ignore_unreachable: true
  # Without it one host that cannot be reached ends the play for all.
  ignore_errors: true  # noqa: ignore-errors
  when: keepalived_standby | bool and not ansible_check_mode

# Without preemption the VIPs stay where they are, and a standby would be a fault.
- name: End the standby where nobody preempts
  lvs.ha_web.track_files:
    standby: false
  when: keepalived_standby | bool and not __keepalived_self.preempts
