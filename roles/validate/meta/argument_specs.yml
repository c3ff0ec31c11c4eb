# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
argument_specs:
  # There is no main: Ansible would check every host for nothing, whenever a role brings this one along. Nor is this a
  # file of tasks, and so not checked by Ansible, one host and one error at a time: the role does it.
  inventory:
    short_description: What the inventory declares about the cluster
    version_added: 0.1.0
    description:
      - The role checks it on the controller and all at once, and sets the fact C(ha_web_topology) on all hosts of the
        play.
      - These variables are read for all hosts of the groups C(directors), C(web), C(storage) and C(monitor), from
        the inventory, C(group_vars), C(host_vars) or C(-e). Those of a play are not seen.
    options:
      ha_web_cluster:
        description:
          - The name of the host's cluster, where an inventory has several.
          - Without it, hosts with the same virtual IP address form a cluster.
        type: str
      ha_web_vip:
        description:
          - The virtual IP address, which the clients use. The same for all hosts of a cluster.
          - Enough for one HTTP service on port 80; the address of every service that names no other.
        type: str
      ha_web_overlay:
        description:
          - V(true) connects rented hosts by an encrypted network of their own, in place of both VIPs.
          - A mapping does the same, and can set C(network) and C(port). See C(docs/rented-hosts.md).
        type: raw
        version_added: 0.6.0
      ha_web_floating_address:
        description: In an overlay, an address that the provider moves. It has C(address), C(provider) and credentials.
        type: dict
        version_added: 0.6.0
      ha_web_public_address:
        description: In an overlay, the IPv4 address at which visitors reach a host. By default its C(ansible_host).
        type: str
        version_added: 0.6.0
      ha_web_anchor_address:
        description: The address as which the floating address arrives at a host, if the provider translates it.
        type: str
        version_added: 0.6.0
      ha_web_overlay_number:
        description: A host's place in the overlay's network, 32 to 4094. By default it follows from the host's name.
        type: int
        version_added: 0.6.0
      ha_web_virtual_services:
        description:
          - The services, a list of mappings. The same for all hosts.
          - Without it there is one, C(web), on port 80 of O(ha_web_vip). With V([]) the directors only move VIPs.
          - C(name) is the only key that is required. C(address) defaults to O(ha_web_vip), C(ports) to C([80]),
            C(protocol) to C(tcp), C(scheduler) to C(wlc), C(forwarding) to C(dr), C(real_servers) to the group C(web).
          - A real server is the name of a host, or a mapping.
          - C(check) is a mapping, C(checks) a list of them; by default C(/health) must answer 200, over
            HTTPS where C(nginx_sites) have TLS.
          - C(docs/services.md) and C(docs/health-checks.md) show every key.
        type: list
        elements: dict
      ha_web_vrid:
        description: VRRP virtual router id, 1 to 255, 51 by default. Unique on the network, the same for all hosts.
        type: int
      ha_web_advert_interval:
        description:
          - Seconds between VRRP adverts, 0.1 by default and 1 in an overlay. The same for all hosts.
          - A failover takes a little over three of them.
        type: float
      ha_web_virtual_routers:
        description:
          - The VRRP instances, a list of mappings. The same for all hosts. C(docs/virtual-routers.md) shows every key.
          - By default there is one for each address family of the services, and both stay on one director.
          - A service names its router where several could carry it. Routers of different masters, each with a VIP, keep
            both directors busy.
          - A router with C(hosts) runs on these and carries no service. The default routers stay beside such ones.
        type: list
        elements: dict
      ha_web_database_vip:
        description:
          - A free IPv4 address. With it the hosts of the group C(database) run MariaDB with Galera, and the writer
            among them has this address.
          - V(false) leaves the group alone, without a warning.
        type: raw
      ha_web_database_arbitrator:
        description: A host outside the group C(database) that votes, if the group has an even number of hosts.
        type: str
      ha_web_databases:
        description:
          - Databases besides those of applications, each a name or a mapping of C(name) and C(collation).
          - None is ever dropped.
        type: list
        elements: raw
      ha_web_database_users:
        description:
          - Users besides those of applications, a list of mappings with C(name) and C(password).
          - C(databases) defaults to the one of its name, C(privileges) to C(ALL), C(clients) to the group C(web).
        type: list
        elements: dict
      ha_web_sync_groups:
        description: Virtual routers that stay on one director, a list of mappings with C(name) and C(routers).
        type: list
        elements: dict
      ha_web_nat_gateway:
        description:
          - An address, or one of each family, that the directors move together with the services of NAT. Real servers
            send their answers there, by the role P(lvs.ha_web.realserver#role).
          - It lies on a network of the real servers, and is no address of a service. Declared virtual routers list it
            as one of their C(vips); otherwise the only router of its family carries it.
          - Without it the site routes the answers by itself.
        version_added: 0.2.0
        type: raw
      ha_web_scripts:
        description: Scripts that virtual routers watch, with C(name) and C(script), an absolute path with arguments.
        type: list
        elements: dict
      ha_web_track_processes:
        description: Processes that virtual routers watch, with C(name) and C(process).
        type: list
        elements: dict
      ha_web_track_files:
        description: Files with a number that virtual routers and checks watch, with C(name) and C(file).
        type: list
        elements: dict
      ha_web_bfd:
        description: BFD sessions that virtual routers and checks watch, with C(name) and C(neighbor).
        type: list
        elements: dict
      ha_web_notify_fifo:
        description:
          - The path of a FIFO to which keepalived writes changes of state, or a mapping with C(path), C(user) and
            C(script).
          - The script, a command or a mapping with C(command) and C(user), reads the FIFO. keepalived starts it with
            the path as its last argument.
        type: raw
      ha_web_lvs_timeouts:
        description:
          - How many seconds IPVS keeps the entry of a connection without traffic, a mapping with C(tcp), C(tcpfin) and
            C(udp). By default C(tcpfin), of connections that have ended, is 10. Where another is left out, or one is 0,
            the kernel's holds, which is 900, 120 or 300.
        type: dict
      ha_web_sync_daemon:
        description:
          - Whether directors tell each other about established connections, by default C(true).
          - Or a mapping with C(id), by default the first router's C(vrid), and C(interface).
        type: raw
      ha_web_applications:
        description:
          - What the web servers run, a list of mappings with C(name) and C(source). The same for all hosts.
          - C(docs/applications.md) shows every key.
        version_added: 0.4.0
      ha_web_tasks:
        description:
          - Scheduled tasks of the cluster, a list of mappings with C(name), C(command) and C(schedule). The same for
            all hosts.
          - C(docs/tasks.md) shows every key.
        version_added: 0.5.0
      ha_web_task_server:
        description: The web server that runs scheduled tasks where the cluster has no database. By default the first.
        version_added: 0.5.0
        type: str
      ha_web_backup:
        description:
          - Nightly backups by restic, a mapping with C(repository) and C(password). The same for all hosts.
          - C(docs/backups.md) shows every key.
        type: raw
        version_added: 0.5.0
      ha_web_shares:
        description:
          - Folders on storage hosts, a filer, GlusterFS or CephFS, a list of mappings. The same for all hosts.
          - C(name) is the only key that is required. C(server) defaults to the first of the group C(storage),
            C(clients) to the group C(web), C(path) to C(name) below O(ha_web_storage_root), and C(mount) to C(name)
            below C(/srv/ha-web).
          - Where the group C(replicated_storage) has hosts, a share without C(server) and C(type) is there.
          - By default there is one, C(shared), where one of the two groups has a host; an empty list is none.
          - C(docs/storage.md) shows every key.
        version_added: 0.2.0
        type: list
        elements: dict
      ha_web_storage_root:
        description: The folder above all that storage hosts share, C(/srv/ha-web/exports) by default.
        version_added: 0.2.0
        type: str
      ha_web_eaccelerator_port:
        description:
          - Port at which web servers have the control page of the role P(lvs.ha_web.eaccelerator#role), on the
            loopback, and ask each other for their opcode caches. 0, the default, is no control page.
          - The role P(lvs.ha_web.firewall#role) opens it between web servers.
        version_added: 0.2.0
        type: int
      ha_web_monitor:
        description:
          - Whether there is the monitor, a page in the browser that shows the whole cluster, and its exporters on
            all nodes. C(true) by default. The same for all hosts.
          - Hosts of the group C(monitor) have the page; without that group the directors.
        version_added: 0.3.0
        type: bool
      ha_web_monitor_port:
        description:
          - Port of the page, over HTTPS, at the management addresses of the hosts that have it, and at the VIPs where
            these are directors. 9443 by default.
        version_added: 0.3.0
        type: int
      ha_web_quarantine:
        description:
          - Whether the hosts of a cluster with replicated data take a sick or outdated one out of service. True by
            default.
        version_added: 0.6.0
        type: bool
      ha_web_update_window:
        description:
          - When the hosts install Debian's updates and reboot, one at a time, such as V(Sun 03:00-05:00 Europe/Berlin).
            By default they only report what is pending.
        version_added: 0.6.0
        type: raw
      ha_web_status_port:
        description:
          - Port of the management addresses at which the hosts ask each other for C(ha-web status). 8850 by default, or
            the next that no service has. 0 turns the command off.
        version_added: 0.6.0
        type: int
      ha_web_management_address:
        description:
          - The address by which a host is managed, where it serves its metrics and has the page. By default its
            O(ha_web_address).
        version_added: 0.3.0
        type: str
      ha_web_keepalived_raw:
        description: Further lines for keepalived's C(global_defs).
        type: list
        elements: str
      ha_web_keepalived_blocks:
        description: Further lines for C(keepalived.conf) beside its other blocks, such as C(static_routes {), C(}).
        version_added: 0.4.0
        type: list
        elements: str
      ha_web_failover_mail:
        description:
          - Who gets a mail when VIPs move, an address such as C(ops@example.org).
          - Or a mapping with C(to), an address or a list of them, C(from), C(relay), the mail server, and its C(port).
            By default the mail server is that of the director itself.
        version_added: 0.4.0
        type: raw
      ha_web_document_root:
        description: Folder of the site on web servers, for nginx and Apache. C(/var/www/html) by default.
        version_added: 0.4.0
        type: str
      ha_web_upload_size:
        description:
          - Largest body of a request, such as C(64m), for nginx, Apache and PHP. By default each has its own limit.
        version_added: 0.4.0
        type: str
      ha_web_request_time:
        description:
          Seconds that a page may take, for nginx, Apache and PHP. 60 by default, 300 with
          C(dashboard_installs).
        version_added: 0.4.0
        type: int
      ha_web_mail_relay:
        description:
          - The mail server for pages, tasks, workers and alerts, a mapping with C(host), C(user), C(password) and
            C(sender). C(docs/mail.md) shows every key.
          - C(HOST) or C(HOST:PORT) is a server of your own network, which gets the mail without TLS or a queue.
        version_added: 0.4.0
        type: raw
      ha_web_own_variables:
        description:
          - Names of your own extra variables that the playbooks would take for a wrong argument, such as C(target).
        version_added: 0.6.0
        type: list
        elements: str
      ha_web_reload_in_turn:
        description:
          - Whether C(site) drains web servers one after the other before their daemons read what has changed. C(true)
            by default.
        version_added: 0.4.0
        type: bool
      ha_web_address:
        description:
          - The address the other nodes reach the host at.
          - By default that of C(ansible_host), or else of the host's name. The controller looks names up.
        type: str
      ha_web_address6:
        description: A second address of the host, of IPv6, for services of IPv6 beside those of IPv4.
        type: str
      keepalived_priority:
        description:
          - VRRP priority of a director, 1 to 254. The highest is master.
          - By default 200, 190, 180 and so on, in the order of the group.
        type: int
