# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
DOCUMENTATION:
  name: cluster_groups
  short_description: The groups of a cluster that an inventory has
  version_added: 0.3.0
  author: The lvs.ha_web authors (@lvs)
  description:
    - The groups of the cluster's tiers that exist, for the C(hosts) of a play. A pattern of a missing group would warn.
    - They include C(ha_web_servers), which the playbooks make of the real servers outside C(web).
    - In C(hosts) it runs in Ansible's main process and loads all filters of the collection there. The workers inherit
      them; otherwise each task would load them again, which takes most of the controller's time.
  options:
    _input:
      description: The variable C(groups).
      type: dict
      required: true
    retired:
      description: Whether the group C(retired) is wanted as well.
      type: bool
      default: false
EXAMPLES: |
  - name: Every node of the cluster
    hosts: "{{ groups | lvs.ha_web.cluster_groups }}"
RETURN:
  _value:
    description: Names of groups.
    type: list
    elements: str
    sample: [directors, web]
