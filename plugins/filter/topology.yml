# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
DOCUMENTATION:
  name: topology
  short_description: The normalised topology of the cluster that the inventory declares
  version_added: 0.1.0
  author: [The lvs.ha_web authors (@lvs)]
  description:
    - Validates the groups and the variables of P(lvs.ha_web.validate#role), and returns them with defaults applied.
    - Contacts no host and needs no facts. It sees the whole inventory, also under C(--limit), but no play's variables.
  positional: groups
  options:
    _input: {description: The variable C(hostvars)., type: dict, required: true}
    groups: {description: The variable C(groups)., type: dict, required: true}
EXAMPLES: |
  result: "{{ hostvars | lvs.ha_web.topology(groups) }}"
RETURN:
  _value:
    description: The normalised topology. Hosts have their inventory names, times are seconds.
    type: dict
    contains:
      cluster: {description: "Its name, if the inventory has several clusters. Otherwise empty.", type: str}
      groups:
        description: Its hosts in C(directors), C(web), C(storage), C(monitor), C(retired), C(outside) and C(all).
          C(servers) are real servers outside C(web), C(routers) the hosts of virtual routers that are no directors.
        type: dict
      tiers: {description: "Internal, as are C(tiers) and C(roles) of a node.", type: list}
      directors: {description: "In the group's order, with C(name), C(address), C(priority) and C(peers).", type: list}
      nodes:
        description: By host, C(address), C(management_address), C(addresses) that it sends from, C(local_vips),
          C(listeners), C(exports), C(mounts), C(nat_replies) (C(address), C(protocol), C(port), C(gateway)) and
          C(tunnel_ends) (C(type), C(outer), C(inner), C(port), C(overhead), C(vips)). C(openings) is what it must
          accept, with C(purpose) (C(vrrp), C(bfd), C(sync), C(service), C(reply), C(check), C(tunnel), C(storage),
          C(cache), C(certificate), C(monitor), C(page)), C(items), C(family), C(protocol), C(ports), C(sources),
          C(destinations) and C(interface); an empty list means any. C(unstated) is what must be open too and cannot be
          derived.
        type: dict
      virtual_routers:
        description: The VRRP instances, the directors' first, with C(name), C(own_hosts), C(vrid), C(advert_int_s),
          C(vips), C(addresses), C(priorities), C(failover_s), C(garp), C(routes), C(rules), C(track), C(notify), C(raw)
          and the password, C(authentication). C(members) has C(address), C(interface), C(priority) and C(peers) by
          host. C(preempt) and C(preempt_delay) are null where the role's variables decide.
        type: list
      virtual_services:
        description: One for each address, port and protocol, C(fwmark), or group of C(endpoints). C(address) is empty
          for marks and groups, C(protocol) for marks; C(port) 0 is every port. C(check) is the first of C(checks); a
          real server lists only its own, and its C(track_file). C(ejection_s), C(ejection_refused_s) and
          C(ejection_content_s) bound the removal of a server that is silent, refuses, or answers wrongly.
          C(nat_gateway) is empty where the site routes replies. Also C(scheduler_flags), C(one_packet), C(tunnel),
          C(persistence_timeout), C(persistence_netmask), C(persistence_engine), C(quorum), C(hysteresis), C(quorum_up),
          C(quorum_down), C(sorry_server), C(alpha), C(omega), C(inhibit_on_failure), C(virtual_host) and C(raw).
        type: list
      sync_groups: {description: "Virtual routers that stay on one host, with C(name) and C(routers).", type: list}
      scripts: {description: "Scripts that virtual routers track.", type: list}
      track_processes: {description: "Processes that virtual routers track.", type: list}
      track_files: {description: "Files that virtual routers and checks track.", type: list}
      standby_file: {description: "The file that puts a director on standby when it holds 1.", type: str}
      bfd: {description: "BFD sessions that virtual routers and checks track.", type: list}
      pages:
        description: For M(lvs.ha_web.page_digest). A URL whose digest is V(auto) has the C(name) of one as C(page).
        type: list
      notify_fifo: {description: "C(path), C(user) and C(script) of the FIFO for state changes, or null.", type: dict}
      lvs_timeouts: {description: "C(tcp), C(tcpfin) and C(udp) of IPVS; 0 leaves the kernel's.", type: dict}
      shares: {description: "With C(name), C(server), C(mount) and C(clients).", type: list}
      eaccelerator_peers:
        description: By web server, the address and port of its control page, if there is one.
        type: dict
      monitor:
        description: C(enabled), the C(hosts) and C(port) of its page, and the C(addresses) that scrape.
        type: dict
      sync_daemon:
        description: C(enabled), C(id), C(interface), and the C(router) that it follows, if any.
        type: dict
      handover:
        description: The C(offers) that directors hand over while a VIP moves, and their C(peers).
        type: dict
      raw: {description: "Further lines for keepalived's C(global_defs).", type: list}
      bounds:
        description: The largest C(failover_s), C(ejection_s) and C(ejection_refused_s) of all services.
        type: dict
      summary:
        description: One line for each virtual service, then routers with hosts of their own, and notes.
        type: list
      warnings: {description: "What is allowed, and probably not meant.", type: list}
