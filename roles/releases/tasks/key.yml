# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Read the key of the release service, or generate it
  lvs.ha_web.sh:
    cmd: |
      key=$(grep --only-matching --no-messages --extended-regexp '[0-9a-f]{64}' {{ __releases_settings }})
      test -n "$key" && echo kept $key || echo new $(head --bytes=32 /dev/urandom | sha256sum | cut -c-64)
  delegate_to: "{{ item }}"
  loop: "{{ [inventory_hostname] + ha_web_topology.releases
    | reject('in', ansible_play_hosts_all + ha_web_unreachable | default([])) | list }}"
  register: __releases_keys
  no_log: true
  ignore_unreachable: true
