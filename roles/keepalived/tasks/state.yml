# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Compare the running keepalived with its program and configuration
  lvs.ha_web.sh:
    executable: /bin/bash
    cmd: |
      set -o pipefail
      {{ __keepalived_says }} | diff --new-file {{ __keepalived_said }} - |
        awk '/^<|^> anew/ { print $2 }' | sort --unique
      test ! -e {{ __keepalived_guard_order }} || echo guarded
      {{ 'test -e ' ~ __keepalived_fifos.lvs ~ ' || echo no-fifo' if __keepalived_monitored else '' }}
      program=$(readlink /proc/$(systemctl show --property=MainPID --value keepalived)/exe) || exit 0
      echo running
      test "${program%(deleted)}" = "$program" || echo replaced
      {{ __keepalived_has_read }} || echo unread
  register: __keepalived_runs
