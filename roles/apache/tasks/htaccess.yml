# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
# Ansible shows a warning once, however many servers give it.
- name: Find .htaccess files that deny access and have no effect
  lvs.ha_web.htaccess_info:
    virtual_hosts: "{{ __apache_config.searched }}"
    writable: "{{ __apache_config.writable }}"
    nginx_files: "{{ nginx_apache_files | default(omit) }}"
  register: __apache_htaccess
