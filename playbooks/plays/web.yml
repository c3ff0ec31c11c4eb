# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Web servers
  hosts: "{{ ['web'] | select('in', groups) }}"
  gather_facts: false
  vars:
    __reload_later: true
    # Apache's reload gives applications their new users, in users.yml.
    __web_outdated: "{{ q('ansible.builtin.vars', '__php_done', '__eaccelerator_done', '__apache_done', '__nginx_done',
      '__eaccelerator_page_done', default={}) | map(attribute='unread', default=[]) | flatten | unique
      | reject('match', 'apache2' if 'ha_web_with_new_users' in group_names else '$') }}"
    # A server that may be in the pool is drained for its reload, in reload.yml.
    __web_in_turn: "{{ 'nginx' in packages_installed | default({})
      and (ha_web_reload_in_turn | default(true) | bool or 'ha_web_with_new_users' in group_names) }}"
    __application_closes_later: true
    # Until the directors have changed, nginx keeps the ports that they send to, and redirects to no others.
    __nginx_in_transition: true
  pre_tasks:
    - name: Mount shares
      ansible.builtin.include_role:
        name: lvs.ha_web.nfs
        apply: {tags: [nfs]}
      vars:
        __nfs_unmounts_later: true
      register: __nfs_considered
      tags: [nfs]
      when: nfs_mounts | default(ha_web_topology.nodes[inventory_hostname].mounts) | length > 0
        or nfs_exports is defined or 'nfs' in ha_web_traces.stdout_lines

    - name: Check the folders that files move to
      ansible.builtin.include_role:
        name: lvs.ha_web.application
        tasks_from: begin_move
        apply: {tags: [application, keepalived]}
      tags: [application, keepalived]
      when: __application_plans | default([]) | selectattr('moves') | length > 0

    - name: Renew the claim on the cluster
      ansible.builtin.import_tasks: ../tasks/renew_claim.yml
      tags: [always]
  roles:
    - role: lvs.ha_web.php
      tags: [php]
    - role: lvs.ha_web.apache
      tags: [apache]
    - role: lvs.ha_web.nginx
      tags: [nginx]
  tasks:
    # Together, and only now that all three have accepted their configuration.
    - name: Reload changed daemons without draining
      ansible.builtin.systemd_service:
        name: "{{ item }}"
        state: reloaded
      loop: "{{ [] if __web_in_turn else __web_outdated }}"
      throttle: 1
      tags: &daemons [php, apache, nginx, eaccelerator]

    - name: Deploy the opcode cache
      ansible.builtin.import_role:
        name: lvs.ha_web.eaccelerator
      vars:
        __reload_later: "{{ __web_in_turn }}"
      tags: [eaccelerator]

    # After the daemons: a server that holds the VIP can serve it.
    - name: Configure the VIPs
      ansible.builtin.import_role:
        name: lvs.ha_web.realserver
      tags: [realserver]

    # Also by the tag that lets servers into the pool. It looks anew: somebody may have deployed since.
    - name: Deploy the releases that the other servers have
      ansible.builtin.include_role:
        name: lvs.ha_web.application
        apply: {tags: [application, keepalived]}
      tags: [application, keepalived]
      when: __application_plans | default([]) | selectattr('working') | length > 0

    - name: Queue the server for a reload
      ansible.builtin.include_tasks:
        file: ../tasks/queue_reload.yml
        apply: {tags: *daemons}
      tags: *daemons
      when: __web_in_turn and __web_outdated | length > 0 and not ansible_check_mode

# Their daemons are not managed by this collection.
- name: Other real servers
  hosts: "{{ ['ha_web_servers'] | select('in', groups) }}"
  gather_facts: false
  roles:
    - role: lvs.ha_web.nfs
      vars:
        __nfs_keeps_clients: true
      tags: [nfs]
    - role: lvs.ha_web.realserver
      tags: [realserver]

# Before the directors add them: health checks do not test the application.
- name: Compare new web servers with those in the pool
  hosts: "{{ ['web'] | select('in', groups) }}"
  gather_facts: false
  any_errors_fatal: true
  tags: [keepalived]
  vars:
    entering: "{{ ha_web_topology.groups.web | reject('in', serving) }}"
    serving: "{{ ha_web_topology.groups.web | map('extract', hostvars) | selectattr('packages_installed', 'defined')
      | selectattr('packages_installed', 'contains', 'nginx') | map(attribute='inventory_hostname') }}"
  tasks:
    - name: Compare the home pages
      ansible.builtin.include_tasks: ../tasks/compare_new_server.yml
      when: entering | length > 0 and serving | length > 0 and not ansible_check_mode
