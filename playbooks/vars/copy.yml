# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
__copy_mark: /var/lib/ha-web-copy
__copy_said: "{{ lookup('lvs.ha_web.argument', 'restore_as') | default('', true) }}"
# The cluster's hosts that are still in this run, and what each has answered.
__copy_hosts: "{{ ha_web_topology.groups.all | select('in', ansible_play_hosts) }}"
__copy_outside: "{{ __copy_others.results | default([]) | selectattr('stdout', 'defined') }}"
__copy_answers: "{{ dict((__copy_hosts + __copy_outside | map(attribute='item'))
  | zip((__copy_hosts | map('extract', hostvars, '__copy_seen') + __copy_outside) | map(attribute='stdout')
  | map('from_json'))) | dict2items }}"
__copy_marked: "{{ __copy_answers | selectattr('value.mark') }}"
# They back up since a release that has marked no copies.
__copy_unasked: "{{ __copy_answers | selectattr('value.unasked') | map(attribute='key') | select('in', __copy_hosts) }}"
__copy_question: >-
  Nothing was changed. Say what this cluster is: run site with -e restore_as=copy, which ends its tasks, mail, heartbeat
  and backups, or with -e restore_as=successor if it is the real site. See docs/copies.md.
