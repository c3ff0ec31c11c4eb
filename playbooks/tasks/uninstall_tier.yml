# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# On all hosts of the tier at once: no director may take over a VIP that another has just released.
---
- name: Uninstall the tier {{ uninstall_tier.name }}
  when: inventory_hostname in ha_web_topology.groups[uninstall_tier.name]
    or (uninstall_tier.name == 'web' and 'retired' in group_names)
  block:
    - name: Uninstall the roles of the tier {{ uninstall_tier.name }}
      ansible.builtin.include_role:
        name: lvs.ha_web.{{ item }}
        tasks_from: uninstall
      loop: "{{ uninstall_tier.roles[::-1] + ['firewall'] }}"

    - name: Restore packages, files and settings
      ansible.builtin.include_role:
        name: lvs.ha_web.packages
        tasks_from: restore
