# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
nfs_exports: "{{ __nfs_node.exports | default([]) }}"
nfs_mounts: "{{ __nfs_node.mounts | default([]) }}"
nfs_secrets: {}
nfs_copy: true
nfs_move_timeout: 30
nfs_root: "{{ ha_web_storage_root | default('/srv/ha-web/exports') }}"
nfs_threads: 16
nfs_lease_time: 10
nfs_grace_time: 10
nfs_only_version4: true
nfs_check_timeout: 2
nfs_detach_after: 5
nfs_storage_counts: false
nfs_replicated_storage_counts: true
