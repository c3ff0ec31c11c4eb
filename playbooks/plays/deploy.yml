# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
# What site.yml does, in the order that is the safety of a change.
# A group that may be missing stands in an expression: as a pattern it would warn in every run. That filter also saves
# time: see its documentation.

- name: Check the topology before any host is touched
  ansible.builtin.import_playbook: topology.yml
  tags: [always]
  vars:
    together: true

- name: Check what roles would refuse later
  ansible.builtin.import_playbook: declared.yml

# Who fails here, or does not answer, is left out of all plays to come, and keeps nobody else from being deployed.
- name: Nodes that can be written to
  hosts: "{{ groups | lvs.ha_web.cluster_groups(retired=true) }}"
  gather_facts: false
  tags: [always]
  tasks:
    # A module would need room itself.
    - name: Leave a node as it is whose disk is full or can only be read
      ansible.builtin.raw: "{{ lookup('ansible.builtin.file', '../files/room.sh') }}"
      changed_when: false

# Once, for all plays to come.
- name: What is there
  hosts: "{{ groups | lvs.ha_web.cluster_groups(retired=true) }}"
  gather_subset: ["!all", "!min", distribution, network, platform]
  tasks:
    - name: See that applications can be given to who lacks them
      ansible.builtin.include_role:
        name: lvs.ha_web.application
        tasks_from: preflight
        apply: {tags: [application, keepalived]}
      tags: [application, keepalived]
      when: ha_web_applications | default([], true) | length > 0 and inventory_hostname in ha_web_topology.groups.web

- name: Directors, before anything is changed
  hosts: directors
  gather_facts: false
  any_errors_fatal: true
  tags: [always]
  vars:
    direct: "{{ ha_web_topology.virtual_services | selectattr('forwarding', 'eq', 'dr') | map(attribute='real_servers')
      | flatten | map(attribute='address') | unique }}"
  tasks:
    - name: Look for real servers behind a router
      ansible.builtin.shell:
        cmd: |
          for server in {{ direct | join(' ') }}; do
            case $(ip route get "$server") in *' via '*) echo "$server" ;; esac
          done
      register: ha_web_routed
      changed_when: false
      check_mode: false

    - name: Stop where direct routing cannot reach one
      ansible.builtin.assert:
        that: ha_web_routed.stdout | length == 0
        fail_msg: >-
          {{ inventory_hostname }} reaches {{ ha_web_routed.stdout_lines | join(', ') }} through a router, which direct
          routing cannot cross. Nothing was changed. Set forwarding: tun or nat for their services, or ha_web_address to
          addresses in the directors' own network.
        quiet: true

    - name: Read which ports are balanced so far
      lvs.ha_web.ipvs_info:
        statistics: false
      register: ha_web_balanced
      # Before the first run there is no table.
      failed_when: false

- name: Virtual routers of others, before anything is changed
  hosts: directors
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Listen for them
      ansible.builtin.import_role:
        name: lvs.ha_web.keepalived
        tasks_from: ids
      tags: [keepalived]

# What comes after this may change something.
- name: Claim the cluster
  hosts: "{{ groups | lvs.ha_web.cluster_groups(retired=true) }}"
  gather_facts: false
  tags: [always]
  tasks:
    - &claim
      name: Keep other runs out
      ansible.builtin.import_tasks: ../tasks/claim.yml
      tags: [always]

- name: Storage, before anything is changed
  hosts: "{{ ['web', 'storage'] | select('in', groups) }}"
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Check that shares keep their files
      ansible.builtin.include_role:
        name: lvs.ha_web.nfs
        tasks_from: check_paths
        apply: {tags: [nfs]}
      tags: [nfs]
      when: ha_web_topology.nodes[inventory_hostname].exports | length > 0

    - name: Check that PHP's pools can read their sessions
      ansible.builtin.include_role:
        name: lvs.ha_web.php
        tasks_from: check_sessions
        apply: {tags: [php]}
      vars:
        # Skips the role packages, which may install something.
        packages_installed: {}
      tags: [php]
      when: inventory_hostname in ha_web_topology.groups.web

    - name: Test-mount external shares
      ansible.builtin.include_role:
        name: lvs.ha_web.nfs
        tasks_from: preflight
        apply: {tags: [nfs]}
      tags: [nfs]
      when: ha_web_topology.nodes[inventory_hostname].mounts | selectattr('external') | length > 0

