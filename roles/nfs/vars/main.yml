# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
__nfs_steps:
  server:
    # Before the package, which would start them.
    - &mask_version3
      file: {path: "/etc/systemd/system/{item}", src: /dev/null, state: link, force: true}
      each: "{{ __nfs_masked }}"
    - apt: {name: [nfs-kernel-server, procps]}
    # A client to which a file is delegated keeps its locks to itself, and a restarted server may give them to others.
    # Delegations are leases: without these there are none.
    - sysctl: {sysctl_file: /etc/sysctl.d/60-ha-web-nfs.conf, values: {fs.leases-enable: 0}}
    - file: {path: "{item}", state: directory}
      each: [/etc/nfs.conf.d, /etc/exports.d, "{{ nfs_root }}"]
    - file: &drop_ins {path: "/etc/systemd/system/{item}.service.d", state: directory}
      each: &server_daemons [nfs-mountd, nfs-idmapd, nfsdcld, fsidd]
    - template: &restart {src: restart.conf.j2, dest: "/etc/systemd/system/{item}.service.d/ha-web-restart.conf"}
      each: *server_daemons
    - file:
        path: "{item[directory]}"
        state: directory
        owner: "{item[owner]}"
        group: "{item[group]}"
        mode: "{item[mode]}"
      each: "{{ [{'owner': 'root', 'group': 'root', 'mode': '0755'}] | product(nfs_exports) | map('combine')
        | rejectattr('directory', 'in', __nfs_changing_hands) }}"
    - file: {path: "{item}", state: directory, owner: null, group: null, mode: null}
      each: "{{ __nfs_changing_hands }}"
    # By netlink, the mountd of nfs-utils 3.1 ignores rootdir, and no share can be mounted. Earlier ones have no such
    # setting, so it is worth no restart of its own.
    - copy: {content: "# Ansible managed\n[mountd]\nno-netlink=y\n", dest: /etc/nfs.conf.d/ha-web-mountd.conf}
    # A restart loses no locks or open files: clients wait for seconds, and reclaim them.
    - template: {src: nfs.conf.j2, dest: /etc/nfs.conf.d/ha-web.conf}
      restarts: nfs-server
    - template: {src: nfs-mountd.conf.j2, dest: /etc/systemd/system/nfs-mountd.service.d/ha-web.conf}
      restarts: nfs-server
    - template:
        src: exports.j2
        dest: "{{ __nfs_exports_file }}"
        # exportfs has no dry run, so it runs in its own mount and network namespaces.
        validate: >-
          unshare --mount --net sh -ec 'mount -t tmpfs none /var/lib/nfs; mount -t tmpfs none /etc/exports.d;
          cp "$0" /etc/exports.d/new.exports; exportfs -r' %s
      read_by: nfs-server
    - &stop_version3
      systemd_service: {name: "{item}", state: stopped, masked: true}
      each: "{{ __nfs_masked }}"
    - systemd_service: {name: nfs-server, state: started, enabled: true}
  packages:
    - *mask_version3
    - apt: {name: "{{ __nfs_client.packages }}"}
      when: "{{ __nfs_mounts_any }}"
  units:
    - file: {path: /etc/nfs.conf.d, state: directory}
      when: "{{ 'nfs' in __nfs_client.types }}"
    - template: {src: version3.conf.j2, dest: /etc/nfs.conf.d/ha-web-version3.conf}
      present: "{{ 'nfs' in __nfs_client.types }}"
      restarts: rpc-statd
    - systemd_service: {name: "{item}", masked: false}
      each: "{{ __nfs_version3 if 'nfs' in __nfs_client.types else [] }}"
    - file: *drop_ins
      each: &client_daemons [rpcbind, rpc-statd]
      when: "{{ 'nfs' in __nfs_client.types }}"
    - template: *restart
      each: *client_daemons
      present: "{{ 'nfs' in __nfs_client.types }}"
    - file: {path: "{{ __nfs_client.key_folder }}", state: directory, mode: "0700"}
      present: "{{ __nfs_client.keyed | length > 0 }}"
      purge: "*.key"
    - template: {src: key.j2, dest: "{item[key_file]}", mode: "0600"}
      each: "{{ __nfs_client.keyed }}"
      secret: true
      read_by: "{item[unit]}"
    # Unmounted lazily: open files stay usable, and no new ones can be opened.
    - systemd_service: {name: "{item}", state: started}
      each: "{{ __nfs_obsolete }}"
      present: false
    - file: {path: "/etc/systemd/system/{item}", state: absent}
      each: "{{ __nfs_obsolete }}"
    - template: {src: share.mount.j2, dest: "/etc/systemd/system/{item[unit]}"}
      each: "{{ __nfs_client.mounts }}"
      read_by: "{item[unit]}"
  # Before the watcher, which would miss them and take this host out of the pool.
  new_mounts:
    - systemd_service: {name: "{item}", state: started}
      each: "{{ __nfs_client.mounts | selectattr('replicated') | map(attribute='unit')
        | reject('in', __nfs_host.units | default([])) }}"
  watcher:
    - file: {path: /etc/ha-web, state: directory}
    - copy: {content: "{{ __nfs_watched | to_nice_json }}\n", dest: /etc/ha-web/storage.json}
      restarts: ha-web-storage
    - template: {src: ha-web-storage.service.j2, dest: /etc/systemd/system/ha-web-storage.service}
      restarts: ha-web-storage
    - file: {path: "{item}", state: absent}
      each: ["{{ __nfs_unhealthy }}", "{{ __nfs_figures }}"]
      when: "{{ not __nfs_mounts_any }}"
    - *stop_version3
    - systemd_service: {name: ha-web-storage, state: started, enabled: true}
      program: /usr/local/bin/ha-web
