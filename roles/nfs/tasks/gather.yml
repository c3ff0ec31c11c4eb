# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Read the host's NFS exports and mounts
  lvs.ha_web.nfs_info:
    exports_file: "{{ __nfs_exports_file }}"
    mark: "{{ __nfs_mark }}"
    file_systems: "{{ ['nfsd'] + __nfs_client.types }}"
  register: __nfs_host
