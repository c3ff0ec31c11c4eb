# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
# A reload keeps the ThreadLimit of the start, and Apache makes do with more processes.
- name: Restart Apache if it is to have more threads in a process  # noqa: command-instead-of-module
  ansible.builtin.shell:
    cmd: |
      wanted=$(awk '$1 == "ThreadsPerChild" {print $2}' /etc/apache2/apache2.conf)
      test "$wanted" -le 64 && exit
      for threads in $(ps -C apache2 -o nlwp=); do test "$threads" -gt "$wanted" && exit; done
      systemctl restart apache2 && echo restarted
  register: __apache_restart
  changed_when: __apache_restart.stdout == 'restarted'
