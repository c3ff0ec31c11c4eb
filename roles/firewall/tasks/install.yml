# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Install nftables
  lvs.ha_web.ensure:
    role: "{{ __firewall_role | lvs.ha_web.footprint(__firewall_steps) }}"
    steps: "{{ __firewall_steps.install }}"

- name: Test the kernel with the newly installed nft
  ansible.builtin.import_tasks: gather.yml
