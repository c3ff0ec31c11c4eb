# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
# When keepalived has read its configuration, not before: a server that leaves would get its weight back.
- name: Remove the track files of servers that have left
  ansible.builtin.shell:
    cmd: |
      set -o pipefail
      sort | comm -13 - <(find {{ __keepalived_track_folder }} -type f | sort) | xargs --no-run-if-empty rm
    stdin: "{{ __keepalived_self.track_files | join('\n') }}"
    executable: /bin/bash
  changed_when: false
