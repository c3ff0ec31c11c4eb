# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
# keepalived comes after the web servers, whose applications need the database. It takes the address over.
- name: Give a new VIP to the writer
  ansible.builtin.shell:
    executable: /bin/bash
    cmd: |
      set -o pipefail -o errexit
      interface=$(ip -oneline address show to {{ mariadb_members[inventory_hostname] }} | awk '{ print $2; exit }')
      ip address replace {{ mariadb_vip }}/32 dev "$interface"
  changed_when: true
  when: __mariadb_plan.vip_is_new and inventory_hostname == __mariadb_plan.first