__nfs_client_steps: "{{ __nfs_steps.packages + __nfs_steps.units + __nfs_steps.new_mounts + __nfs_steps.watcher }}"
__nfs_declared_steps: "{{ (__nfs_steps.server if nfs_exports else []) + (__nfs_client_steps if nfs_mounts else []) }}"
__nfs_role:
  name: nfs
  owns:
    # In this order they are stopped.
    - /etc/systemd/system/ha-web-storage.service
    - {path: /etc/systemd/system/*.mount, holding: "{{ __nfs_mark }}"}
    - "{{ __nfs_unhealthy }}"
    - "{{ __nfs_client.away_files }}*"
    - "{{ __nfs_figures }}"
  directories: "{{ nfs_mounts | map(attribute='path') + (['/srv/ha-web'] if nfs_exports else []) }}"
  # Of the packages, which leave them behind.
  units: "{{ ['proc-fs-nfsd.mount', 'var-lib-nfs-rpc_pipefs.mount', 'run-rpc_pipefs.mount'] + __nfs_version3 }}"
  users: "{{ ['statd', '_rpc'] + __nfs_client.users }}"

__nfs_node: "{{ ha_web_topology.nodes[inventory_hostname] | default({}) }}"
__nfs_serves: "{{ nfs_exports | length > 0 or 'storage' in group_names }}"
__nfs_mounts_any: "{{ nfs_mounts | length > 0 }}"
__nfs_needs_trial: "{{ __nfs_client.external | length > 0
  or __nfs_host.sources is not subset(nfs_mounts | map(attribute='source')) }}"
__nfs_client: "{{ lookup('lvs.ha_web.role', 'nfs') }}"
__nfs_moves: "{{ lookup('lvs.ha_web.role', 'nfs', batch=ansible_play_batch).moves }}"
# Versions 2 and 3 alone need them. A host that mounts something by version 3 keeps them.
__nfs_version3: [rpcbind.socket, rpcbind.service, rpc-statd.service, rpc-statd-notify.service]
__nfs_masked: "{{ __nfs_version3 if nfs_only_version4 and not __nfs_speaks_version3 else [] }}"
__nfs_speaks_version3: "{{ 'nfs' in __nfs_client.types or __nfs_host.version3 | default(false) }}"

# site changes their owners later, together with the user of PHP.
__nfs_changing_hands: "{{ nfs_exports | selectattr('name', 'in', __shares_changing_hands | default([]))
  | map(attribute='directory') }}"
__nfs_exports_file: /etc/exports.d/ha-web.exports
# Clients that are no longer declared may still serve requests: site keeps them until they are drained.
__nfs_leaving: "{{ __nfs_undeclared if __nfs_keeps_clients | default(false) else [] }}"
__nfs_undeclared: "{{ __nfs_host.clients | reject('in', __nfs_clients) }}"
__nfs_clients: "{{ nfs_exports | map(attribute='clients') | flatten }}"
# It also keeps former exports, whose files may have to be copied.
__nfs_former: "{{ lookup('lvs.ha_web.role', 'nfs', exported=__nfs_host.exported).former }}"

__nfs_watched:
  shares: "{{ __nfs_client.watched }}"
  unhealthy_file: "{{ __nfs_unhealthy }}"
  policy:
    check_timeout: "{{ nfs_check_timeout | float }}"
    detach_after: "{{ nfs_detach_after | float }}"
    storage_counts: "{{ nfs_storage_counts | bool }}"
    replicated_storage_counts: "{{ nfs_replicated_storage_counts | bool }}"
__nfs_unhealthy: "{{ __nfs_client.unhealthy_file }}"
# For the node exporter, where there is the Graphic Monitor.
__nfs_figures: /var/lib/prometheus/node-exporter/ha_web_storage.prom
# The role recognises its mount units by this comment.
__nfs_mark: "# A share of the web cluster."
# site unmounts them when no web server needs them any more.
__nfs_obsolete: "{{ lookup('lvs.ha_web.role', 'nfs', units=__nfs_host.units | default([]),
  unmount_later=__nfs_unmounts_later | default(false)).obsolete }}"
__nfs_all_there: All shares are there