# Web servers get something of it. Who has it is asked whatever the limit.
- name: Secret of the monitor, for who needs it
  hosts: "{{ groups | lvs.ha_web.cluster_groups }}"
  gather_facts: false
  # What is wrong is told by its hosts, before anything is changed on others.
  any_errors_fatal: true
  tasks:
    - name: Know it
      ansible.builtin.import_role:
        name: lvs.ha_web.monitor
        tasks_from: secret
      tags: [exporter, monitor]
      when: ha_web_topology.monitor.enabled

# Directors would send to one as soon as its nginx answers, before it has the VIP or the application.
- name: New machines in the place of real servers
  hosts: "{{ ['web', 'ha_web_servers'] | select('in', groups) }}"
  gather_facts: false
  tasks:
    - name: See whether it was ever deployed
      ansible.builtin.stat:
        path: /var/lib/ha-web
        get_attributes: false
        get_mime: false
      register: ha_web_deployed

    - name: Keep it out of the pool until the end of the run
      ansible.builtin.include_tasks: ../tasks/keep_out.yml
      when: not ha_web_deployed.stat.exists and not ansible_check_mode

# All at once, and before any keepalived starts: directors that do not hear each other all become master.
- name: Firewall, open for what is about to come
  hosts: "{{ groups | lvs.ha_web.cluster_groups }}"
  gather_facts: false
  tasks:
    - name: Open what is declared
      ansible.builtin.import_role:
        name: lvs.ha_web.firewall
      tags: [firewall, keepalived]

- name: Storage
  hosts: "{{ ['storage'] | select('in', groups) }}"
  gather_facts: false
  roles:
    - role: lvs.ha_web.nfs
      vars:
        __nfs_keeps_clients: true
      tags: [nfs]

- name: Web servers
  hosts: "{{ ['web'] | select('in', groups) }}"
  gather_facts: false
  vars:
    # Who may serve already reloads in its turn, further below.
    __web_reloads_later: "{{ 'nginx' in packages_installed and ha_web_reload_in_turn | default(true) | bool }}"
    __application_closes_later: true
    # Until the directors have changed, nginx keeps the ports that they send to, and redirects to no others.
    __nginx_transition: &transition "{{ ha_web_topology.groups.directors | map('extract', hostvars)
      | map(attribute='ha_web_balanced.services', default=[]) | flatten
      | lvs.ha_web.ports_in_transition(ha_web_topology.virtual_services, ha_web_topology.nodes[inventory_hostname]) }}"
  pre_tasks:
    - name: Mount shares
      ansible.builtin.import_role:
        name: lvs.ha_web.nfs
      vars:
        __nfs_unmounts_later: true
      tags: [nfs]

    - name: Check the folders that files move to
      ansible.builtin.include_role:
        name: lvs.ha_web.application
        tasks_from: begin_move
        apply: {tags: [application, keepalived]}
      tags: [application, keepalived]
      when: __application_plans | default([]) | selectattr('moves') | length > 0

    - *claim
  roles:
    - role: lvs.ha_web.php
      tags: [php]
    - role: lvs.ha_web.apache
      tags: [apache]
    - role: lvs.ha_web.nginx
      tags: [nginx]
    - role: lvs.ha_web.eaccelerator
      tags: [eaccelerator]
    # Last: a server that holds the VIP can serve it.
    - role: lvs.ha_web.realserver
      tags: [realserver]
  post_tasks:
    # Also by the tag that lets servers into the pool. It looks anew: somebody may have deployed since.
    - name: Give it the releases that the others have
      ansible.builtin.include_role:
        name: lvs.ha_web.application
        apply: {tags: [application, keepalived]}
      tags: [application, keepalived]
      when: __application_plans | default([]) | selectattr('working') | length > 0

    - name: See what the daemons have not read
      ansible.builtin.import_tasks: ../tasks/unread.yml
      tags: [php, apache, nginx, eaccelerator]

