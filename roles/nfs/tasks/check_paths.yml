# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
# On a storage host: a share with another path would be a new, empty folder.

- name: Gather the state of NFS
  ansible.builtin.import_tasks: gather.yml

- name: Compare the old and new directories of shares
  lvs.ha_web.sh:
    cmd: |
      old={{ (item.root ~ item.path) | quote }} new={{ directories[item.name] | quote }}
      test -z "$(ls -A "$old")" || test -n "$(ls -A "$new" 2>/dev/null)" ||
        echo "The share {{ item.name }} has its files in $old, and $new has none."
  loop: "{{ __nfs_host.exported | selectattr('name', 'in', directories) }}"
  loop_control:
    label: "{{ item.name }}"
  register: __nfs_compared
  when: nfs_copy | bool and item.root ~ item.path != directories[item.name]
  vars:
    directories: "{{ nfs_exports | items2dict('name', 'directory') }}"

- name: Refuse a new path that would leave a share's files behind
  lvs.ha_web.fail:
    msg: >-
      {{ left | join(' ') }} Nothing was changed. Copy the files first, or start with an empty share:
      -e nfs_copy=false.
  when: left | length > 0
  vars:
    left: "{{ __nfs_compared.results | map(attribute='stdout', default='') | select }}"
