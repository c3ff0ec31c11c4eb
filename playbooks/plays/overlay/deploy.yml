# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
# While the others still count them as theirs: they take the address from no stranger.
- name: Move the floating address away from hosts that leave
  hosts: "{{ ['ha_web_former_floating_address'] | select('in', groups) }}"
  gather_facts: false
  tags: [floating_address]
  tasks:
    - name: Hand the floating address over, and remove the credentials
      ansible.builtin.include_role:
        name: lvs.ha_web.floating_address
        tasks_from: uninstall

- name: Overlay
  hosts: "{{ ['ha_web_with_overlay'] | select('in', groups) }}"
  gather_facts: false
  any_errors_fatal: true
  tags: [overlay, floating_address, keepalived, monitor]
  tasks:
    - name: Deploy the overlay
      ansible.builtin.include_role:
        name: lvs.ha_web.overlay
