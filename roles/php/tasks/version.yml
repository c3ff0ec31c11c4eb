# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
# The one that is installed, or else the distribution's: other archives only add newer ones.
- name: Read the host's version of PHP
  lvs.ha_web.sh:
    cmd: |
      set -- /usr/sbin/php-fpm[0-9]*
      if test $# = 1 && test -x "$1"; then echo "${1##*fpm}"; else
        apt-cache madison php-fpm | sed --quiet --regexp-extended '$s/^[^|]*[|] *[0-9]+:([0-9]+[.][0-9]+).*/\1/p'
      fi
  register: __php_of_host
  when: php_version | string | length == 0
