# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Clean up web servers
  hosts: "{{ ['web'] | select('in', groups) }}"
  gather_facts: false
  tasks:
    - name: Renew the claim on the cluster
      ansible.builtin.import_tasks: ../tasks/renew_claim.yml
      tags: [always]

    - name: Apply redirects to new ports, and close old ones
      ansible.builtin.include_tasks:
        file: ../tasks/finish_ports.yml
        apply: {tags: [nginx]}
      tags: [nginx]
      when: __nginx_transition_pending | default(false)

    - name: Remove certificates by ACME that are no longer declared
      ansible.builtin.include_role:
        name: lvs.ha_web.acme
        tasks_from: uninstall
        apply: {tags: [nginx]}
      tags: [nginx]
      when: "'ha_web_former_acme' in group_names and __acme_config is not defined"

    - name: Remove applications' obsolete files and links
      ansible.builtin.include_role:
        name: lvs.ha_web.application
        tasks_from: close
        apply: {tags: [application, keepalived]}
      tags: [application, keepalived]
      when: ha_web_topology.applications | length > 0 or 'applications' in ha_web_traces.stdout_lines

    - name: Close the sockets of PHP-FPM, and remove the secrets of former pools
      ansible.builtin.include_role:
        name: lvs.ha_web.php
        tasks_from: close
        apply: {tags: [php]}
      tags: [php]
      when: __php_config.own_users | default([]) is truthy or __php_config.store | default('') == 'database'

    - name: Unmount shares that are no longer declared
      ansible.builtin.include_role:
        name: lvs.ha_web.nfs
        tasks_from: client
        apply: {tags: [nfs]}
      tags: [nfs]
      when: __nfs_host.units | default([]) is not subset(ha_web_topology.nodes[inventory_hostname].mounts
        | map(attribute='unit'))

    - name: Warn of .htaccess files that have no effect
      ansible.builtin.include_role:
        name: lvs.ha_web.apache
        tasks_from: htaccess
        apply: {tags: [apache, application]}
      tags: [apache, application]

- name: Clean up real servers
  hosts: "{{ ['web', 'ha_web_servers'] | select('in', groups) }}"
  gather_facts: false
  tasks:
    - name: Remove VIPs that are no longer declared
      ansible.builtin.import_role:
        name: lvs.ha_web.realserver
        tasks_from: release
      tags: [realserver]

- name: Close the firewalls
  hosts: "{{ groups | lvs.ha_web.cluster_groups }}"
  gather_facts: false
  tasks:
    - name: Close ports that are no longer declared
      ansible.builtin.import_role:
        name: lvs.ha_web.firewall
        tasks_from: close
      tags: [firewall]

- name: Clean up retired servers
  hosts: "{{ ['retired'] | select('in', groups) }}"
  gather_facts: false
  tasks:
    - name: Unmount the cluster's storage
      ansible.builtin.import_role:
        name: lvs.ha_web.nfs
        tasks_from: client
      tags: [nfs]

    - name: Remove nginx's queue and cache lock
      ansible.builtin.import_role:
        name: lvs.ha_web.nginx
        tasks_from: retire
      tags: [nginx]

    - name: Remove VIPs, tunnels and routes
      ansible.builtin.import_role:
        name: lvs.ha_web.realserver
        tasks_from: retire
      tags: [realserver]

    # The kernel first: an interrupted run finds the file again.
    - name: Reset TCP keepalive to the host's own settings
      ansible.builtin.shell:
        cmd: |
          set -e
          sysctl --quiet --write {{ key }}_time=7200 {{ key }}_intvl=75 {{ key }}_probes=9
          rm {{ file }}
          /lib/systemd/systemd-sysctl --prefix={{ key }}_time --prefix={{ key }}_intvl --prefix={{ key }}_probes
        removes: "{{ file }}"
      vars:
        key: net.ipv4.tcp_keepalive
        file: /etc/sysctl.d/60-ha-web-database.conf
      tags: [php]

    - name: Stop ordering certificates
      ansible.builtin.include_role:
        name: lvs.ha_web.acme
        tasks_from: retire
        apply: {tags: [nginx]}
      tags: [nginx]
      when: "'ha_web_former_acme' in group_names"

    - name: Remove monitoring
      ansible.builtin.include_role:
        name: lvs.ha_web.{{ item }}
        tasks_from: uninstall
        apply: {tags: [exporter, monitor]}
      loop: [monitor, exporter]
      tags: [exporter, monitor]

    - name: Remove the firewall
      ansible.builtin.import_role:
        name: lvs.ha_web.firewall
        tasks_from: remove
      tags: [firewall]

    - name: Remove the command ha-web
      ansible.builtin.include_role:
        name: lvs.ha_web.node
        tasks_from: uninstall
      when: ha_web_topology.nodes[inventory_hostname].tiers | default([]) | length == 0
        and 'ha_web_former_overlay' not in group_names
