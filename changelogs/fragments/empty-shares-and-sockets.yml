---
breaking_changes:
  - glusterfs - ``site`` refuses to create an empty volume for a share that seems to have had files, as when all hosts
    of replicated storage were installed anew. A first deployment needs an answer from every host for that. To begin
    empty, add ``-e glusterfs_new_shares=true``.
  - nfs - A share that moves to replicated storage while its old server is gone needs ``-e nfs_copy=false``.
security_fixes:
  - mariadb - The packet filter let IPv6 through, on which MariaDB answers when ``mariadb.socket`` has started it. It
    now drops IPv6. Run ``site``.
bugfixes:
  - mariadb - With ``mariadb.socket`` enabled, members waited for each other after all had been off. ``site`` now masks
    it and ``mariadb-extra.socket``, without a restart.
