# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
argument_specs:
  main:
    short_description: Apache behind a web server on the same host, in front of PHP-FPM
    version_added: 0.1.0
    description:
      - Runs Apache (event MPM) behind a web server on the same host, by default on the loopback alone, and hands PHP to
        the pools of PHP-FPM.
      - The client's address is taken from the header C(X-Real-IP) of that web server, and of no other.
    options:
      apache_port:
        description: Port of virtual hosts that name none.
        type: int
        default: 8080
      apache_document_root:
        description: Where the application is, for virtual hosts that do not set it.
        type: path
        default: "{{ ha_web_document_root | default('/var/www/html') }}"
      apache_allow_override:
        description:
          - What C(.htaccess) files in the document root may change, as in Apache's directive AllowOverride, for virtual
            hosts that do not set it.
        type: str
        default: "None"
      apache_virtual_hosts:
        description:
          - The virtual hosts, a list of mappings of which only C(name) is needed. The role's README shows all keys.
          - Of those that share address and port, the first answers for names that none has.
        type: list
        elements: dict
        default:
          - name: site
      apache_mpm:
        description:
          - Workers of the event MPM. C(start_servers), C(min_spare_threads), C(max_spare_threads),
            C(threads_per_child), C(max_request_workers) and C(max_connections_per_child), of which each has a default.
        type: dict
        default: {}
      apache_modules:
        description: Modules to load beyond those the role needs, without the prefix C(mod_).
        type: list
        elements: str
        default: [rewrite]
      apache_trusted_proxies:
        description:
          - Addresses and networks, beside the loopback, whose C(X-Real-IP) and C(X-Forwarded-Proto) are trusted.
        type: list
        elements: str
        default: []
      apache_status_port:
        description:
          - Port on the loopback of C(/server-status) and C(/php-status-POOL), and of the C(/health) that the directors
            ask for through nginx. 0 is none.
        type: int
        default: 8088
      apache_tls_port:
        description:
          - Port on the loopback at which nginx passes on what came over TLS. Apache is asked over TLS there, so that
            C(%{HTTPS}) in rewrite rules, C(SERVER_PORT) and redirects to folders are right. 0 is none.
        type: int
        version_added: 0.4.0
        default: 8087
  htaccess:
    short_description: Warn of .htaccess files that deny access and have no effect
    version_added: 0.5.0
    description:
      - Searches document roots and aliases for up to 10 seconds, and changes nothing. Each warning names the open paths
        and the setting that closes them. It also names links to folders in which PHP can write scripts that would run.
    options: {}
  closing:
    short_description: Say which files of applications this version of the role will close
    version_added: 0.7.0
    description:
      - Changes nothing. Fails if the C(.htaccess) at the top of an application would close its whole site.
    options: {}
  uninstall:
    short_description: Uninstall Apache and restore the previous state
    version_added: 0.3.0
    description:
      - apache2.conf and the service are restored; virtual hosts of others were never touched.
    options: {}
