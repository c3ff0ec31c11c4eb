# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
__handover_steps:
  - apt: {name: [iproute2, nftables, procps]}
  # Only the director that has the VIP on its interface answers for it.
  - sysctl:
      sysctl_file: /etc/sysctl.d/60-ha-web-handover.conf
      values: {net.ipv4.conf.all.arp_ignore: 1, net.ipv4.conf.all.arp_announce: 2}
  - file: {path: "{{ __handover_folder }}", state: directory}
  - template: {src: handover.nft.j2, dest: "{{ __handover_folder }}/handover.nft", validate: nft --check --file %s}
    read_by: ha-web-handover
  - template: {src: handover.conf.j2, dest: "{{ __handover_folder }}/handover.conf"}
    read_by: ha-web-handover
  - template: {src: ha-web-handover.service.j2, dest: /etc/systemd/system/ha-web-handover.service}
    read_by: ha-web-handover
  - systemd_service: {name: ha-web-handover, state: started, enabled: true}
    status: /usr/local/bin/ha-web handover status
  # A director that serves drains itself on all directors before it shuts down.
  - copy: {content: "{{ __handover_config.shutdown | to_nice_json }}", dest: "{{ __handover_folder }}/shutdown.json"}
    present: &drains "{{ __handover_config.drains }}"
  - template: {src: ha-web-drain@.service.j2, dest: /etc/systemd/system/ha-web-drain@.service}
    present: *drains
  - template: {src: ha-web-drain.socket.j2, dest: /etc/systemd/system/ha-web-drain.socket}
    restarts: ha-web-drain.socket
    present: *drains
  - systemd_service: {name: ha-web-drain.socket, state: started, enabled: true}
    present: *drains
  - template: {src: ha-web-shutdown.service.j2, dest: /etc/systemd/system/ha-web-shutdown.service}
    present: &serves "{{ __handover_config.drains and __handover_serves }}"
  - systemd_service: {name: ha-web-shutdown, state: started, enabled: true}
    present: *serves
__handover_role: {name: handover}

__handover_wanted: "{{ __handover_offers | length > 0 }}"
__handover_offers: "{{ ha_web_topology.handover.offers if handover_enabled | bool else [] }}"
__handover_peers: "{{ ha_web_topology.handover.peers[inventory_hostname] }}"

__handover_stand_ins: "{{ ha_web_topology.handover.stand_ins }}"
__handover_serves: "{{ inventory_hostname in ha_web_topology.handover.serving }}"
# Addresses whose packets are delivered locally, even if the host does not hold them.
__handover_taken: "{{ __handover_offers | map(attribute='address') | unique + __handover_own_stand_ins }}"
__handover_own_stand_ins: "{{ __handover_stand_ins.values() | list if __handover_serves else [] }}"
# Its routes have a table of their own.
__handover_table: 214
# The DSCP that marks handed-over packets. Nothing else sends it to a VIP.
__handover_dscp: 62
# In an overlay the lower half of a packet's mark names its entrance.
__handover_mark: "{{ {'set': 'meta mark set meta mark | 0x10000', 'missing': 'meta mark & 0x10000 == 0'}
  if ha_web_topology.overlay.network
  else {'set': 'meta mark set ' ~ __handover_dscp, 'missing': 'meta mark != ' ~ __handover_dscp} }}"
# What becomes of a packet whose copies have been handed over.
__handover_verdict: "{{ 'accept' if ha_web_topology.overlay.network and __handover_serves else 'drop' }}"
# The DSCP of packets that one director has balanced to another that is also a real server.
__handover_balanced_dscp: 61
# Seconds for which an empty pool lets clients wait, before it refuses them.
__handover_refusal_delay: 5
# The last match is the protocol of the packet that the message quotes.
__handover_tcp_refusal:
  ipv4: icmp type destination-unreachable icmp code port-unreachable @th,136,8 6
  ipv6: icmpv6 type destination-unreachable icmpv6 code port-unreachable @th,112,8 6

__handover_folder: /etc/ha-web
__handover_config: "{{ lookup('lvs.ha_web.role', 'handover', php=__php_version | default('')) }}"
