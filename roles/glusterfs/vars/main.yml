# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
__glusterfs_steps:
  install:
    - apt: {name: [glusterfs-server, glusterfs-client, nftables, procps]}
    - file: {path: "{item}", state: directory}
      each: [/etc/ha-web-glusterfs, /etc/systemd/system/glusterd.service.d]
    - template: {src: watcher.service.j2, dest: /etc/systemd/system/ha-web-glusterfs-watcher.service}
      restarts: ha-web-glusterfs-watcher
    - template: {src: local-reads.service.j2, dest: /etc/systemd/system/ha-web-local-reads.service}
      restarts: ha-web-local-reads
    - template: {src: bricks.service.j2, dest: /etc/systemd/system/ha-web-glusterfs-bricks.service}
    - template: {src: glusterd.conf.j2, dest: /etc/systemd/system/glusterd.service.d/ha-web.conf}
      restarts: glusterd
  access:
    - template: {src: filter.service.j2, dest: /etc/systemd/system/ha-web-glusterfs-filter.service}
    - template: {src: filter.nft.j2, dest: "{{ __glusterfs_filter }}", validate: nft --check --file %s}
      read_by: ha-web-glusterfs-filter
      vars:
        allowed: "{{ __glusterfs_allowed | default(__glusterfs_config.allowed) }}"
    - systemd_service: {name: ha-web-glusterfs-filter, state: started, enabled: true}
      status: nft list table inet ha_web_glusterfs
  run:
    - systemd_service: {name: "{item}", state: started, enabled: true}
      each: [ha-web-glusterfs-bricks, glusterd]
    - systemd_service: {name: "{item}", state: started, enabled: true}
      each: [ha-web-glusterfs-watcher, ha-web-local-reads]
      program: /usr/local/bin/ha-web
__glusterfs_role:
  name: glusterfs
  owns: [/etc/ha-web-glusterfs]
  users: [gluster]

__glusterfs_config: "{{ lookup('lvs.ha_web.role', 'glusterfs') }}"
__glusterfs_filter: /etc/ha-web-glusterfs/filter.nft
__glusterfs_address: "{{ ha_web_topology.replicated_storage.hosts[inventory_hostname] }}"
__glusterfs_leads: "{{ inventory_hostname == __glusterfs_plan.leader }}"
