# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
__apache_steps:
  # ssl-cert generates a certificate for the host.
  - apt: {name: [apache2, logrotate, ssl-cert]}
  # Its workers have this group, which no PHP has. They keep www-data as a further one.
  - group: {name: ha-web-httpd, gid: 60999}
  - user: {name: www-data, groups: www-data, append: true, shell: null, home: null}
  - file: {path: /etc/apache2/ha-web-users, state: directory}
    present: "{{ __apache_config.logins | length > 0 }}"
    purge: "*"
  - template: {src: users.j2, dest: "{item}", group: www-data, mode: "0640"}
    each: "{{ __apache_config.logins | map(attribute='file') | unique }}"
    secret: true
  # For the role exporter, which searches for .htaccess files between runs.
  - template: {src: search.json.j2, dest: /etc/apache2/ha-web-search.json, mode: "0600"}
  - template: {src: apache2.conf.j2, dest: /etc/apache2/apache2.conf, validate: /usr/sbin/apache2ctl -t -f %s}
    read_by: apache2
  - file: {path: /etc/systemd/system/apache2.service.d, state: directory}
  - template: {src: apache2.service.conf.j2, dest: /etc/systemd/system/apache2.service.d/ha-web.conf}
  - systemd_service: {name: apache2, state: started, enabled: true}
    watch: /etc/apache2
__apache_role:
  name: apache
  # The log format identifies the configuration of a release that kept no record.
  marks: [{path: /etc/apache2/apache2.conf, holding: " ha_web env=!unlogged"}]
  # The package creates this group and does not remove it.
  groups: [ssl-cert]

# The modules the template relies on, and those that Debian loads by itself: .htaccess files are written for them.
__apache_modules:
  [mpm_event, authz_core, authz_host, alias, dir, mime, env, headers, setenvif, remoteip, reqtimeout, status, proxy,
   proxy_fcgi, access_compat, auth_basic, authn_core, authn_file, authz_user, autoindex, deflate, filter, negotiation]

# All that an .htaccess can say where PHP can write. With <If>, handlers or rewrite rules it could run a script.
__apache_access_directives:
  [Require, Order, Allow, Deny, AuthType, AuthName, AuthUserFile, AuthBasicProvider, AuthMerging, <RequireAll,
   <RequireAny, <RequireNone, <Files, <FilesMatch, <Limit, <LimitExcept, <IfModule, <IfVersion, <IfDefine, <IfFile,
   <IfDirective, <IfSection]

__apache_health_path: /health
__apache_trusted: "{{ ['127.0.0.1', '::1', __apache_config.queue_source] + apache_trusted_proxies }}"

# For the other entry points. preflight.yml replaces it with a fact, so that a run computes it once.
__apache_config: "{{ lookup('lvs.ha_web.role', 'apache') }}"
