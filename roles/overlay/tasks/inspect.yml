# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Read the host's key, addresses and links
  lvs.ha_web.overlay_info:
    peers: "{{ __overlay_probed | default([]) }}"
  register: __overlay_state

- name: Compute the overlay's configuration
  ansible.builtin.set_fact:
    __overlay_config: "{{ lookup('lvs.ha_web.role', 'overlay', present=ansible_play_batch) }}"
