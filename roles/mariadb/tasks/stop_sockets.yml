# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
# A host that release 0.5.0 has deployed may have them active, and the next client would start MariaDB again.
- name: Stop MariaDB's socket units
  ansible.builtin.systemd_service:
    name: "{{ item }}"
    state: stopped
  loop: "{{ __mariadb_sockets }}"
