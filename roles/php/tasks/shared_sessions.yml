# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
# As the pool's user, because the storage squashes root. Without a mount this fails, and leaves the mount point empty.
# One node at a time, or one would find a directory that another has only half created.
- name: Create a directory for the sessions of each pool on the shared storage
  ansible.builtin.shell:
    cmd: |
      as() { setpriv --reuid="$1" --regid="$2" --clear-groups sh -ec "$3"; }
      user() { as {{ item.user }} {{ item.group }} "$1"; }
      test "$(user 'stat --format=%U:%a {{ item.session_path }}' 2>/dev/null)" = {{ item.user }}:700 && exit
      as {{ __php_web_user }} {{ __php_web_user }} 'test -d {{ __php_parent }} || mkdir -m 1777 {{ __php_parent }}' ||
        exit
      if ! user 'test -x {{ __php_parent }}'; then
        echo '{{ item.user }} may not enter {{ __php_parent }}. Give its share mode "0751" in ha_web_shares.' >&2
        exit 1
      fi
      user 'mkdir -m 0700 {{ item.session_path }}' && echo created
  throttle: 1
  register: __php_shared
  changed_when: __php_shared.stdout == 'created'
  loop: "{{ __php_config.identities }}"
  loop_control:
    label: "{{ item.session_path }}"
  vars:
    __php_parent: "{{ item.session_path | dirname }}"
