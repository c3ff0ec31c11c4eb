# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
# Run this after the directors have stopped sending to the removed services.

# Included: most runs have nothing to close, and skip one task instead of all of them.
- name: Close the ports that are no longer declared
  ansible.builtin.include_tasks: close_ports.yml
  when: __firewall_wanted and __firewall_to_close
