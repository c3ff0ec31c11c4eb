# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
argument_specs:
  main:
    short_description: PHP-FPM with its pools and sessions
    version_added: 0.1.0
    description:
      - Runs PHP-FPM with one or more pools, each on a unix socket of its own, for a web server on the same host.
      - Requests for C(/health) are answered by PHP-FPM itself.
    options:
      php_version:
        description: Version of PHP, such as V(8.2). Empty is the only one that is installed, or the distribution's.
        type: str
        default: ""
      php_extensions:
        description:
          - Extensions to install, such as V(mysql), or the names of their packages, such as V(php-redis).
          - Those that the session store needs are added automatically.
        type: list
        elements: str
        default: []
      php_settings:
        description:
          - Settings of C(php.ini) for PHP-FPM, written as there; booleans become On and Off. PHP evaluates
            constants, as in V(E_ALL & ~E_DEPRECATED); all other characters need no quotes.
          - They override the role's own, which its README lists.
        type: dict
        default: {}
      php_cli_settings:
        description:
          - Settings for PHP's command line, and so for tasks, workers and the commands of releases.
          - It also has O(php_settings), except those that limit or wrap a request, such as C(memory_limit).
        type: dict
        default: {}
        version_added: 0.6.0
      php_pools:
        description:
          - The pools, a list of mappings of which only C(name) is needed. The role's README shows all keys.
          - A pool listens at C(/run/php/ha-web-NAME.sock).
        type: list
        elements: dict
        default:
          - name: www
      php_sessions:
        description:
          - Where sessions are stored. C(store) is V(files), on the local disk, V(shared), V(database), V(memcached) or
            V(redis).
          - With applications the default is V(database) where the cluster has one, and else V(shared) where it has
            storage. Otherwise it is V(files).
          - The role's README shows the keys of each store and what it costs.
        type: dict
        default: {}
      php_memory_max:
        description:
          - The MiB that PHP-FPM and all that it starts may take together. Beyond that the kernel ends its largest
            process. Tasks have the same limit, and so have workers.
          - With V(0) it is what the host's other roles leave, and at least two fifths of its memory.
        type: int
        default: 0
        version_added: 0.7.0
  uninstall:
    short_description: Uninstall PHP-FPM
    version_added: 0.3.0
    description:
      - Removes pools, settings, the pools' logs, sessions on the local disk, and users that the role has
        created. Sessions on shared storage stay.
    options: {}
