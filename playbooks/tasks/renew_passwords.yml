# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# Takes renewal_step on each member of the database.
---
- name: Renew the database's passwords, step {{ renewal_step }}
  lvs.ha_web.galera_renewal:
    step: "{{ renewal_step }}"
    passwords: "{{ renewal.passwords }}"
    grace: "{{ lookup('lvs.ha_web.argument', 'grace') }}"
  delegate_to: "{{ item }}"
  loop: "{{ members if renewal.users else [] }}"
  loop_control:
    break_when: renewal_taken is failed or renewal_taken is unreachable
  register: renewal_taken
  run_once: true
