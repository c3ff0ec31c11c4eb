# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
# __floating_address_action is arrive, depart or leave.
- name: Wait until the floating address has moved
  lvs.ha_web.sh:
    cmd: >-
      test ! -e /etc/ha-web-floating-address ||
      /usr/local/bin/ha-web floating-address {{ __floating_address_action }} 2>&1
  register: __floating_address_moved
  failed_when: false

- name: Check that the floating address has moved
  lvs.ha_web.assert:
    that: __floating_address_moved.rc == 0
    fail_msg: >-
      The floating address must {{ 'be on' if __floating_address_action == 'arrive' else 'leave' }}
      {{ inventory_hostname }} first, so the run ends here. {{ __floating_address_moved.stdout }}
  any_errors_fatal: true
