# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# Asks a web server for the first page of each site, as nginx asks Apache. PHP has it compiled then. The answers are in
# ha_web_first_pages.
---
- name: Request the home page of each site
  ansible.builtin.uri:
    url: http://127.0.0.1:{{ apache_port | default(8080) }}/
    headers: {Host: "{{ item }}", X-Forwarded-Proto: https}
    follow_redirects: none
  loop: "{{ lookup('lvs.ha_web.role', 'nginx').host_names }}"
  register: ha_web_first_pages
  # Whatever the application says: that is for others to judge.
  failed_when: false
  changed_when: false
