# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
# Internal. The version of __packages_name that the host has, or else would get: 1.22, in __packages_version.stdout.
- name: Read the version of {{ __packages_name }}
  lvs.ha_web.sh:
    cmd: |
      { dpkg-query --show --showformat='${db:Status-Abbrev}${Version}\n' {{ __packages_name }} | grep ^.i ||
        apt-cache policy {{ __packages_name }} | grep Candidate; } |
        sed --quiet --regexp-extended 's/^[^0-9]*([0-9]+:)?([0-9]+[.][0-9]+).*/\2/p'
  register: __packages_version
