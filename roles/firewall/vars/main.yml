# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
__firewall_steps:
  install:
    - apt: {name: [nftables, util-linux]}
  load:
    - template: {src: firewall.nft.j2, dest: "{{ __firewall_file }}", mode: "0600", validate: nft --check --file %s}
      read_by: ha-web-firewall
    - template: {src: ha-web-firewall.service.j2, dest: /etc/systemd/system/ha-web-firewall.service}
    # The distribution's unit leaves it loaded.
    - file: {path: /etc/systemd/system/nftables.service.d, state: directory}
    - template: {src: nftables.conf.j2, dest: /etc/systemd/system/nftables.service.d/ha-web.conf}
    - systemd_service: {name: ha-web-firewall, state: started, enabled: true}
      # What the kernel has, against what it makes of the file in an empty network. Counters are no difference.
      status: >-
        list='nft --stateless list table inet ha_web';
        test "$($list 2>&1)" = "$(unshare --net sh -ec "nft --file {{ __firewall_file }}; $list")"
__firewall_role: {name: firewall}

__firewall_wanted: "{{ ha_web_firewall | default(ha_web_topology.overlay.network | default(none) is truthy)
  | bool }}"
__firewall_file: /etc/ha-web-firewall.nft
__firewall_balances: "{{ inventory_hostname in groups['directors'] }}"
# A director's own rules of masquerading see what IPVS sends only where that is tracked.
__firewall_tracks: "{{ __firewall_balances and ipvsadm_conntrack | default(false) | bool }}"
__firewall_self: "{{ ha_web_topology.nodes[inventory_hostname] }}"
__firewall_own:
  ip: "{{ __firewall_self.addresses | reject('search', ':') }}"
  ip6: "{{ __firewall_self.addresses | select('search', ':') }}"
# preflight.yml replaces it with a fact, whose ruleset keeps the host's former ports open.
__firewall_config: "{{ lookup('lvs.ha_web.role', 'firewall') }}"
__firewall_ruleset: "{{ __firewall_config.ruleset }}"
# If this run has not read the host, an earlier run may have left ports open.
__firewall_to_close: "{{ __firewall_host is undefined or __firewall_config.ruleset != __firewall_config.declared }}"
