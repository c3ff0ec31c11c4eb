# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# On all hosts at once, while they serve. __next_debian says where each stands:
#   due, done  it has Debian 12, or 13
#   begun      an earlier run has taken it out of service
#   stopped    and its database and bricks have not run since
---
- name: Read how far the upgrade has come
  lvs.ha_web.sh:
    cmd: |
      . /etc/os-release
      mark=/var/lib/ha-web/next-debian
      if test ! -d $mark; then test "${VERSION_ID:-99}" -ge 13 && echo done || echo due
      elif test -e $mark/installing || test -e /run/reboot-required; then echo stopped
      else echo begun; fi
  register: __next_debian_read

- name: Note how far the upgrade has come
  ansible.builtin.set_fact:
    __next_debian: "{{ __next_debian_read.stdout }}"

- name: Claim the cluster
  ansible.builtin.import_tasks: ../claim.yml

- name: Install the command ha-web
  ansible.builtin.include_role:
    name: lvs.ha_web.node
  when: __next_debian != 'done'

- name: Extend the claim on the cluster
  ansible.builtin.import_tasks: ../extend_claim.yml

- name: Try the sources of Debian 13, and download its packages; this may take long
  lvs.ha_web.sh:
    cmd: /usr/local/bin/ha-web next-debian {{ 'check' if ansible_check_mode else 'prepare' }}
      {{ pinned | map('quote') | join(' ') }}
  vars:
    named: "{{ php_extensions | default([]) + ['php' ~ php_version | default('') ~ '-fpm'] }}"
    pinned: "{{ named | select('match', 'php[0-9]') if inventory_hostname in ha_web_topology.groups.web else [] }}"
  register: __next_debian_tried
  # The next task says why.
  failed_when: false
  when: __next_debian == 'due'

- name: Check that nothing stands in the way of Debian 13
  lvs.ha_web.assert:
    that: __next_debian_tried.rc | default(1) == 0
    fail_msg: |-
      {{ inventory_hostname }} cannot get Debian 13 yet, so this run has upgraded no host:
      {{ __next_debian_tried.stderr | default(__next_debian_tried.msg) }}
  when: __next_debian == 'due'
