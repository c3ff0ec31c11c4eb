# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
# For a former real server, after the directors have stopped sending to it.

- name: List the real server's units and files
  ansible.builtin.find:
    paths: [/etc/systemd/system, /etc/systemd/system/multi-user.target.wants, /etc/sysctl.d, /usr/local/lib]
    patterns: [ha-web-keep.service, ha-web-vip@*.service, ha-web-nat@*.service, ha-web-tunnel@*.service,
               60-ha-web-arp.conf, ha-web]
    file_type: any
  register: __realserver_left

- name: Stop the units of VIPs, tunnels and NAT routes, and ha-web-keep
  ansible.builtin.systemd_service:
    name: "{{ item | basename }}"
    state: stopped
    enabled: false
  loop: "{{ __realserver_left_files | select('search', '/multi-user.target.wants/') }}"

# The kernel first: an interrupted run finds the file again.
- name: Reset the ARP sysctls to the host's own settings
  ansible.builtin.shell:
    cmd: |
      keys=$(sed --quiet 's/^ *\(net[^ =]*\) *=.*/\1/p' {{ __realserver_arp_file }})
      for key in $keys; do
        sysctl --quiet --write "$key=0"
      done
      rm {{ __realserver_arp_file }}
      for key in $keys; do
        /lib/systemd/systemd-sysctl --prefix="$key"
      done
  changed_when: true
  when: __realserver_arp_file in __realserver_left_files

- name: Remove the real server's units and scripts
  lvs.ha_web.ensure:
    steps:
      - file: {path: "{item}", state: absent}
        each: "{{ files | union(['/etc/ha-web/nat.conf', '/etc/ha-web/tunnel.conf']) }}"
  when: files | length > 0
  vars:
    files: "{{ __realserver_left_files | reject('search', '/multi-user.target.wants/')
      | difference([__realserver_arp_file]) }}"
