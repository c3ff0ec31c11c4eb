# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# Before anything is deployed that could act in the place of the original.
---
- name: Tell a copy from the original
  hosts: "{{ groups | lvs.ha_web.cluster_groups }}"
  gather_facts: false
  any_errors_fatal: true
  tags: [always]
  vars_files: [../../vars/copy.yml]
  tasks:
    - name: Look whether the host is one of a copy
      lvs.ha_web.sh: &look
        cmd: |
          holds() { test "$@" && echo true || echo false; }
          echo "{\"mark\": $(cat {{ __copy_mark }} 2>/dev/null || echo {}),
            \"deployed\": $(holds -e /etc/ha-web/node.json),
            \"unasked\": $(holds -e /etc/ha-web-backup/settings.json -a ! -e /var/lib/ha-web-backup/original)}"
      register: __copy_seen

    - name: Ask the web servers outside the limit for a new host
      lvs.ha_web.sh: *look
      delegate_to: "{{ item }}"
      loop: "{{ [] if (__copy_seen.stdout | from_json).deployed else ha_web_topology.groups.web
        | reject('in', ansible_play_hosts_all + ha_web_unreachable | default([])) }}"
      register: __copy_others
      ignore_unreachable: true
      # Without it one host that cannot be reached ends the play for all.
      ignore_errors: true

    - name: Mark the hosts of a copy, or prepare its succession
      ansible.builtin.include_tasks:
        file: ../../tasks/copy.yml
        apply: {tags: [always]}
      when:
        - "'uninstall' not in ansible_run_tags"
        - __copy_said is truthy or __copy_marked is truthy or __copy_unasked is truthy
