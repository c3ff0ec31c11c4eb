# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Probe all links
  ansible.builtin.import_tasks: inspect.yml
  vars:
    __overlay_probed: "{{ __overlay_config.peers }}"

- name: Check that the host reaches all others
  lvs.ha_web.assert:
    that: silent | length == 0
    fail_msg: >-
      {{ inventory_hostname }} does not reach {{ silent | join(', ') }} by WireGuard, so no further key is renewed. Run
      site, and then this again.
  vars:
    reached: "{{ __overlay_state.links | dict2items | selectattr('value.size') | map(attribute='key') }}"
    silent: "{{ ha_web_topology.overlay.hosts | reject('in', reached) | reject('eq', inventory_hostname) }}"
