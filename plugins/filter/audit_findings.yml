# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
DOCUMENTATION:
  name: audit_findings
  short_description: How a cluster differs from its declaration
  version_added: 0.3.0
  author: The lvs.ha_web authors (@lvs)
  description: Compares what C(audit.yml) has read with the topology, each node's configuration and the other nodes.
  positional: hosts, groups
  options:
    _input:
      description: The variable C(hostvars), with C(ha_web_topology), C(audit_roles) (each role's audit result),
        C(audit_broken) (each failed role's error), and the results C(audit_facts) of C(setup), C(audit_read) of
        M(lvs.ha_web.audit_info), C(audit_table) of M(lvs.ha_web.ipvs_info), C(audit_heard) of M(lvs.ha_web.vrrp_info).
      type: dict
      required: true
    hosts: {description: The hosts to audit. An unread one is a finding., type: list, elements: str, required: true}
    groups: {description: The variable C(groups)., type: dict, required: true}
    certificate_days: {description: A certificate that expires sooner is a finding., type: float, default: 14}
    clock_offset: {description: Seconds that a clock may differ from the controller's., type: float, default: 1}

EXAMPLES: |
  audit: "{{ hostvars | lvs.ha_web.audit_findings(groups['web'], groups) }}"

RETURN:
  _value:
    description: The audit.
    type: dict
    contains:
      schema: {description: The format's version. It grows when a field is removed or changes its meaning., type: int}
      time: {description: The controller's time in UTC., type: str}
      findings:
        description: Each has C(node), C(subject), C(words), C(remedy) and C(aspect). The aspect is C(rendered) (files
          differ from the declaration), C(kernel) (the kernel differs from the files), C(services), C(cluster) or
          C(node).
        type: list
        elements: dict
      information: {description: "Like findings, for intended states such as a drain.", type: list, elements: dict}
      nodes:
        description: By name, C(tier), C(reachable), C(differences) (findings by aspect), C(versions), C(certificates)
          (with C(days_left)), C(clock) (with C(offset) and C(error)), C(ntp_synchronised), and for directors C(routers)
          (MASTER or BACKUP) and C(holds).
        type: dict
