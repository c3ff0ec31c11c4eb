# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
__php_steps:
  install:
    - apt: {name: "{{ __php_packages }}"}
    # Who is there already belongs to somebody else.
    - group: {name: "{item[group]}", gid: "{item[gid]}", force: false}
      each: "{{ __php_identities | rejectattr('user', 'eq', __php_web_user) }}"
    - user: {name: "{item[user]}", uid: "{item[uid]}", group: "{item[group]}", force: false}
      each: "{{ __php_identities | rejectattr('user', 'eq', __php_web_user) }}"
  run:
    # Debian gives it to www-data, who could put links in place of the pid file and the sockets that root creates.
    - copy: {content: "d /run/php 0755 root root\n", dest: "/etc/tmpfiles.d/{{ __php_service_name }}.conf"}
    - file: {path: /run/php, state: directory}
    - file: {path: "{{ __php_pools[0].session_path | dirname }}", state: directory, mode: "0711"}
      when: "{{ __php_store == 'files' }}"
    - file:
        path: "{item[session_path]}"
        state: directory
        owner: "{item[user]}"
        group: "{item[group]}"
        mode: "0700"
      each: "{{ __php_identities }}"
      when: "{{ __php_store == 'files' }}"
    - template:
        src: php-fpm.conf.j2
        dest: "{{ __php_directory }}/php-fpm.conf"
        mode: "0600"
        validate: "{{ __php_daemon }} --test --fpm-config %s"
      diff: "{{ not __php_secret }}"
      read_by: "{{ __php_service_name }}"
    - template:
        src: settings.ini.j2
        dest: "{{ __php_directory }}/conf.d/90-ha-web.ini"
        validate: "{{ __php_command }} -n -r 'exit(parse_ini_file($argv[1]) === false ? 1 : 0);' %s"
      read_by: "{{ __php_service_name }}"
    - template: {src: logrotate.j2, dest: /etc/logrotate.d/ha-web-php}
    # It removes old sessions from shared storage.
    - template: {src: "sessions.{item}.j2", dest: "/etc/systemd/system/ha-web-php-sessions.{item}"}
      each: [timer, service]
      present: "{{ __php_store == 'shared' }}"
    - systemd_service: {name: ha-web-php-sessions.timer, state: started, enabled: true}
      present: "{{ __php_store == 'shared' }}"
    # A reload starts the program anew, so it also loads new extensions.
    - systemd_service: {name: "{{ __php_service_name }}", state: started, enabled: true}
      watch: "{{ __php_directory }}"
__php_role: {name: php, owns: [/var/log/ha-web-php-*.log*, /var/lib/php/ha-web-sessions]}

__php_versions: {"12": "8.2", "13": "8.4"}
__php_version: "{{ php_version | string or __php_versions[ansible_facts['distribution_major_version']] }}"
__php_packages: "{{ php_extensions | lvs.ha_web.with_applications('extensions', ha_web_applications | default([]))
  | lvs.ha_web.php_packages(__php_version, __php_store, ha_web_mail_relay is defined) }}"
__php_command: /usr/bin/php{{ __php_version }}
__php_daemon: /usr/sbin/php-fpm{{ __php_version }}
__php_directory: /etc/php/{{ __php_version }}/fpm
__php_service_name: php{{ __php_version }}-fpm
__php_reopen: /usr/lib/php/php{{ __php_version }}-fpm-reopenlogs
__php_web_user: www-data

__php_wishes:
  version: "{{ php_version }}"
  extensions: "{{ php_extensions }}"
  settings: "{{ __php_common | combine(php_settings) }}"
  pools: "{{ php_pools }}"
  sessions: "{{ php_sessions }}"
  mail_relay: "{{ ha_web_mail_relay | default('') }}"
  request_time: "{{ ha_web_request_time | default(60) }}"
# What variables of the cluster are in PHP's words.
__php_common: "{{ __php_of_cluster | lvs.ha_web.php_cluster_settings }}"
__php_of_cluster:
  upload_size: "{{ ha_web_upload_size | default(none) }}"
  request_time: "{{ ha_web_request_time | default(none) }}"
  mail_relay: "{{ ha_web_mail_relay | default(none) }}"
__php_removed: "{{ q('ansible.builtin.varnames', '^php_(socket|pool_settings)$') }}"
# msmtp is in every Debian.
__php_errors: "{{ __php_wishes | lvs.ha_web.php_errors(__php_removed, __php_packages | select('match', 'php'),
  __php_known.stdout_lines | default([]), __php_version) }}"
__php_pools: "{{ __php_wishes | lvs.ha_web.php_pools }}"
__php_identities: "{{ __php_pools | lvs.ha_web.php_identities }}"
__php_mounts: "{{ ha_web_topology.nodes[inventory_hostname].mounts | default([]) | map(attribute='path') }}"
__php_usual_store: "{{ __php_mounts | lvs.ha_web.with_applications('session_store', ha_web_applications) }}"
__php_store: "{{ php_sessions.store | default('files') }}"
__php_secret: "{{ php_sessions.password is defined or php_pools | selectattr('env', 'defined') | length > 0 }}"

# Under those of the user. OPcache is one for all pools: with several users it must look who may read a script.
# Behind a link that now leads to another release, it must not know the scripts of the old one.
__php_settings:
  expose_php: false
  session.use_strict_mode: true
  session.cookie_httponly: true
  session.cookie_samesite: Lax
  opcache.enable: true
  opcache.memory_consumption: 128
  opcache.interned_strings_buffer: 16
  opcache.max_accelerated_files: 10000
  opcache.revalidate_path: true
  realpath_cache_ttl: 2
  opcache.validate_permission: "{{ __php_pools | map(attribute='user') | unique | length > 1 }}"
  opcache.validate_root: "{{ __php_pools | selectattr('directives.chroot', 'defined') | length > 0 }}"
