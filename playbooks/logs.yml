# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# What it does and takes: docs/playbooks.md.
---
- name: Check the arguments
  ansible.builtin.import_playbook: plays/arguments.yml
  vars: {__playbook: logs}

- name: Validate the topology
  ansible.builtin.import_playbook: plays/topology.yml
  vars: &chosen
    logs_application: "{{ lookup('lvs.ha_web.argument', 'application', of='logs') }}"
    logs_tier: "{{ lookup('lvs.ha_web.argument', 'tier', of='logs') }}"
    works_on: "{{ ha_web_topology.groups['web' if logs_application else 'all']
      | reject('in', ha_web_topology.groups.retired) }}"
    named_nodes: "{{ lookup('lvs.ha_web.argument', 'node', of='logs') }}"

- name: Show the logs of all hosts
  hosts: "{{ groups | lvs.ha_web.cluster_groups }}"
  gather_facts: false
  ignore_unreachable: true
  vars: *chosen
  tasks:
    - name: Check that one thing is asked for
      lvs.ha_web.assert:
        that: not (logs_application and logs_tier)
        fail_msg: Give either application or tier.
      run_once: true

    - name: Run ha-web logs
      lvs.ha_web.sh:
        cmd: >-
          test -x /usr/local/bin/ha-web || { echo It has no command ha-web. Run lvs.ha_web.site. >&2; exit 2; };
          /usr/local/bin/ha-web logs --json --lines={{ lookup('lvs.ha_web.argument', 'lines') }}
          --since={{ lookup('lvs.ha_web.argument', 'since') | quote }}
          {{ '--requests' if lookup('lvs.ha_web.argument', 'requests') else '' }}
          -- {{ (logs_application or logs_tier or '') | quote }}
      register: logs_read
      # The merged logs name each host that has given none, and why.
      failed_when: false
      when: inventory_hostname in (named_nodes or works_on)

    - name: Merge the logs by time
      run_once: true
      vars:
        answers: "{{ dict(ansible_play_hosts | zip(ansible_play_hosts | map('extract', hostvars, 'logs_read'))) }}"
        merged: "{{ answers | lvs.ha_web.merged_logs(lookup('lvs.ha_web.argument', 'lines')) }}"
      block:
        - name: Fail if no host has given its logs
          lvs.ha_web.fail:
            msg: "{{ merged }}"
          when: 0 not in answers.values() | map(attribute='rc', default=1)

        - name: Show the logs
          ansible.builtin.debug:
            msg: "{{ merged | lvs.ha_web.readable }}"
