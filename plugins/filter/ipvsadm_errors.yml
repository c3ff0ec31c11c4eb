# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
DOCUMENTATION:
  name: ipvsadm_errors
  short_description: Check a host's static IPVS services (deprecated)
  version_added: 0.2.0
  author: The lvs.ha_web authors (@lvs)
  description: Reports invalid variables of the role P(lvs.ha_web.ipvsadm#role), and conflicts with keepalived.
  positional: keepalived, virtual_services
  options:
    _input: {description: The role's variables without their prefix., type: dict, required: true}
    keepalived: {description: "The lines of keepalived's files, each as C(FILE:NUMBER:TEXT).", type: str, default: ""}
    virtual_services: {description: The topology's services on this host., type: list, elements: dict, default: []}

EXAMPLES: |
  errors: "{{ {'services': ipvsadm_services} | lvs.ha_web.ipvsadm_errors }}"

RETURN:
  _value: {description: The error report; empty if there are no errors., type: str}
