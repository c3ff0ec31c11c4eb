# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
__overlay_steps:
  install:
    - apt: {name: [iproute2, nftables, procps, wireguard-tools]}
    - file: {path: "{{ __overlay_keys }}", state: directory, mode: "0700"}
  run:
    - sysctl:
        sysctl_file: /etc/sysctl.d/60-ha-web-overlay.conf
        # Replies get the mark of their request, which names its entrance. So the way back needs no table.
        values: {net.ipv4.tcp_fwmark_accept: 1, net.ipv4.fwmark_reflect: 1, net.ipv4.tcp_syncookies: 1}
    - file: {path: /etc/ha-web, state: directory}
    - copy: {content: "{item[line]}", dest: "{{ __overlay_keys }}/{item[number]}.peer", mode: "0600"}
      each: "{{ __overlay_config.peers | default([]) }}"
      read_by: ha-web-overlay
    - template: {src: overlay.nft.j2, dest: /etc/ha-web/overlay.nft, validate: nft --check --file %s}
      read_by: ha-web-overlay
    - template: {src: overlay.conf.j2, dest: /etc/ha-web/overlay.conf}
      read_by: ha-web-overlay
    - template: {src: ha-web-overlay.service.j2, dest: /etc/systemd/system/ha-web-overlay.service}
    - systemd_service: {name: ha-web-overlay, state: started, enabled: true}
      status: /usr/local/bin/ha-web overlay status
__overlay_role:
  name: overlay
  owns: ["{{ __overlay_keys }}"]

__overlay_keys: /etc/wireguard/ha-web
__overlay_former_peers: "{{ __overlay_state.peers
  | difference(ha_web_topology.overlay.hosts.values() | map(attribute='number') | map('string')) }}"
# One host reports for its cluster.
__overlay_reports: "{{ inventory_hostname
  == ansible_play_batch | select('in', ha_web_topology.overlay.hosts) | first }}"