# Their daemons are their owner's.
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

# Before the directors hear of them: health checks ask nothing of the application.
- name: Web servers that enter, beside those that serve
  hosts: "{{ ['web'] | select('in', groups) }}"
  gather_facts: false
  any_errors_fatal: true
  tags: [keepalived]
  vars:
    entering: "{{ ha_web_topology.groups.web | reject('in', serving) }}"
    serving: "{{ ha_web_topology.groups.web | map('extract', hostvars) | selectattr('packages_installed', 'defined')
      | selectattr('packages_installed', 'contains', 'nginx') | map(attribute='inventory_hostname') }}"
    statuses: "{{ ha_web_first_pages.results | map(attribute='status') }}"
  tasks:
    - name: Ask all for their first pages
      ansible.builtin.include_tasks: ../tasks/first_pages.yml
      when: entering | length > 0 and serving | length > 0 and not ansible_check_mode

    - name: Stop where one lacks what the others have
      ansible.builtin.assert:
        that: statuses | select('ge', 400) | length == 0 or statuses in others
        fail_msg: >-
          {{ inventory_hostname }} answers the first page of its sites with {{ statuses | join(', ') }}, and
          {{ serving | first }} with {{ others | first | join(', ') }}. It has not entered the pool. Put your
          application on it, then run this again.
        quiet: true
      when: inventory_hostname in entering and ha_web_first_pages is defined
      vars:
        others: "{{ serving | map('extract', hostvars, 'ha_web_first_pages') | map(attribute='results')
          | map('map', attribute='status') | map('list') }}"

# A daemon that is reloaded lets its callers wait, and PHP compiles all scripts again.
- name: Web servers whose daemons have something new to read, one after the other
  hosts: "{{ ['ha_web_unread'] | select('in', groups) }}"
  gather_facts: false
  serial: "{{ batch | default(1) | int }}"
  any_errors_fatal: true
  vars:
    __web_in_transition: true
  tasks:
    - name: Have them read it
      ansible.builtin.include_tasks:
        file: ../tasks/read_anew.yml
        apply: {tags: [php, apache, nginx, eaccelerator]}
      tags: [php, apache, nginx, eaccelerator]

# All at once, and before any keepalived removes one and cuts its connections.
- name: Servers that leave finish what they have begun
  hosts: directors
  gather_facts: false
  tasks:
    - *claim

    - name: Drain the servers that leave
      ansible.builtin.import_role:
        name: lvs.ha_web.keepalived
        tasks_from: drain
      tags: [keepalived]

- name: Put the directors in order, who holds a VIP last
  hosts: directors
  gather_facts: false
  tags: [always]
  tasks:
    - name: Order them
      ansible.builtin.import_tasks: ../tasks/order_directors.yml

- name: Directors, one by one, the master last
  hosts: ha_web_directors_in_order
  serial: 1
  gather_facts: false
  roles:
    - role: lvs.ha_web.ipvsadm
      tags: [ipvsadm]
    - role: lvs.ha_web.handover
      tags: [handover]
    - role: lvs.ha_web.keepalived
      vars:
        __keepalived_agrees_later: true
        # All have listened above.
        keepalived_listen: 0
      tags: [keepalived]

- name: Directors that say something new to each other, in one step
  hosts: directors
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Agree
      ansible.builtin.import_role:
        name: lvs.ha_web.keepalived
        tasks_from: agree
      tags: [keepalived]

- name: Remove from web servers what only the old inventory needed
  hosts: "{{ ['web'] | select('in', groups) }}"
  gather_facts: false
  vars:
    transition: *transition
  tasks:
    - *claim

    - name: Apply redirects to new ports, and close old ones
      ansible.builtin.include_tasks:
        file: ../tasks/finish_ports.yml
        apply: {tags: [nginx]}
      tags: [nginx]
      when: (transition.awaited + transition.former) | length > 0

    - name: Finish the changes of applications
      ansible.builtin.import_role:
        name: lvs.ha_web.application
        tasks_from: close
      tags: [application, keepalived]

    - name: Unmount shares that are no longer declared
      ansible.builtin.include_role:
        name: lvs.ha_web.nfs
        tasks_from: client
        apply: {tags: [nfs]}
      tags: [nfs]
      when: __nfs_host.units | default([]) is not subset(ha_web_topology.nodes[inventory_hostname].mounts
        | map(attribute='unit'))

    - name: Warn of folders that an .htaccess should protect
      ansible.builtin.include_role:
        name: lvs.ha_web.apache
        tasks_from: htaccess
        apply: {tags: [apache, application]}
      tags: [apache, application]

