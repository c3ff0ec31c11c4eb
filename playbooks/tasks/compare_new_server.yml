# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Request the home pages
  ansible.builtin.import_tasks: first_pages.yml

- name: Check that a new server serves the same sites
  lvs.ha_web.assert:
    that: statuses | select('ge', 400) | length == 0 or statuses in others
    fail_msg: >-
      {{ inventory_hostname }} answers the first page of its sites with {{ statuses | join(', ') }}, and
      {{ serving | first }} with {{ others | first | join(', ') }}. It has not entered the pool. Put your
      application on it, then run this again.
  when: inventory_hostname in entering
  vars:
    others: "{{ serving | map('extract', hostvars, 'ha_web_first_pages') | map(attribute='results')
      | map('map', attribute='status') | map('list') }}"
    statuses: "{{ ha_web_first_pages.results | map(attribute='status') }}"
