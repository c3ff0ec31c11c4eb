# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Wait until the bricks that stay have all files
  ansible.builtin.include_tasks: wait.yml
  vars:
    __glusterfs_without: "{{ __glusterfs_plan.replaced }}"
  when: __glusterfs_leads and __glusterfs_plan.replaced | length > 0

- name: Connect the hosts before a volume is created, or a brick is replaced or added
  ansible.builtin.include_tasks: peers.yml
  when: __glusterfs_plan.probing + __glusterfs_plan.replaced + __glusterfs_plan.growing != []
    or (__glusterfs_plan.newcomers != [] and __glusterfs_plan.absent == [] and __glusterfs_plan.peer_ids | length > 1)

- name: Add copies, one at a time
  ansible.builtin.include_tasks: grow.yml
  loop: "{{ __glusterfs_plan.growing }}"
  loop_control:
    loop_var: __glusterfs_commands
    label: "{{ __glusterfs_commands[0] | join(' ') }}"

- name: Replace hosts and bricks, and create and configure volumes
  ansible.builtin.import_tasks: commands.yml
  vars:
    __glusterfs_commands: "{{ __glusterfs_plan.replacing + __glusterfs_plan.changing }}"

# Mounts and bricks go on meanwhile. templates/glusterd.conf.j2 says what is dropped at the start.
- name: Restart glusterd, so that GlusterFS 10 and 11 agree on new volumes
  ansible.builtin.systemd_service:
    name: glusterd
    state: restarted
  when: __glusterfs_plan.restart and not ansible_check_mode

- name: Set owner and mode of the shares
  ansible.builtin.shell:
    cmd: |
      set -e
      top=$(mktemp --directory --tmpdir=/run ha-web-share-XXXXXX)
      trap 'umount --lazy "$top"; rmdir "$top"' EXIT
      mount -t glusterfs -o log-file=/var/log/glusterfs/ha-web.log {{ __glusterfs_address }}:/{{ item.volume }} "$top"
      mountpoint --quiet "$top"
      chown {{ item.owner }}:{{ item.group }} "$top"
      chmod 0{{ item.mode }} "$top"
  loop: "{{ __glusterfs_plan.permissions | rejectattr('share', 'in', __shares_changing_hands | default([]))
    if __glusterfs_leads else [] }}"
  loop_control:
    label: "{{ item.volume }}"
  register: __glusterfs_permitted
  # The bricks may still be starting.
  until: __glusterfs_permitted is succeeded
  retries: 5
  delay: 2
  changed_when: true
  any_errors_fatal: true
