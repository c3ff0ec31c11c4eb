# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
# Runs on all hosts, for the key of __overlay_renewed.
- name: Create the next key of {{ __overlay_renewed }}
  ansible.builtin.command:
    argv: [/usr/local/bin/ha-web, overlay-key, prepare]
  register: __overlay_next
  changed_when: true
  when: inventory_hostname == __overlay_renewed

- name: Announce the key to the peers of {{ __overlay_renewed }}
  ansible.builtin.command:
    argv:
      - /usr/local/bin/ha-web
      - overlay-key
      - expect
      - "{{ ha_web_topology.overlay.hosts[__overlay_renewed].number | string }}"
      - "{{ hostvars[__overlay_renewed]['__overlay_next'].stdout }}"
  changed_when: true
  when: inventory_hostname != __overlay_renewed

- name: Switch to the next key of {{ __overlay_renewed }}
  ansible.builtin.command:
    argv: [/usr/local/bin/ha-web, overlay-key, switch]
  changed_when: true
  when: inventory_hostname == __overlay_renewed

- name: Check the links
  ansible.builtin.import_tasks: check_links.yml

# Or the next site would, since the peer's file is new.
- name: Reload the overlay
  lvs.ha_web.ensure:
    role: "{{ __overlay_role }}"
    steps: "{{ __overlay_steps.run | rejectattr('template', 'defined') }}"
