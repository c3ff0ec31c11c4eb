# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# Updates servers in batches, each out of the pool meanwhile, so that no client notices:
#   ansible-playbook lvs.ha_web.rolling_update
#   ansible-playbook lvs.ha_web.rolling_update -e tier=directors
# It stops at the first server that is not well afterwards; that one stays out of the pool, the others serve. The next
# run takes up where this one has ended.
#   tier             web or directors
#   batch            how many web servers at once
#   update_roles     what is applied to each
#   update_packages  packages that are brought to their newest version first
#   update_tasks     a file of tasks that come before the roles
---
- name: Check the topology before any host is touched
  ansible.builtin.import_playbook: plays/topology.yml
  tags: [always]
  vars:
    works_on: "{{ groups[tier | default('web')] | default([]) }}"

- name: Check what is wanted
  hosts: all
  gather_facts: false
  tasks:
    - name: Stop at what cannot be
      ansible.builtin.assert:
        that: wrong | length == 0
        fail_msg: "{{ wrong }}"
        quiet: true
      run_once: true
      vars:
        wanted: "{{ tier | default('web') }}"
        smallest: "{{ ha_web_topology.virtual_services | map(attribute='real_servers') | map('length') | min }}"
        size: "{{ batch | default(1) | int }}"
        wrong: "{{ 'tier ' ~ wanted ~ ' is unknown. Known are: web, directors.' if wanted not in ['web', 'directors']
          else 'batch ' ~ batch ~ ' is no number of servers.' if size | int < 1
          else 'batch ' ~ size ~ ' would take all ' ~ smallest ~ ' servers of a service out at once. Make it smaller.'
          if wanted == 'web' and size | int >= smallest | int
          else update_tasks ~ ' is not there. Give the path of a file of tasks.'
          if update_tasks is defined and update_tasks | lvs.ha_web.controller_path is not exists else '' }}"

- name: Web servers
  hosts: "{{ (tier | default('web') == 'web') | ternary(['web'], []) | select('in', groups) }}"
  gather_subset: ["!all", "!min", distribution, network, platform]
  serial: "{{ batch | default(1) | int }}"
  any_errors_fatal: true
  tasks:
    - name: Keep other runs out
      ansible.builtin.import_tasks: tasks/claim.yml

    - name: Drain
      ansible.builtin.include_tasks: tasks/drain.yml
      vars:
        drain_state: updating

    - name: Update
      ansible.builtin.include_tasks: tasks/update.yml
      vars:
        roles_by_default:
          - lvs.ha_web.nfs
          - lvs.ha_web.php
          - lvs.ha_web.apache
          - lvs.ha_web.nginx
          - lvs.ha_web.eaccelerator
          - lvs.ha_web.realserver

    # Who was out of the pool before stays so.
    - name: Restore
      ansible.builtin.include_tasks: tasks/restore.yml
      when: "'drained' not in drain_before.results | map(attribute='servers') | flatten | map(attribute='before')"

    - name: What was done
      ansible.builtin.debug:
        msg: "{{ told | lvs.ha_web.readable }}"
      vars:
        told: |
          {{ drain_words }}
          {{ restore_words | default(inventory_hostname ~ '  stays drained, as it was before') }}

- name: Put the directors in order, who holds a VIP last
  hosts: "{{ (tier | default('web') == 'directors') | ternary('directors', []) }}"
  gather_subset: ["!all", "!min", distribution, network, platform]
  tasks:
    - name: Order them
      ansible.builtin.import_tasks: tasks/order_directors.yml

- name: Directors, one by one, the master last
  hosts: "{{ (tier | default('web') == 'directors') | ternary('ha_web_directors_in_order', []) }}"
  gather_facts: false
  serial: 1
  any_errors_fatal: true
  tasks:
    - name: Keep other runs out
      ansible.builtin.import_tasks: tasks/claim.yml

    - name: Give up VIPs
      ansible.builtin.include_role:
        name: lvs.ha_web.keepalived
        tasks_from: standby
      vars:
        keepalived_standby: true

    - name: Update
      ansible.builtin.include_tasks: tasks/update.yml
      vars:
        roles_by_default: [lvs.ha_web.ipvsadm, lvs.ha_web.handover, lvs.ha_web.keepalived]

    - name: Verify
      ansible.builtin.include_role:
        name: lvs.ha_web.keepalived
        tasks_from: verify

    - name: Take part again
      ansible.builtin.include_role:
        name: lvs.ha_web.keepalived
        tasks_from: standby
      vars:
        keepalived_standby: false

- name: Give up the claim
  hosts: "{{ [tier | default('web')] | select('in', groups) }}"
  gather_facts: false
  tasks:
    - name: Let other runs in
      ansible.builtin.import_tasks: tasks/unclaim.yml
