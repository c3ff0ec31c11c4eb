# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
# The version that is installed, or else the distribution's: other archives only add newer ones.
- name: Read the host's cores, memory, versions of PHP and store of sessions
  lvs.ha_web.sh:
    cmd: |
      nproc
      read -r _ memory _ </proc/meminfo
      # A container has less than its machine.
      test -e /sys/fs/cgroup/memory.max && read -r limit </sys/fs/cgroup/memory.max && test "$limit" != max &&
        memory=$((limit / 1024 < memory ? limit / 1024 : memory))
      echo $((memory / 1024))
      set -- $(grep --files-with-matches --no-messages '^.ha-web.health.$' /etc/php/*/fpm/php-fpm.conf | cut -d/ -f4)
      echo configured "$@"
      echo running $(for one; do test ! -e "/run/php/php$one-fpm.pid" || echo "$one"; done)
      if grep --quiet --no-messages 'session.save_handler] = "files"' /etc/php/*/fpm/php-fpm.conf ||
        test -n "$(find {{ __php_switch }} -newermt tomorrow 2>/dev/null)"
      then echo sessions in files; else echo no; fi
      set -- /usr/sbin/php-fpm[0-9]*
      if test $# = 1 && test -x "$1"; then echo "${1##*fpm}"; else
        apt-cache madison php-fpm | sed --quiet --regexp-extended '$s/^[^|]*[|] *[0-9]+:([0-9]+[.][0-9]+).*/\1/p'
      fi
  register: __php_of_host
