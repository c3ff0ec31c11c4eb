# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Read the host's volumes
  lvs.ha_web.glusterfs_info:
  register: __glusterfs_leaver

- name: Stop GlusterFS
  lvs.ha_web.ensure:
    steps:
      - systemd_service: {name: "{item}", state: started}
        each: [ha-web-local-reads, ha-web-glusterfs-watcher, glusterd, ha-web-glusterfs-bricks]
    present: false
  when: &ours __glusterfs_leaver.volumes | select('match', __glusterfs_config.prefix) is any

- name: Keep the volumes' definitions
  ansible.builtin.shell:
    cmd: |
      set -e
      mkdir --parents --mode=0700 {{ saved }}.new
      cd {{ __glusterfs_config.working_directory }}
      cp --archive glusterd.info peers vols {{ saved }}.new
      sync
      mv {{ saved }}.new {{ saved }}
    creates: "{{ saved }}"
  vars:
    saved: "{{ __glusterfs_config.saved_directory }}"
  when: *ours

- name: Uninstall GlusterFS
  ansible.builtin.include_role:
    name: lvs.ha_web.packages
    tasks_from: uninstall
  vars:
    packages_leaves: "{{ __glusterfs_role | lvs.ha_web.footprint(__glusterfs_steps) }}"
