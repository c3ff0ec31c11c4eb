# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
#   __update_reboot  needed or always
---
- name: Install the command ha-web
  ansible.builtin.include_role:
    name: lvs.ha_web.node

- name: Read whether the host needs a reboot
  lvs.ha_web.sh:
    cmd: /usr/local/bin/ha-web updates reboot-reasons
  register: __update_reasons

- name: Reboot, and wait for the host's data
  when: __update_reboot == 'always' or __update_reasons.stdout | trim | length > 0
  block:
    - name: Reboot
      ansible.builtin.reboot:
        reboot_command: systemctl reboot
        reboot_timeout: 1200
        # A container has the kernel's boot ID of its host.
        boot_time_command: systemctl show --property=UserspaceTimestamp
        # A member of the database starts for as long as its transfer takes.
        test_command: sh -c 'timeout 120 systemctl is-system-running --wait; true'

    - name: Gather facts
      ansible.builtin.setup:
        gather_subset: ["!all", "!min", distribution, network, platform]

    - name: Renew the claim on the cluster
      ansible.builtin.import_tasks: renew_claim.yml

    # The roles would take a member that is joining for one that has to be started.
    - name: Wait until the host's data has caught up
      ansible.builtin.include_tasks: wait_for_redundancy.yml
      when: __next_debian is not defined
