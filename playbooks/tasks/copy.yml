# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Check that the whole cluster learns what it is
  lvs.ha_web.assert:
    that: not missing and 'all' in ansible_run_tags and not ansible_skip_tags
    fail_msg: >-
      restore_as is for the whole cluster{{ missing and ', and this run lacks ' ~ missing }}. Nothing was changed. Run
      site without tags and limit{{ missing and ', when all hosts of the inventory answer' }}.
  vars:
    missing: "{{ ha_web_topology.groups.all | reject('in', __copy_hosts) | join(', ') }}"
  when: __copy_said is truthy and not restore_site | default(false) | bool and inventory_hostname == __copy_hosts[0]

- name: Look for a living original in the backups
  lvs.ha_web.original:
    operation: find
  register: __copy_found
  when: not __copy_said and not __copy_marked and inventory_hostname == __copy_unasked[0]

- name: Check that the cluster is no copy from an earlier release
  lvs.ha_web.assert:
    that: not __copy_found.site
    fail_msg: >-
      This cluster seems to be restored from {{ __copy_found.site }}, which still makes backups at another address.
      {{ __copy_question }}
  when: __copy_found is not skipped

- name: Check that the hosts agree on whether they are a copy
  lvs.ha_web.assert:
    that: not unmarked
    fail_msg: >-
      Some hosts are those of a copy ({{ __copy_marked | map(attribute='key') | join(', ') }}), and others are not
      ({{ unmarked }}). {{ __copy_question }}
  vars:
    unmarked: "{{ __copy_answers | selectattr('value.deployed') | rejectattr('value.mark') | map(attribute='key')
      | join(', ') }}"
  when: not __copy_said and __copy_marked is truthy and inventory_hostname == __copy_hosts[0]

- name: Mark the host as one of a copy
  lvs.ha_web.ensure:
    steps:
      - copy:
          content: "{{ mark | to_json(sort_keys=true) }}"
          dest: "{{ __copy_mark }}"
          mode: "0644"
  vars:
    mark: "{{ __copy_marked | map(attribute='value.mark') | first | default({'of': '', 'secrets': {}}) }}"
  register: __copy_marking
  when: __copy_said == 'copy' or (__copy_marked is truthy and not __copy_said)

- name: Say that the cluster is a copy
  ansible.builtin.debug:
    msg: >-
      This cluster is a copy: no tasks, workers, applications' mail, heartbeat or backups.
      {{ '' if __copy_marked else 'It still has its keys: run renew_secrets, and raise acme_key_generation.' }}
  when: __copy_marking is not skipped and inventory_hostname == __copy_hosts[0]

# The other servers then take them as they would after missing a renewal.
- name: Take the secrets of the original's applications
  lvs.ha_web.original:
    operation: inherit
    settings: "{{ lookup('lvs.ha_web.role', 'backup').settings | default('') }}"
    applications: "{{ lookup('lvs.ha_web.role', 'application').chosen }}"
  register: __copy_inherited
  when:
    - __copy_said == 'successor' and lookup('lvs.ha_web.argument', 'restore_secrets')
    - inventory_hostname in (__copy_marked | map(attribute='key') | select('in', ha_web_topology.groups.web))[:1]

- name: Show what becomes of the secrets
  ansible.builtin.debug:
    msg: "{{ __copy_inherited.words | join('\n') | lvs.ha_web.readable }}"
  when: __copy_inherited.words | default([]) is truthy

- name: Plan the releases with those secrets
  ansible.builtin.include_role:
    name: lvs.ha_web.application
    tasks_from: preflight
  when:
    - __application_plans is defined
    - __copy_hosts | map('extract', hostvars, '__copy_inherited') | select('changed') | length > 0

- name: Queue the hosts of a successor
  ansible.builtin.group_by:
    key: ha_web_succeeding
  changed_when: false
  when: __copy_said == 'successor' and __copy_marked is truthy
