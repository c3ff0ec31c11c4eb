# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
argument_specs:
  main:
    short_description: MariaDB with Galera
    version_added: 0.5.0
    description:
      - Runs a member of a Galera cluster from Debian's packages, and creates databases and users. Traffic between
        members is encrypted, and only declared addresses can connect.
      - Founds a cluster only where no member has data. Changed settings restart one member at a time, the writer last.
      - In a cluster the inventory's C(ha_web_database_vip), C(ha_web_databases) and C(ha_web_database_users) fill in
        the first five variables. See C(docs/database.md).
    options:
      mariadb_members:
        description: The IPv4 address of each member, by its name in the inventory. In a cluster, the group C(database).
        type: dict
      mariadb_arbitrators:
        description: The same for the host that runs P(lvs.ha_web.garbd#role), if the number of members is even.
        type: dict
      mariadb_vip:
        description:
          - The address of the writer, which keepalived moves. Empty where there is none.
          - A keepalived of your own must track the file C(/run/ha-web-database/unfit) with weight 0.
        type: str
        default: "{{ ha_web_topology.database.vip | default('') }}"
      mariadb_databases:
        description: Databases to create, each a name or a mapping of C(name) and C(collation). None is ever dropped.
        type: list
        elements: raw
        default: "{{ ha_web_topology.database.databases | default([]) }}"
      mariadb_users:
        description:
          - Users for the role alone, with the keys of C(ha_web_database_users). C(clients) are addresses or networks.
          - A user that the role has created is dropped when it is no longer declared, or locked if it is a definer.
        type: list
        elements: dict
        default: []
      mariadb_settings:
        description:
          - Settings of the server, as in its option files. They override the role's own, which its README lists.
        type: dict
        default: {}
      mariadb_galera_options:
        description: Further options of Galera, such as C(gcache.size).
        type: dict
        default: {}
      mariadb_suspect_timeout:
        description:
          - Seconds of silence after which the others go on without a member. Writes wait for about half a second more.
          - By default 3, and 5 in an overlay. Raise it where hosts or the network stall for more than half of it.
        type: raw
        default: "{{ 5 if ha_web_topology.overlay.network | default(none) else 3 }}"
      mariadb_disk_reserve:
        description:
          - MiB that must be free for the data. With less a member leaves a cluster of three votes or more.
          - It returns when twice as much is free.
        type: int
        default: 256
      mariadb_join_timeout:
        description: Seconds that a run waits for a member to get the cluster's data. The transfer goes on afterwards.
        type: int
        default: 3600
      mariadb_new_cluster:
        description: Whether to begin with an empty database although web servers have used one. For C(-e).
        type: bool
        default: false
  uninstall:
    short_description: Uninstall MariaDB, and keep its data
    version_added: 0.5.0
    description:
      - Stops the members one at a time, and removes settings, keys and packages. C(/var/lib/mysql) stays.
    options: {}
