# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
__application_declared: "{{ ha_web_applications | default([], true) | map(attribute='name') }}"
__application_chosen: "{{ ha_web_applications | default([], true)
  | selectattr('name', 'in', application_names or __application_declared) }}"
__application_all: "{{ __application_chosen | lvs.ha_web.applications(apache_virtual_hosts | default([]),
  php_pools | default([]), ha_web_topology.shares) }}"

# The cluster's web servers that are still in this run.
__application_hosts: "{{ ha_web_topology.groups.web | select('in', ansible_play_hosts) }}"
__application_leads: "{{ inventory_hostname == __application_first }}"
__application_leader: "{{ hostvars[__application_first] }}"
__application_answers: "{{ __application_hosts | map('extract', hostvars, '__application_seen')
  + __application_leader['__application_others'].results | default([]) }}"

# Of one release.
__application_is_new: "{{ __application_plan.former not in ('', __application_plan.release) }}"
__application_switches: "{{ inventory_hostname in __application_plan.switching and not ansible_check_mode }}"
__application_switching: "{{ __application_hosts | select('in', __application_plan.switching) }}"
