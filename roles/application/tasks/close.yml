# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# When all web servers serve the new inventory, and before old shares are unmounted.
---
- name: Remove files and links that are no longer declared, and finish moves
  lvs.ha_web.release:
    step: close
    applications: "{{ __application_config.chosen }}"
    declared: "{{ __application_config.declared }}"

- name: Repair the owners of shares
  ansible.builtin.import_tasks: repair_shares.yml
