# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Check that the host is of the Debian family
  lvs.ha_web.assert:
    that: ansible_facts['os_family'] | default('Debian') == 'Debian'
    fail_msg: >-
      {{ inventory_hostname }} runs {{ __packages_distribution }}, and the roles need Debian's packages. Nothing was
      changed here. Use a host with Debian 12 or 13.

- name: Check that the host runs Debian itself
  lvs.ha_web.assert:
    that: __packages_distribution == 'Debian'
    fail_msg: >-
      The roles are untried on {{ __packages_distribution }}. Begin with --check --diff, or use Debian 12 or 13.
    warn: true
