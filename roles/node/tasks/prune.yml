# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Look for unused programs of earlier releases
  lvs.ha_web.sh:
    cmd: test ! -x /usr/local/bin/ha-web || /usr/local/bin/ha-web unused
  register: __node_unused

- name: Remove the programs of earlier releases
  lvs.ha_web.ensure:
    steps:
      - file: {path: "{item}", state: absent}
        each: "{{ __node_unused.stdout_lines }}"
  when: __node_unused.stdout | length > 0
