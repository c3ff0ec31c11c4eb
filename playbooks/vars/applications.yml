# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# Of the playbooks that take -e application=NAME.
---
__known: "{{ ha_web_topology.applications | list }}"
__chosen: "{{ lookup('lvs.ha_web.argument', 'application') if application is defined else __known }}"
__missing: "{{ ha_web_topology.groups.web | reject('in', ansible_play_hosts) | join(', ') }}"
__when_back: >-
  {{ 'When it is back, it catches up and returns to the pool by itself.' if ha_web_topology.groups.web
  is subset(ansible_play_hosts + (__application_seen | default(__application_maintained)).followers)
  else 'It stays out of the pool. When it is back, run lvs.ha_web.site --tags application.' }}
