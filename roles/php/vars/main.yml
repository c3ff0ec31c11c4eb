# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
__php_steps:
  install:
    - apt: {name: "{{ __php_config.packages + ['logrotate'] }}"}
    # Existing users and groups are left as they are.
    - group: {name: "{item[group]}", gid: "{item[gid]}", force: false}
      each: "{{ __php_config.identities | rejectattr('user', 'eq', __php_web_user) }}"
    - user: {name: "{item[user]}", uid: "{item[uid]}", group: "{item[group]}", force: false}
      each: "{{ __php_config.identities | rejectattr('user', 'eq', __php_web_user) }}"
  run:
    # Debian gives it to www-data, who could put links in place of the pid file and the sockets that root creates.
    - file: "{{ {'path': '/run/php', 'state': 'directory', 'owner': 'root'} | combine(__php_sockets_now) }}"
    - copy:
        content: "d /run/php {{ __php_sockets.mode }} root {{ __php_sockets.group }}\n"
        dest: /etc/tmpfiles.d/{{ __php_service_name }}.conf
    # Uploads that are moved out of it keep Apache's group.
    - file: {path: "{{ __php_temporary }}", state: directory, mode: "0711"}
      when: "{{ __php_has_own_users }}"
    - file: {path: "{{ __php_temporary }}/{item}", state: directory, owner: "{item}", group: "60999", mode: "2700"}
      each: "{{ __php_config.own_users }}"
    - copy: {content: "e {{ __php_temporary }}/* - - - 10d\n", dest: /etc/tmpfiles.d/ha-web-php.conf}
      present: "{{ __php_has_own_users }}"
    - file: {path: "{{ __php_config.pools[0].session_path | dirname }}", state: directory, mode: "0711"}
      when: "{{ __php_config.folders == 'files' }}"
    - file:
        path: "{item[session_path]}"
        state: directory
        owner: "{item[user]}"
        group: "{item[group]}"
        mode: "0700"
      each: "{{ __php_config.identities }}"
      when: "{{ __php_config.folders == 'files' }}"
    # They stay when the store changes: PHP-FPM needs them until its reload.
    - file: {path: "{{ __php_config.session_folder }}", state: directory}
      when: "{{ __php_config.store == 'database' }}"
    - copy: {src: "{item}", dest: "{{ __php_config.session_folder }}/{item}"}
      each: [DatabaseSessions.php, prepended.php]
      when: "{{ __php_config.store == 'database' }}"
      read_by: "{{ __php_service_name }}"
    - template: {src: database-sessions.json.j2, dest: "{item[settings]}", group: "{item[group]}", mode: "0640"}
      each: "{{ __php_config.session_scripts }}"
      secret: true
    # The file that it replaces can have the secrets: that of 0.6.0 does.
    - template: {src: database-sessions.php.j2, dest: "{item[path]}"}
      each: "{{ __php_config.session_scripts }}"
      secret: true
      read_by: "{{ __php_service_name }}"
    - template: {src: msmtprc.j2, dest: /etc/ha-web-sendmail.conf}
      present: &mails "{{ __php_config.mail is truthy }}"
    - copy: {src: sendmail.sh, dest: "{{ __php_config.sendmail }}", mode: "0755"}
      present: *mails
    - template:
        src: php-fpm.conf.j2
        dest: "{{ __php_directory }}/php-fpm.conf"
        mode: "0600"
        validate: "{{ __php_daemon }} --test --fpm-config %s"
      diff: "{{ not __php_config.has_secrets }}"
      read_by: "{{ __php_service_name }}"
    - template:
        src: settings.ini.j2
        dest: "{{ __php_directory }}/conf.d/90-ha-web.ini"
        validate: &parse "{{ __php_command }} -n -r 'exit(parse_ini_file($argv[1]) === false ? 1 : 0);' %s"
      read_by: "{{ __php_service_name }}"
    - template: {src: cli.ini.j2, dest: "/etc/php/{{ __php_version }}/cli/conf.d/90-ha-web.ini", validate: *parse}
    # A request that waits for a lost writer learns so from the new one, by a probe. With the most probes that
    # Linux allows, other connections still outlast six minutes of silence.
    - sysctl:
        sysctl_file: /etc/sysctl.d/60-ha-web-database.conf
        values: {net.ipv4.tcp_keepalive_time: 3, net.ipv4.tcp_keepalive_intvl: 3, net.ipv4.tcp_keepalive_probes: 127}
      when: "{{ __php_config.uses_database }}"
    - template: {src: logrotate.j2, dest: /etc/logrotate.d/ha-web-php}
    # It removes the files of old sessions, where PHP does not.
    - template: {src: "sessions.{item}.j2", dest: "/etc/systemd/system/ha-web-php-sessions.{item}"}
      each: [timer, service]
      present: &cleans "{{ __php_config.folders != '' and __php_config.store != 'files' }}"
    - systemd_service: {name: ha-web-php-sessions.timer, state: started, enabled: true}
      present: *cleans
    # They hold without a restart.
    - file: {path: "/etc/systemd/system/{item}.service.d", state: directory}
      each: &bounded ["{{ __php_service_name }}", ha-web-task@, ha-web-worker@]
    - template: {src: memory.conf.j2, dest: "/etc/systemd/system/{item}.service.d/ha-web-memory.conf"}
      each: *bounded
    - template: {src: restart.conf.j2, dest: "/etc/systemd/system/{{ __php_service_name }}.service.d/ha-web.conf"}
    # ImageMagick takes memory beside memory_limit. Of its policies it reads this one before Debian's in /etc.
    - file: {path: "{item}", state: directory}
      each: &imagemagick [/usr/share/ImageMagick-6, /usr/share/ImageMagick-7]
      when: &has_imagemagick "{{ __php_config.image_mib > 0 }}"
    - template: {src: policy.xml.j2, dest: "{item}/policy.xml"}
      each: *imagemagick
      present: *has_imagemagick
      read_by: "{{ __php_service_name }}"
    - template: {src: "pictures.{item}.j2", dest: "/etc/systemd/system/ha-web-php-pictures.{item}"}
      each: [timer, service]
      present: *has_imagemagick
    - systemd_service: {name: ha-web-php-pictures.timer, state: started, enabled: true}
      present: *has_imagemagick
    # A reload starts the program anew, so it also loads new extensions.
    - systemd_service: {name: "{{ __php_service_name }}", state: started, enabled: true}
      watch: "{{ __php_directory }}"
  former:
    - systemd_service: {name: "php{item}-fpm", state: started, enabled: true}
      each: &former "{{ __php_former }}"
      present: false
    - file: {path: "/etc/systemd/system/php{item}-fpm.service.d/ha-web.conf", state: absent}
      each: *former
    - file: {path: "/etc/systemd/system/php{item}-fpm.service.d/ha-web-memory.conf", state: absent}
      each: *former
    - file: {path: "/etc/tmpfiles.d/php{item}-fpm.conf", state: absent}
      each: *former
    - file: {path: "/etc/php/{item}/cli/conf.d/90-ha-web.ini", state: absent}
      each: *former
    - file: {path: "/etc/php/{item}/fpm/conf.d/90-ha-web.ini", state: absent}
      each: *former
    - file: {path: "/etc/php/{item}/fpm/conf.d/95-ha-web-eaccelerator.ini", state: absent}
      each: *former
    # Last, since it tells of the others.
    - file: {path: "/etc/php/{item}/fpm/php-fpm.conf", state: absent}
      each: *former
      diff: false
