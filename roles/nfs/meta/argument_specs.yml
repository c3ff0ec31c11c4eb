# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
argument_specs:
  main:
    short_description: Share folders over NFSv4.2, and mount NFS, GlusterFS and CephFS on web servers
    version_added: 0.2.0
    description:
      - A host of the group C(storage), or one with O(nfs_exports), becomes a server; any other has O(nfs_mounts)
        mounted.
      - Shares are declared in C(ha_web_shares), which the role P(lvs.ha_web.validate#role) describes. Without it
        and without the group C(storage) there is nothing to do.
      - Shares that are no longer declared are unmounted and unexported. Files are never deleted.
      - A server delegates no files to its clients (C(fs.leases-enable) is 0), as their locks may be lost when it
        restarts.
    options: &options
      nfs_exports:
        description:
          - The folders that the host exports, by default from the topology. Set it only without a cluster.
          - Clients mount C(directory) as C(path), its path below O(nfs_root). C(clients) are addresses.
          - C(options) are those of exports(5).
        type: list
        elements: dict
        options:
          name: {description: The share's name., type: str, required: true}
          path: {description: The path below O(nfs_root)., type: str, required: true}
          directory: {description: The folder., type: str, required: true}
          clients: {description: Addresses., type: list, elements: str, required: true}
          options: {description: Options of the export., type: list, elements: str, required: true}
          owner: {description: The folder's owner., type: str, required: true}
          group: {description: The folder's group., type: str, required: true}
          mode: {description: The folder's mode., type: str, required: true}
      nfs_mounts:
        description:
          - The shares that the host mounts, by default from the topology. Set it only without a cluster.
          - C(unit) is the output of C(systemd-escape --path --suffix=mount) for C(path).
          - C(options) are those of nfs(5), mount.glusterfs(8) or mount.ceph(8).
        type: list
        elements: dict
        options:
          name: {description: The share's name., type: str, required: true}
          unit: {description: The name of the unit., type: str, required: true}
          server: {description: The server's address., type: str, required: true}
          source: {description: The server and its path., type: str, required: true}
          path: {description: The mount point., type: str, required: true}
          options: {description: Options of the mount., type: list, elements: str, required: true}
          type: {description: As for mount(8); V(nfs4) by default., type: str, choices: [nfs4, nfs, glusterfs, ceph]}
          further_servers: {description: Fallback servers., type: list, elements: str}
          external: {description: Whether to test-mount the share before deployment., type: bool}
          replicated: {description: Whether it is on the cluster's replicated storage., type: bool}
      nfs_secrets:
        description: The keys of shares on CephFS, by the names of the shares. Keep them in a vault.
        version_added: 0.4.0
        type: dict
        default: {}
        no_log: true
      nfs_copy:
        description: Whether the files are copied when a share gets another server or path.
        version_added: 0.4.0
        type: bool
        default: true
      nfs_move_timeout:
        description: Seconds that a move waits for programs that have a file open for writing. Then it is aborted.
        version_added: 0.4.0
        type: int
        default: 30
      nfs_root:
        description: The NFSv4 root, which clients see as C(/). Only exported folders are visible in it.
        type: str
        default: "{{ ha_web_storage_root | default('/srv/ha-web/exports') }}"
      nfs_threads:
        description: The number of nfsd threads.
        type: int
        default: 16
      nfs_lease_time:
        description:
          - Seconds after which the server may revoke the locks of an unresponsive client.
          - Clients renew them after two thirds of it.
        type: int
        default: 10
      nfs_grace_time:
        description:
          - Seconds that a restarted server gives its clients to reclaim their locks, during which it grants no new
            ones. It ends earlier when all clients have reconnected.
          - Not less than O(nfs_lease_time).
        type: int
        default: 10
      nfs_only_version4:
        description: Whether rpcbind and statd, which NFSv4 does not need, are masked on servers and clients.
        type: bool
        default: true
      nfs_check_timeout:
        description: Seconds within which a share must answer the watcher, which checks every second.
        type: int
        default: 2
      nfs_detach_after:
        description:
          - Seconds without an answer after which a share is unmounted until its server answers again, so that
            access fails at once instead of hanging. V(0) turns this off.
          - Calls that are already waiting then fail as well.
          - A server whose host answers gets 15 seconds more, in which it may restart.
          - GlusterFS and CephFS get a minute more, in which another of their servers takes over.
        type: int
        default: 5
      nfs_storage_counts:
        description:
          - Whether a web server without one of its shares is unhealthy, so that the directors send to others.
          - The site is then down when all web servers lose their storage.
        type: bool
        default: false
      nfs_replicated_storage_counts:
        description:
          - The same for replicated storage, which a web server lacks when it has just booted or was cut off.
          - A share that only waits for a lost host does not count as missing.
        version_added: 0.5.0
        type: bool
        default: true
  server:
    short_description: Export folders
    version_added: 0.2.0
    description: As the entry point C(main) on a storage host.
    options: *options
  client:
    short_description: Mount shares
    version_added: 0.2.0
    description: As the entry point C(main) on a web server.
    options: *options
  uninstall:
    short_description: Uninstall the role and restore the node's previous state
    version_added: 0.3.0
    description:
      - Unmounts the shares and removes the exports. Files in a shared folder are never removed.
    options: {}
