# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Remove former peers
  lvs.ha_web.ensure:
    steps:
      - file: {path: "{{ __overlay_keys }}/{item}.peer", state: absent}
        each: "{{ __overlay_former_peers }}"
        read_by: ha-web-overlay
      - "{{ __overlay_steps.run | last }}"
  when: __overlay_former_peers | length > 0
