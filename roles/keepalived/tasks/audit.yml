# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Fetch the digests of the pages that health checks compare
  lvs.ha_web.page_digest:
    pages: "{{ ha_web_topology.pages }}"
  register: __keepalived_pages
  when: __keepalived_director and ha_web_topology.pages | length > 0

- name: Audit keepalived
  lvs.ha_web.ensure:
    steps: "{{ __keepalived_steps.values() | flatten }}"
    audit:
      commands:
        - subject: /etc/keepalived/keepalived.conf
          words: refused by keepalived
          command: unshare --pid --fork keepalived --config-test
      versions: [{name: keepalived, command: keepalived --version}]
      values: "{{ __keepalived_self.defines.track_files | map(attribute='file') + __keepalived_self.track_files
        + __keepalived_self.own_routers | map(attribute='mute_file') }}"
      interfaces: "{{ __keepalived_places.interfaces }}"
  register: __keepalived_audit
  no_log: true