# A pool needs its script until PHP-FPM has been reloaded without it.
__php_reloaded_steps:
  - file: {path: "{{ __php_config.session_folder }}", state: directory}
    purge: pool-*
    keep: "{{ __php_config.session_files }}"
    when: "{{ __php_config.store == 'database' }}"
__php_role:
  name: php
  owns:
    - /var/log/ha-web-php-*.log*
    - /var/lib/php/ha-web-sessions
    - "{{ __php_temporary }}"
    - "{{ __php_switch }}"
    - /etc/ha-web-php-sessions/former-*

__php_version: "{{ php_version | string or __php_of_host.stdout_lines[5:] | join }}"
# Other versions that have the role's configuration, and so its sockets.
__php_former: "{{ __php_of_host.stdout_lines[2].split()[1:] | reject('eq', __php_version) }}"
__php_former_running: "{{ __php_of_host.stdout_lines[3].split() | intersect(__php_former) }}"
__php_hardware: "{{ __php_of_host.stdout_lines[:2] if __php_of_host is defined else [] }}"
# Whether this host keeps sessions in files, or has yet to switch to the database.
__php_sessions_in_files: "{{ __php_of_host.stdout_lines[4] == 'sessions in files' }}"
# Until the time of this file, pools keep their sessions in files although they have the handler for the database.
__php_switch: /etc/ha-web-php-sessions/since
__php_command: /usr/bin/php{{ __php_version }}
__php_daemon: /usr/sbin/php-fpm{{ __php_version }}
__php_directory: /etc/php/{{ __php_version }}/fpm
__php_service_name: php{{ __php_version }}-fpm
__php_reopen: /usr/lib/php/php{{ __php_version }}-fpm-reopenlogs
__php_web_user: www-data
__php_temporary: /var/lib/php/ha-web-tmp
__php_has_own_users: "{{ __php_config.own_users | length > 0 }}"
# Who reaches a socket runs code as its pool, and reads all of the OPcache. 60999 is the group of nginx and Apache.
__php_sockets: "{{ {'group': '60999', 'mode': '0750'} if __php_has_own_users else {'group': 'root', 'mode': '0755'} }}"
# They may get that group only with their reload, so site closes the folder at its end.
__php_sockets_now: "{{ dict(group=None, mode=None) if __php_has_own_users
  and (__reload_later | default(false) or __application_former_pools is defined) else __php_sockets }}"

# For the other entry points. preflight.yml replaces it with a fact, so that a run computes it once.
__php_config: "{{ lookup('lvs.ha_web.role', 'php', version=__php_version, hardware=__php_hardware) }}"

# php_settings overrides these. All pools share one OPcache: with several users it must check who may read a script.
# When a link is switched to another release, it must not serve the scripts of the old one.
__php_settings:
  expose_php: false
  session.use_strict_mode: true
  session.cookie_httponly: true
  session.cookie_samesite: Lax
  opcache.enable: true
  opcache.memory_consumption: "{{ __php_config.opcache_mib }}"
  opcache.interned_strings_buffer: "{{ __php_config.strings_mib }}"
  opcache.max_accelerated_files: "{{ __php_config.opcache_mib // 128 * 10000 }}"
  opcache.revalidate_path: true
  realpath_cache_ttl: 2
  opcache.validate_permission: "{{ __php_config.pools | map(attribute='user') | unique | length > 1 }}"
  opcache.validate_root: "{{ __php_config.pools | selectattr('directives.chroot', 'defined') | length > 0 }}"
