# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Prepare nginx's configuration
  ansible.builtin.import_tasks: prepare.yml

- name: Check that nginx has a port to listen on
  lvs.ha_web.assert:
    that: ha_web_topology is not defined or __nginx_config.listeners | length > 0
    fail_msg: "{{ inventory_hostname }} is not a real server of any TCP service: nginx would have no port to listen on."

- name: Check that remote certificates exist
  lvs.ha_web.assert:
    that: __nginx_missing | length == 0
    fail_msg: >-
      {{ inventory_hostname }} has no {{ __nginx_missing | join(', ') }}, which nginx_sites declares as remote.
      Put it there first, or give certificate and key from the controller.
  vars:
    __nginx_missing: "{{ __nginx_remote.results | rejectattr('stat.exists') | map(attribute='item') }}"
