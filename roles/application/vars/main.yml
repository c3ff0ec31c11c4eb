# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
__application_config: "{{ lookup('lvs.ha_web.role', 'application') }}"

# The cluster's web servers that are still in this run.
__application_hosts: "{{ ha_web_topology.groups.web | select('in', ansible_play_hosts) }}"
__application_leads: "{{ inventory_hostname == __application_first }}"
__application_leader: "{{ hostvars[__application_first] }}"
__application_answers: "{{ __application_hosts | map('extract', hostvars, '__application_seen')
  + __application_leader['__application_others'].results | default([]) }}"

# Those of the others that fetch by themselves what they miss.
__application_followers: "{{ (__application_seen | default(__application_maintained)).followers }}"

# Applications whose user changes, and the shares of ours that change hands with them.
__application_changing: "{{ __application_hosts | map('extract', hostvars)
  | map(attribute='__application_users.changing', default=[]) | flatten | unique }}"
__application_handed: "{{ __application_config.shares | selectattr('owner')
  | selectattr('application', 'in', __application_changing + ['']) }}"

# Of one release.
__application_is_new: "{{ __application_plan.former not in ('', __application_plan.release) }}"
__application_switches: "{{ inventory_hostname in __application_plan.switching and not ansible_check_mode }}"
__application_warms: "{{ __application_switches and not __application_plan.install }}"
# Those whose live release changes in place.
__application_staying: "{{ __application_hosts | select('in', __application_plan.working)
  | reject('in', __application_plan.switching) }}"
__application_switching: "{{ __application_hosts | select('in', __application_plan.switching) }}"

# The results of its steps. Tasks ignore a failure so that all servers can abort; only a failure has a message.
__application_preparations: "{{ __application_hosts | map('extract', hostvars, '__application_prepared') }}"
__application_holds: "{{ __application_switching | map('extract', hostvars, '__application_held') }}"
__application_once: "{{ __application_leader['__application_ran'] }}"
__application_trials: "{{ __application_hosts | map('extract', hostvars, '__application_tried') }}"
__application_warm_ups: "{{ __application_hosts | map('extract', hostvars, '__application_warmed') }}"
__application_not_unpacked: "{{ __application_preparations | reject('skipped') | selectattr('msg', 'defined') }}"
__application_refused: "{{ __application_trials | reject('skipped') | selectattr('msg', 'defined') }}"
__application_unprepared: "{{ __application_not_unpacked + __application_refused
  + __application_warm_ups | reject('skipped') | selectattr('msg', 'defined') | list }}"
__application_not_held: "{{ __application_holds | reject('skipped') | selectattr('msg', 'defined') }}"
__application_failed: "{{ __application_unprepared + __application_not_held
  + [__application_once] | reject('skipped') | selectattr('msg', 'defined') | list }}"

# When all switch, by the controller's clock. Sending them that time takes about as long as the step hold took.
__application_held_at: "{{ __application_holds | map(attribute='ended') | max }}"
__application_delay: "{{ 1 + 1.5 * (__application_held_at - __application_holds | map(attribute='began') | min) }}"
__application_schedule:
  at: "{{ __application_once.ended | default(__application_held_at) + __application_delay }}"
  lead: "{{ __application_delay }}"
