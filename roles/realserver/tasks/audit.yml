# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Audit the real server's network settings
  lvs.ha_web.ensure:
    steps: "{{ __realserver_steps }}"
    audit:
      addresses: [{interface: lo, addresses: "{{ __realserver_vips }}"}]
      effective:
        - {interfaces: "{{ interfaces }}", parameter: arp_ignore, values: [1, 2]}
        - {interfaces: "{{ interfaces }}", parameter: arp_announce, values: [2]}
        # Packets from a director have the client's address, whose route may use another interface.
        - {interfaces: "{{ interfaces }}", parameter: rp_filter, values: [0, 2], unless_default: true}
        - {interfaces: "{{ __realserver_config.devices if interfaces else [] }}", parameter: rp_filter, values: [2]}
  register: __realserver_audit
  no_log: true
  vars:
    interfaces: "{{ [realserver_interface] if __realserver_vips else [] }}"
