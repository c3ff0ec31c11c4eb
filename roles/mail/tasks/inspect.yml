# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Look whether the host is one of a copy
  lvs.ha_web.sh:
    cmd: test ! -e /var/lib/ha-web-copy || echo copy
  register: __mail_copy
