# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
# All hosts take each step together: nobody writes to the new share while somebody can write to the old one.

- name: Copy the shares while they are in use
  any_errors_fatal: true
  block:
    - name: Check that all web servers of a moving share are in the play
      lvs.ha_web.assert:
        that: __nfs_moves.absent | length == 0
        fail_msg: >-
          {{ __nfs_tried.moving | join(', ') }} cannot move without {{ __nfs_moves.absent | join(', ') }}: files
          uploaded there would be lost. The mounts are unchanged. Run site on all web servers at once, or continue
          without the files: -e nfs_copy=false.

    - name: Copy the files to the new share
      lvs.ha_web.shares:
        mounts: "{{ __nfs_client.mounts | selectattr('name', 'in', __nfs_moves.copies) }}"
        secrets: "{{ nfs_secrets }}"
        state: copied
      register: __nfs_copied
      when: __nfs_moves.copies | length > 0

# A fact, because the play's hosts change when one fails.
- name: Record which shares are being copied
  ansible.builtin.set_fact:
    __nfs_sealed: "{{ __nfs_client.mounts | selectattr('name', 'in', __nfs_moves.seals) }}"

- name: Finish the copy while the old shares are read-only
  when: __nfs_sealed | length > 0
  any_errors_fatal: true
  block:
    - name: Stop the storage watcher during the move
      ansible.builtin.systemd_service:
        name: ha-web-storage
        state: stopped

    - name: Make the old shares read-only
      lvs.ha_web.shares:
        mounts: "{{ __nfs_sealed }}"
        state: sealed
        timeout: "{{ nfs_move_timeout }}"

    - name: Copy the files that changed during the first copy
      lvs.ha_web.shares:
        mounts: "{{ __nfs_sealed | selectattr('name', 'in', __nfs_moves.copies) }}"
        secrets: "{{ nfs_secrets }}"
        state: complete
      when: __nfs_moves.copies | length > 0
  rescue:
    - name: Start the storage watcher again
      ansible.builtin.systemd_service:
        name: ha-web-storage
        state: started

    - name: Make the old shares writable again
      lvs.ha_web.shares:
        mounts: "{{ __nfs_sealed }}"
        state: switched

    - name: Report the failed move
      lvs.ha_web.fail:
        msg: The move was aborted, and the old share is still in use. Fix the errors above, and run site again.

- name: Write the mount units of the new shares
  lvs.ha_web.ensure:
    role: "{{ __nfs_role }}"
    steps: "{{ __nfs_steps.units }}"
    reload: false
  when: __nfs_sealed | length > 0

- name: Switch the mounts to the new shares
  lvs.ha_web.shares:
    mounts: "{{ __nfs_sealed }}"
    state: switched
  when: __nfs_sealed | length > 0

# Version 3 may have gone with the old share.
- name: Gather the state of NFS
  ansible.builtin.import_tasks: gather.yml
