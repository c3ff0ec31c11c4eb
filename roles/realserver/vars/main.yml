# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
__realserver_steps:
  - apt: {name: [iproute2, kmod, procps]}
  # Before any VIP: an address that is announced from here takes it away from the directors.
  - sysctl:
      sysctl_file: "{{ __realserver_arp_file }}"
      values: "{{ __realserver_arp if __realserver_vips else {} }}"
  - template: {src: ha-web-vip@.service.j2, dest: /etc/systemd/system/ha-web-vip@.service}
  - file: {path: /etc/ha-web, state: directory}
  - template: {src: nat.conf.j2, dest: /etc/ha-web/nat.conf}
    when: "{{ 'nat' in __realserver_config.kinds }}"
    read_by: "{{ __realserver_config.units | select('match', 'ha-web-nat@') }}"
  - template: {src: tunnel.conf.j2, dest: /etc/ha-web/tunnel.conf}
    when: "{{ 'tunnel' in __realserver_config.kinds }}"
    read_by: "{{ __realserver_config.units | select('match', 'ha-web-tunnel@') }}"
  - template: {src: "ha-web-{item}@.service.j2", dest: "/etc/systemd/system/ha-web-{item}@.service"}
    each: "{{ __realserver_config.kinds }}"
  - systemd_service: {name: "ha-web-vip@{item}.service", state: started, enabled: true}
    each: "{{ __realserver_vips }}"
    status: test "$(ip -oneline address show dev lo to {item})"
  - systemd_service: {name: "{item[unit]}", state: started, enabled: true}
    each: "{{ __realserver_config.instances }}"
    status: /usr/local/bin/ha-web {item[kind]} status {item[instance]}
__realserver_role: {name: realserver}

__realserver_self: "{{ ha_web_topology.nodes[inventory_hostname] }}"
__realserver_vips: "{{ __realserver_self.local_vips }}"
__realserver_config: "{{ lookup('lvs.ha_web.role', 'realserver') }}"
__realserver_arp_file: /etc/sysctl.d/60-ha-web-arp.conf
# Answer ARP only for addresses of the interface that is asked (the VIPs are on lo), and never send a VIP as the source.
__realserver_arp: "{{ {'net.ipv4.conf.all.arp_ignore': 1, 'net.ipv4.conf.all.arp_announce': 2,
  __realserver_conf ~ '.arp_ignore': 1, __realserver_conf ~ '.arp_announce': 2} }}"
__realserver_conf: net.ipv4.conf.{{ realserver_interface | replace('.', '/') }}
__realserver_left_files: "{{ __realserver_left.files | map(attribute='path') }}"
__realserver_own_gateways: "{{ __realserver_self.nat_replies | map(attribute='gateway') | unique }}"
__realserver_direct: "{{ __realserver_config.directors + realserver_direct }}"
# The MSS that fits into a tunnel on this network.
__realserver_mtu: "{{ ansible_facts[realserver_interface | replace('-', '_')].mtu | int }}"
__realserver_mss:
  ipv4: "{{ __realserver_mtu - __realserver_config.headers.ipv4 }}"
  ipv6: "{{ __realserver_mtu - __realserver_config.headers.ipv6 }}"
