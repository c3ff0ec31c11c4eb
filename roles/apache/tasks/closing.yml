# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Say which files of the applications are about to be closed
  lvs.ha_web.htaccess_info:
    virtual_hosts: "{{ __apache_config.searched | selectattr('in_release') }}"
    writable: "{{ __apache_config.writable }}"
    closing: true
  any_errors_fatal: true
