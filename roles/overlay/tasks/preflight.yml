# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Check that the host belongs to an overlay
  lvs.ha_web.assert:
    that: inventory_hostname in ha_web_topology.overlay.hosts
    fail_msg: >-
      {{ inventory_hostname }} has the role overlay, and ha_web_overlay is not set for it. Nothing was changed. Set it,
      or see "Moving a cluster" in docs/rented-hosts.md.

- name: Inspect the host
  ansible.builtin.import_tasks: inspect.yml

- name: Check that the overlay fits the host
  lvs.ha_web.assert:
    that: not __overlay_config.errors
    fail_msg: "{{ __overlay_config.errors }}"