- name: Real servers, done with the VIPs that the directors no longer send to them
  hosts: "{{ ['web', 'ha_web_servers'] | select('in', groups) }}"
  gather_facts: false
  tasks:
    - name: Let go of VIPs
      ansible.builtin.import_role:
        name: lvs.ha_web.realserver
        tasks_from: release
      tags: [realserver]

- name: Firewall, closed for what is no longer sent
  hosts: "{{ groups | lvs.ha_web.cluster_groups }}"
  gather_facts: false
  tasks:
    - name: Close what is no longer declared
      ansible.builtin.import_role:
        name: lvs.ha_web.firewall
        tasks_from: close
      tags: [firewall]

- name: Retired servers, without a trace of the cluster
  hosts: "{{ ['retired'] | select('in', groups) }}"
  gather_facts: false
  tasks:
    - name: Unmount the cluster's storage
      ansible.builtin.import_role:
        name: lvs.ha_web.nfs
        tasks_from: client
      tags: [nfs]

    - name: Take back what makes a real server
      ansible.builtin.import_role:
        name: lvs.ha_web.realserver
        tasks_from: retire
      tags: [realserver]

    - name: Tell nothing any more
      ansible.builtin.include_role:
        name: lvs.ha_web.{{ item }}
        tasks_from: uninstall
        apply: {tags: [exporter, monitor]}
      loop: [monitor, exporter]
      tags: [exporter, monitor]

    - name: Take back the firewall
      ansible.builtin.import_role:
        name: lvs.ha_web.firewall
        tasks_from: remove
      tags: [firewall]

- name: Storage, closed for who has left
  hosts: "{{ ['storage'] | select('in', groups) }}"
  gather_facts: false
  tasks:
    - name: Export to nobody else
      ansible.builtin.import_role:
        name: lvs.ha_web.nfs
        tasks_from: close
      tags: [nfs]

# Included, so that a cluster without it is not told of every task that is skipped.
- name: What every node tells of itself
  hosts: "{{ groups | lvs.ha_web.cluster_groups }}"
  gather_facts: false
  tasks:
    - name: Export it
      ansible.builtin.include_role:
        name: lvs.ha_web.exporter
        tasks_from: "{{ ha_web_topology.monitor.enabled | ternary('main', 'uninstall') }}"
        apply: {tags: [exporter]}
      tags: [exporter]

# Near the end, where the password of its first user is seen.
- name: Graphic Monitor
  hosts: "{{ ['directors', 'monitor'] | select('in', groups) }}"
  gather_facts: false
  tasks:
    - name: Show the cluster
      ansible.builtin.include_role:
        name: lvs.ha_web.monitor
        tasks_from: "{{ ha_web_topology.monitor.enabled | ternary('main', 'uninstall') }}"
        apply: {tags: [monitor]}
      tags: [monitor]

# Else the monitor would warn of one that was renewed for up to an hour.
- name: Certificates, as the monitor knows them
  hosts: "{{ ['web', 'directors', 'monitor'] | select('in', groups) }}"
  gather_facts: false
  tags: [nginx, monitor]
  tasks:
    - name: Have them read
      ansible.builtin.shell:
        cmd: if systemctl is-active --quiet ha-web-certificates.timer; then systemctl start ha-web-certificates; fi
      changed_when: false
      when: ha_web_topology.monitor.enabled

