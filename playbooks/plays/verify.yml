# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Find servers that an interrupted update left out of the pool
  hosts: directors
  gather_facts: false
  tags: [application, keepalived]
  tasks:
    - name: Read the track files
      lvs.ha_web.track_files:
        virtual_services: "{{ ha_web_topology.virtual_services }}"
      check_mode: true
      changed_when: false
      # With tags, the director may not be deployed yet.
      failed_when: false
      register: __track_files

    - name: Queue the servers to enable
      ansible.builtin.add_host:
        name: "{{ item }}"
        groups: [ha_web_left_out]
      loop: "{{ ansible_play_hosts | map('extract', hostvars, '__track_files') | map(attribute='updating', default=[])
        | flatten | unique | select('in', groups['all']) }}"
      changed_when: false

- name: Return servers to the pool
  hosts: "{{ ['ha_web_left_out'] | select('in', groups) }}"
  gather_facts: false
  tags: [application, keepalived]
  tasks:
    - name: Enable the server
      ansible.builtin.include_tasks:
        file: ../tasks/enable.yml
        apply: {tags: [application, keepalived]}

- name: Release the claim
  hosts: "{{ groups | lvs.ha_web.cluster_groups(retired=true) }}"
  gather_facts: false
  tags: [always]
  tasks:
    - name: Remove the programs of earlier releases
      ansible.builtin.import_role:
        name: lvs.ha_web.node
        tasks_from: prune

    - name: Release the claim
      ansible.builtin.import_tasks: ../tasks/release_claim.yml

# A run succeeds only if every service is served.
- name: Verify the virtual services on the directors
  hosts: directors
  gather_facts: false
  tags: [always]
  tasks:
    - name: Wait until each virtual service has a server
      lvs.ha_web.serving:
        virtual_services: "{{ ha_web_topology.virtual_services }}"
      register: ha_web_served
      # With tags, directors may not have been deployed yet.
      failed_when: ha_web_served is failed and 'has no IPVS' not in ha_web_served.msg | default('')
      when: not ansible_check_mode and 'uninstall' not in ansible_run_tags

- name: Verify the virtual services from outside
  hosts: "{{ ['outside'] | select('in', groups) }}"
  gather_facts: false
  ignore_unreachable: true
  tags: [always]
  tasks:
    - name: Check that each virtual service answers
      lvs.ha_web.serving:
        virtual_services: "{{ clusters | map('lvs.ha_web.public_services', absent) | flatten }}"
        as_client: true
      vars:
        absent: "{{ groups['directors'] | map('extract', hostvars) | rejectattr('ha_web_served', 'defined')
          | map(attribute='inventory_hostname') }}"
        clusters: "{{ groups['all'] | map('extract', hostvars) | selectattr('ha_web_served', 'defined')
          | map(attribute='ha_web_topology') | selectattr('groups.outside', 'contains', inventory_hostname)
          | unique(attribute='cluster') if ha_web_topology.cluster else [ha_web_topology] }}"
      when: not ansible_check_mode and 'uninstall' not in ansible_run_tags

- name: Order certificates, and verify the applications
  hosts: "{{ ['web'] | select('in', groups) }}"
  gather_facts: false
  tags: &serving [application, keepalived, nginx, apache, php, eaccelerator, nfs, mariadb]
  tasks:
    # Only now does the CA reach the sites.
    - name: Order certificates by ACME
      ansible.builtin.include_role:
        name: lvs.ha_web.acme
        tasks_from: order
        apply: {tags: [nginx]}
      when: __acme_config is defined and not ansible_check_mode and 'uninstall' not in ansible_run_tags

    - name: Check that each application answers
      ansible.builtin.include_role:
        name: lvs.ha_web.application
        tasks_from: verify
        apply: {tags: *serving}
      when: ha_web_topology.applications | length > 0 and not ansible_check_mode and 'uninstall' not in ansible_run_tags

- name: Verify the daemons
  hosts: "{{ groups | lvs.ha_web.cluster_groups }}"
  gather_facts: false
  tags: [always]
  tasks:
    - name: Check that each daemon stays up
      lvs.ha_web.sh:
        cmd: /usr/local/bin/ha-web steady
      when:
        - inventory_hostname in ha_web_topology.groups.all
        - not ansible_check_mode and 'uninstall' not in ansible_run_tags

- name: Summary
  hosts: all
  gather_facts: false
  tags: [always]
  tasks:
    - name: Summarise the services
      ansible.builtin.debug:
        msg: "{{ report | lvs.ha_web.readable }}"
      vars:
        report: "{{ ha_web_topology.summary | join('\n') }}\n{{ caches }}{{ page }}{{ left }}"
        # Of the hosts of this run.
        caches: |
          {% for cache, hosts in ha_web_topology.groups.web | map('extract', hostvars)
          | selectattr('eaccelerator_effective', 'defined') | groupby('eaccelerator_effective') %}
          {{ hosts | map(attribute='inventory_hostname') | join(' ') }}: {{ cache }}
          {% endfor %}
        page: "{{ (urls | length > 0) | ternary('monitor: ' ~ urls | join(' ') ~ '\n', '') }}"
        urls: "{{ ha_web_topology | lvs.ha_web.monitor_urls }}"
        # They could not be reached, or failed above.
        left: "{{ undone and 'NOT DONE: ' ~ undone ~ '. Fix the errors above, and run site again.\n' }}"
        undone: "{{ ansible_play_hosts_all | difference(ansible_play_hosts + groups['outside'] | default([]))
          | sort | join(', ') }}"
      when:
        - "'uninstall' not in ansible_run_tags"
        - inventory_hostname == (ha_web_topology.groups.all | select('in', ansible_play_hosts) | first | default(''))
