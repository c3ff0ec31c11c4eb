# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Find the applications whose user changes
  lvs.ha_web.application_user:
    step: look
    applications: "{{ __application_config.chosen }}"
    shares: "{{ __application_config.shares }}"
  register: __application_users

- name: Check that the run can change users
  when: __application_changing | length > 0
  any_errors_fatal: true
  block:
    - name: Refuse to change users in a part of the cluster
      lvs.ha_web.assert:
        that: __application_closes_later | default(false) and whole and absent | length == 0
        fail_msg: >-
          The user of {{ __application_changing | join(', ') }} changes. Nothing was changed. Run lvs.ha_web.site
          without tags and limit{{ ', when ' ~ absent | join(', ') ~ ' can be reached' if absent }}.
      vars:
        whole: "{{ 'all' in ansible_run_tags and not ansible_skip_tags | intersect(needed) }}"
        needed: [application, php, apache, nginx, eaccelerator, nfs, glusterfs, scheduler]
        absent: "{{ ha_web_topology.groups.web | union(__application_handed | map(attribute='host') | select)
          | reject('in', ansible_play_hosts) if __application_closes_later | default(false) else [] }}"

    # The roles of storage leave them to the former users.
    - name: Note the shares that change hands, and the pools that must stay meanwhile
      ansible.builtin.set_fact:
        __application_handovers: "{{ __application_handed }}"
        __application_former_pools: "{{ __application_users.pools }}"

    - name: Add the server to those with new users
      ansible.builtin.group_by:
        key: ha_web_with_new_users
      changed_when: false