- name: Web servers that an update has left out of the pool, as it was cut short
  hosts: directors
  gather_facts: false
  tags: [application, keepalived]
  tasks:
    - name: Look for them
      ansible.builtin.find:
        paths: "{{ ha_web_topology.standby_file | dirname | dirname }}/servers"
        recurse: true
        # What real_server writes with state: updating.
        contains: "-100001$"
      register: ha_web_left_out

    - name: Name them
      ansible.builtin.add_host:
        name: "{{ item }}"
        groups: [ha_web_left_out]
      loop: "{{ groups['web'] | default([]) + groups['ha_web_servers'] | default([]) }}"
      when: item in found | map(attribute='path') | map('basename')
      changed_when: false
      vars:
        found: "{{ ansible_play_hosts | map('extract', hostvars, ['ha_web_left_out', 'files']) | flatten }}"

- name: Back into the pool
  hosts: "{{ ['ha_web_left_out'] | select('in', groups) }}"
  gather_facts: false
  tags: [application, keepalived]
  tasks:
    - name: Restore them
      ansible.builtin.include_tasks:
        file: ../tasks/restore.yml
        apply: {tags: [application, keepalived]}

# By --tags uninstall alone, and with its confirmation.
- name: Uninstall
  ansible.builtin.import_playbook: ../uninstall.yml
  tags: [never, uninstall]

- name: Give up the claim
  hosts: "{{ groups | lvs.ha_web.cluster_groups(retired=true) }}"
  gather_facts: false
  tags: [always]
  tasks:
    - name: Let other runs in
      ansible.builtin.import_tasks: ../tasks/unclaim.yml

# Whatever was changed: a run that ends well serves.
- name: Virtual services and their servers
  hosts: directors
  gather_facts: false
  tags: [always]
  tasks:
    - name: Stop where one has none
      lvs.ha_web.serving:
        virtual_services: "{{ ha_web_topology.virtual_services }}"
      register: ha_web_served
      # With tags, directors may not have been deployed yet.
      failed_when: ha_web_served is failed and 'has no IPVS' not in ha_web_served.msg | default('')
      when: not ansible_check_mode and 'uninstall' not in ansible_run_tags

- name: Virtual services, as clients find them
  hosts: "{{ ['outside'] | select('in', groups) }}"
  gather_facts: false
  ignore_unreachable: true
  tags: [always]
  tasks:
    - name: Stop where one does not answer
      lvs.ha_web.serving:
        virtual_services: "{{ clusters | map(attribute='virtual_services') | flatten }}"
        as_client: true
      vars:
        clusters: "{{ groups['all'] | map('extract', hostvars) | selectattr('ha_web_served', 'defined')
          | map(attribute='ha_web_topology') | selectattr('groups.outside', 'contains', inventory_hostname)
          | unique(attribute='cluster') if ha_web_topology.cluster else [ha_web_topology] }}"
      when: not ansible_check_mode and 'uninstall' not in ansible_run_tags

- name: What was built
  hosts: all
  gather_facts: false
  tags: [always]
  tasks:
    - name: Summarise the services
      ansible.builtin.debug:
        msg: "{{ told | lvs.ha_web.readable }}"
      vars:
        told: "{{ ha_web_topology.summary | join('\n') }}\n{{ caches }}{{ page }}{{ left }}"
        # Of the hosts of this run.
        caches: |
          {% for cache, hosts in ha_web_topology.groups.web | map('extract', hostvars)
          | selectattr('eaccelerator_effective', 'defined') | groupby('eaccelerator_effective') %}
          {{ hosts | map(attribute='inventory_hostname') | join(' ') }}: {{ cache }}
          {% endfor %}
        page: "{{ (urls | length > 0) | ternary('monitor: ' ~ urls | join(' ') ~ '\n', '') }}"
        urls: "{{ ha_web_topology | lvs.ha_web.monitor_urls }}"
        # They could not be reached, or failed above.
        left: "{{ undone and 'NOT DONE: ' ~ undone ~ '. Mend what stands above, and run site again.\n' }}"
        undone: "{{ ansible_play_hosts_all | difference(ansible_play_hosts + groups['outside'] | default([]))
          | sort | join(', ') }}"
      when:
        - "'uninstall' not in ansible_run_tags"
        - inventory_hostname == (ha_web_topology.groups.all | select('in', ansible_play_hosts) | first | default(''))
