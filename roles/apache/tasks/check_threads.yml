# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
# A reload keeps the ThreadLimit of the start, and Apache makes do with more processes.
- name: Find out whether Apache is to have more threads in a process
  lvs.ha_web.sh:
    cmd: |
      wanted=$(awk '$1 == "ThreadsPerChild" {print $2}' /etc/apache2/apache2.conf)
      test "$wanted" -le 64 && exit
      for threads in $(ps -C apache2 -o nlwp=); do test "$threads" -gt "$wanted" && exit; done
      echo apache2
  register: __apache_to_restart
