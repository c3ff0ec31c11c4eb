# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
__ipvsadm_steps:
  install:
    - apt: {name: [ipvsadm, kmod, procps]}
    - file: {path: /etc/modules-load.d, state: directory, owner: null, group: null, mode: null}
    - copy:
        content: "# Ansible managed\n{{ __ipvsadm_config.modules | join('\n') }}\n"
        dest: /etc/modules-load.d/ha-web-ipvs.conf
    # Its stop action can clear the table and its start action fill it; each service has one owner, keepalived or this
    # role.
    - systemd_service: {name: ipvsadm, masked: true}
  boot:
    - sysctl:
        sysctl_file: /etc/sysctl.d/60-ha-web-ipvs.conf
        values: "{{ __ipvsadm_sysctl | combine(__ipvsadm_config.forwarding,
          __ipvsadm_no_redirects if __ipvsadm_config.ipv4_nat else {}) }}"
    # Removing these leaves the running table, so that traffic flows until another tool takes it over.
    - copy: {content: "{{ (__ipvsadm_table.rules | default([]) + ['']) | join('\n') }}", dest: "{{ __ipvsadm_rules }}"}
      present: "{{ ipvsadm_manage | bool }}"
    - template: {src: ha-web-ipvs.service.j2, dest: "{{ __ipvsadm_unit_file }}"}
      present: "{{ ipvsadm_manage | bool }}"
    - systemd_service: {name: ha-web-ipvs, enabled: true}
      present: "{{ ipvsadm_manage | bool }}"
__ipvsadm_role: {name: ipvsadm}

# preflight.yml replaces it with a fact.
__ipvsadm_config: "{{ lookup('lvs.ha_web.role', 'ipvsadm') }}"
__ipvsadm_rules: /etc/ha-web-ipvs.rules
__ipvsadm_unit_file: /etc/systemd/system/ha-web-ipvs.service
__ipvsadm_static_services: "{{ ipvsadm_services if ipvsadm_manage | bool else [] }}"
__ipvsadm_interface: "{{ ansible_facts
  | lvs.ha_web.interface_with(ha_web_topology.nodes[inventory_hostname].address) }}"
# A NAT real server on the clients' network must not be redirected past the director. The kernel sends redirects if
# either of these is set.
__ipvsadm_no_redirects: "{{ {'net.ipv4.conf.all.send_redirects': 0,
  'net.ipv4.conf.' ~ __ipvsadm_interface | replace('.', '/') ~ '.send_redirects': 0} }}"
__ipvsadm_sysctl:
  # A client must not wait for a server that has been removed from the table.
  net.ipv4.vs.expire_nodest_conn: 1
  # Nor stay bound by persistence to one that is being drained.
  net.ipv4.vs.expire_quiescent_template: 1
  # A client's source port, used again, is a new connection and gets a living server: 3 holds also for DR and TUN, of
  # which a director never sees the end, and for entries learnt from another director before the server was known
  # here. Before Linux 5.9 that delayed the connection by a second (kubernetes #81775).
  net.ipv4.vs.conn_reuse_mode: "{{ (ansible_facts['kernel'] is version('5.9', '>=')) | ternary(3, 0) }}"
  # A packet that does not fit into a tunnel gets an ICMP error with the MTU, and is not dropped silently.
  net.ipv4.vs.pmtu_disc: 1
  net.ipv4.vs.conntrack: "{{ (ipvsadm_conntrack | bool) | ternary(1, 0) }}"

# The kernel's defaults.
__ipvsadm_kernel_timeouts: {tcp: 900, tcp_fin: 120, udp: 300}
