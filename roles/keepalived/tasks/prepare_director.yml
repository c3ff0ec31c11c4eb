# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
# A new director would send to servers that are drained.
- name: Read drains and live weights from the other directors
  lvs.ha_web.track_files:
    virtual_services: "{{ ha_web_topology.virtual_services }}"
  check_mode: true
  changed_when: false
  delegate_to: "{{ item }}"
  loop: "{{ __keepalived_peers | reject('in', ha_web_unreachable | default([])) }}"
  register: __keepalived_ordered
  ignore_unreachable: true
  # Without it one host that cannot be reached ends the play for all.
  ignore_errors: true

# keepalived would create them as well, but readable only by root.
- name: Create the track files
  lvs.ha_web.track_files:
    virtual_services: "{{ ha_web_topology.virtual_services }}"
    orders: "{{ __keepalived_ordered.results | map(attribute='orders', default={}) | combine }}"

- name: Create keepalived's FIFOs, and the folder of its volatile track files
  ansible.builtin.command:
    argv: [systemd-tmpfiles, --create, "{{ __keepalived_tmpfiles }}"]
    creates: "{{ __keepalived_fifos.lvs if ha_web_topology.monitor.enabled else '/run/ha-web' }}"
  when: ha_web_topology.monitor.enabled or inventory_hostname in ha_web_topology.quarantine
