# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
__mariadb_steps:
  install:
    - apt: {name: [iproute2, mariadb-server, mariadb-backup, nftables, python3-pymysql, zstd]}
    # They would answer for a member that waits, which the others then wait for. A server that runs keeps its sockets.
    - systemd_service: {name: "{item}", state: stopped, masked: true}
      each: "{{ __mariadb_sockets }}"
    - file: {path: /etc/systemd/system/mariadb.service.d, state: directory}
    - file: {path: "{{ __mariadb_paths.folder }}", state: directory, group: mysql, mode: "0750"}
    - copy: {content: "{item[content]}", dest: "{item[path]}", group: mysql, mode: "{item[mode]}"}
      each:
        - {path: "{{ __mariadb_paths.secret }}", content: "{{ __mariadb_secrets.secret }}", mode: "0600"}
        - {path: "{{ __mariadb_paths.key }}", content: "{{ __mariadb_secrets.key }}", mode: "0640"}
        - {path: "{{ __mariadb_paths.certificate }}", content: "{{ __mariadb_secrets.certificate }}", mode: "0640"}
      secret: true
    - copy: {content: "{item}", dest: "{{ __mariadb_paths.renewals }}", mode: "0600"}
      each: "{{ [__mariadb_secrets.renewals | default('')] | select }}"
      secret: true
    # The writer's own clients connect from the VIP. When that leaves, those that still wait must take another address.
    - sysctl: {sysctl_file: /etc/sysctl.d/60-ha-web-mariadb.conf, values: {net.ipv4.ip_dynaddr: 1}}
    - template: {src: tmpfiles.conf.j2, dest: "{{ __mariadb_tmpfiles }}"}
    - template: {src: members.cnf.j2, dest: /etc/mysql/mariadb.conf.d/70-ha-web-members.cnf}
    - template: {src: mariadb.service.conf.j2, dest: /etc/systemd/system/mariadb.service.d/ha-web.conf}
    - template: {src: watcher.service.j2, dest: /etc/systemd/system/ha-web-database-watcher.service}
  access:
    - template: {src: filter.service.j2, dest: /etc/systemd/system/ha-web-database-filter.service}
    - template: {src: filter.nft.j2, dest: "{{ __mariadb_paths.filter }}", validate: nft --check --file %s}
      read_by: ha-web-database-filter
      vars:
        allowed: "{{ (__mariadb_config.allowed + __mariadb_still_allowed | default([])) | unique | sort }}"
    - copy:
        content: "{{ __mariadb_member | to_nice_json }}"
        dest: "{{ __mariadb_paths.member }}"
        group: mysql
        mode: "0640"
      secret: true
      read_by: ha-web-database-watcher
    - systemd_service: {name: ha-web-database-filter, state: started, enabled: true}
      status: nft list table inet ha_web_database
    - systemd_service: {name: "{item}", enabled: true}
      each: [mariadb, ha-web-database-watcher]
  settings:
    - template:
        src: settings.cnf.j2
        dest: "{{ __mariadb_settings_file }}"
        # It reads all options, and opens no data. Ansible would fill in a variable with a name before the shell does.
        validate: >-
          sh -c 'set -- "$(mktemp --directory)" && trap "rm --recursive $1" EXIT && cd "$1" && mariadbd
          --defaults-file="$0" --user=root --datadir="$1" --wsrep-on=OFF --help --verbose >/dev/null' %s
      # Never reloaded: tasks/restart.yml restarts the members that have not read it.
      read_by: mariadb
  run:
    - systemd_service: {name: mariadb, state: started, enabled: true}
    - systemd_service: {name: ha-web-database-watcher, state: started, enabled: true}
      program: /usr/local/bin/ha-web
__mariadb_role:
  name: mariadb
  owns: [/etc/ha-web-database, /run/ha-web-database, "{{ __mariadb_settings_file }}.old"]

# For the other entry points. preflight.yml replaces it with a fact, so that a run computes it once.
__mariadb_config: "{{ lookup('lvs.ha_web.role', 'mariadb', memory_mib=__mariadb_state.memory_mib | default(0)) }}"
__mariadb_paths: "{{ __mariadb_config.paths }}"
# While the VIP changes, the watcher goes by the one that keepalived has.
__mariadb_member: "{{ __mariadb_config.member | combine({'vip': __mariadb_former_vip} if __mariadb_former_vip
  | default('') else {}) }}"
__mariadb_sockets: [mariadb.socket, mariadb-extra.socket]
__mariadb_tmpfiles: /etc/tmpfiles.d/ha-web-database.conf
__mariadb_settings_file: /etc/mysql/mariadb.conf.d/70-ha-web.cnf

# The members that are at work together, and the one that asks and acts for all.
__mariadb_hosts: "{{ ansible_play_batch | select('in', mariadb_members) }}"
__mariadb_leads: "{{ inventory_hostname == __mariadb_hosts | first }}"
# Those that have failed in this run are not asked again.
__mariadb_reachable: "{{ mariadb_members | reject('in', ansible_play_hosts_all | difference(ansible_play_hosts)) }}"
__mariadb_results: "{{ __mariadb_hosts | map('extract', hostvars, '__mariadb_state')
  + hostvars[__mariadb_hosts | first]['__mariadb_others'].results | default([]) }}"
