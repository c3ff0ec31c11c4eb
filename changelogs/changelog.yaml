ancestor: null
releases:
  0.2.0:
    changes:
      breaking_changes:
      - '``site.yml`` - OPcache checks script timestamps on every request, and applications
        may not query or clear it (``opcache.restrict_api``). Change this with ``eaccelerator_settings``.'
      - apache role - ``apache_php_socket`` has become ``php_pool`` or ``php_socket``
        of a virtual host.
      - php role - ``php_socket`` and ``php_pool_settings`` are keys of ``php_pools``
        now; the socket of the pool ``www`` is ``/run/php/ha-web-www.sock``.
      bugfixes:
      - 'handover role - its local routes no longer replace the kernel''s, so a director
        that holds the VIP stays reachable with ``handover_enabled: false``.'
      - ipvsadm role - loads the kernel modules in the first run even if ``kmod``
        was not installed before.
      - topology and topology_errors filters - run time is linear in the number of
        hosts, no longer quadratic.
      major_changes:
      - The lab, a real cluster on one machine with ``make up``. It uses the machine's
        own Docker where the kernel has IPVS, else an embedded User-Mode Linux kernel.
      - apache role - virtual hosts from the list ``apache_virtual_hosts``, each with
        its PHP-FPM pool, address, port, access rules and custom directives.
      - eaccelerator role - provides eAccelerator's directives, functions and control
        page through OPcache and APCu on PHP 7 and 8, and builds the extension itself
        on PHP 5. ``site.yml`` runs it on all web servers and reports which cache
        is in use.
      - firewall role - opens with nftables exactly what the topology needs; off unless
        ``ha_web_firewall`` is true.
      - handover - new role. Directors forward connections to each other while a VIP
        moves, so a failback or a planned stop of keepalived loses no request.
      - nfs role - a host in the group ``storage`` exports folders to the web servers
        over NFSv4.2, with locking across them. Web servers boot and serve without
        it.
      - nginx role - sites with routing to server pools by path, host, header, cookie,
        argument and method; TLS with certificate renewal without a failed request;
        limits; caching; and files that take a node out of service (``nginx_sites``,
        ``nginx_pools``).
      - php role - several pools with users, limits, logs and status of their own,
        ``php_pools``, and sessions on the local disk, shared storage, memcached or
        redis, ``php_sessions``.
      minor_changes:
      - The README of each role lists its entry points and variables.
      - 'The collection ``community.general`` is no longer needed: no role uses it.'
      - all roles - apt runs only for missing packages, which makes a run without
        changes much shorter.
      - apache role - event MPM settings (``apache_mpm``), trusted proxies (``apache_trusted_proxies``),
        and server and pool status on the loopback (``apache_status_port``).
      - apache role - ports used by another daemon or a virtual service are refused
        before anything is changed.
      - apache role - the access log ends with virtual host, request id and duration.
      - ha_web_lvs_timeouts - closed connections expire after 30 s instead of the
        kernel's 120, so ``wlc`` does not send every new one to a server that has
        just returned.
      - interface_with filter - the network interface that holds an address.
      - 'ipvs module - ``state: drained``.'
      - ipvs module - manages the kernel's virtual services, destinations, connection
        sync daemons and time-outs over netlink, with check mode, diff, a scope, guards
        and graceful removal.
      - ipvs_info module - returns the IPVS table and its statistics, in the format
        that the ipvs module takes.
      - ipvsadm and keepalived roles - directors with direct routing, health checks
        and sub-second failover.
      - ipvsadm and realserver roles - read all kernel parameters at once, which saves
        time when nothing changes.
      - ipvsadm role - static services without keepalived or a topology (``ipvsadm_manage``),
        restored at boot. Services that keepalived manages are refused before anything
        is changed.
      - ipvsadm role - the kernel settings for NAT and tunnels on a director; ``ipvsadm_conntrack``.
      - ipvsadm_errors filter - returns all errors in a static IPVS table, with remedies.
      - keepalived - ``systemctl reload keepalived`` is refused if the configuration
        fails keepalived's own check; the running configuration stays in use.
      - keepalived role - entry point ``drain``. Servers removed from the topology
        get no new connections, and ``keepalived_drain_timeout`` to finish open ones,
        before any director removes them.
      - keepalived role - several virtual routers, sync groups, VRRP version 2, multicast,
        tracking, routes, rules and hooks; firewall marks, groups of endpoints, SCTP,
        tunnels, persistence, quorum, sorry servers, thresholds and all ten checkers.
      - nginx role - ``X-Forwarded-For`` is accepted only from ``nginx_trusted_proxies``,
        no longer from clients.
      - nginx role - includes ``/etc/nginx/ha-web.d/*.conf``, for other roles and
        other services on the host.
      - nginx role - runs in an inventory without the group ``directors`` if its sites
        declare their ports.
      - nginx role - the counters of ``stub_status`` at port 8089 of the loopback,
        security headers, and a log with the request's id, upstream and times.
      - opcache_info module - queries the opcode cache of a running PHP-FPM over FastCGI.
      - packages role - updates a missing or old apt cache, so that check mode works
        on bare nodes.
      - page_digest module - the MD5 sums of pages as keepalived's checks compare
        them, equal to genhash's.
      - php role - OPcache validates script permissions if pools run as different
        users.
      - php role - ``php_version`` selects one of the versions that apt offers, and
        unknown extensions are reported before anything is changed.
      - php role - a pool's key ``eaccelerator_api`` enables eAccelerator's functions.
      - pool_changes filter - which destinations leave a director's table, and which
        must enter first.
      - realserver role - entry point ``retire`` undoes the role's changes on a host
        in the group ``retired``. The site playbook also unmounts its storage and
        removes its firewall.
      - realserver role - routes replies of NAT services through the director (``ha_web_nat_gateway``),
        and sets up endpoints and packet sizes for all tunnel types. They are removed
        when no longer declared.
      - realserver, nginx, apache and php roles - the web tier behind the virtual
        addresses.
      - site playbook - deploys the cluster from bare nodes.
      - topology - ``ha_web_shares`` and ``ha_web_storage_root`` declare the exports
        of storage hosts. The firewall opens them to their clients only.
      - topology and topology_errors filters - one normalised, validated description
        of the cluster, from the inventory.
      - topology filter - ``nat_replies``, ``tunnel_ends`` and ``addresses`` of nodes,
        ``nat_gateway`` of services.
      - topology filter - ``openings`` and ``unstated`` of every node, the traffic
        that a firewall must allow.
      - topology filter - returns all new settings in normalised form; dual stack
        with ``ha_web_address6``.
      - validate - ``down_timer_adverts`` of a virtual router, for lossy networks.
        A check's ``regex`` that can never match, because keepalived also searches
        the header, is refused.
      - 'validate role - ``digest: auto`` in a check''s URL. The keepalived role computes
        the digest by querying the servers.'
      - validate role - ``ha_web_eaccelerator_port`` is the port of the opcode cache's
        control page. The firewall opens it between web servers.
      - validate role - ``ha_web_lvs_timeouts`` sets how long IPVS keeps idle connections.
      - validate role - ``script`` in ``ha_web_notify_fifo``, which reads the FIFO.
      - validate role - a host of the group ``retired`` takes no part in the cluster.
      - validate role - reports all errors in the inventory together, before any host
        is touched.
      - validate role - validates NAT gateways.
      - validate role - validates services, checks, virtual routers and what they
        track, with a message for each rule.
      - vrrp_info module - lists the VRRP routers on a network. The keepalived role
        refuses a VRID that is in use.
      release_summary: 'The cluster from bare nodes to a tested failover: directors
        with IPVS and keepalived; web servers with nginx, Apache, PHP and shared storage;
        the firewall; and the lab that measures all of it.'
      security_fixes:
      - apache role - ``X-Forwarded-Proto`` is trusted only from the proxies that
        are trusted for ``X-Real-IP``.
      - apache role - files and folders whose names begin with a dot are not served.
    fragments:
    - 0.2.0.yml
    - 3-ipvs.yml
    - 4-fifo-timeouts.yml
    - 4-firewall.yml
    - 4-forwarding.yml
    - 4-handover.yml
    - 4-keepalived.yml
    - 4-page-digest.yml
    - 4-tcpfin.yml
    - 4-topology-scale.yml
    - 5-apache.yml
    - 5-handover-metric.yml
    - 5-nfs.yml
    - 5-nginx.yml
    - 5-packages.yml
    - 5-php.yml
    - 5-pool.yml
    - 5-readmes.yml
    - 5-roles-alone.yml
    - 6-eaccelerator.yml
    - cluster-roles.yml
    - lab-engine.yml
    - static-services.yml
    modules:
    - description: Converge the kernel's IPVS table
      name: ipvs
      namespace: ''
    - description: Read the kernel's IPVS table
      name: ipvs_info
      namespace: ''
    - description: Query the opcode cache of a running PHP\-FPM
      name: opcache_info
      namespace: ''
    - description: Compute page digests as keepalived's checks compare them
      name: page_digest
      namespace: ''
    - description: Listen for VRRP adverts
      name: vrrp_info
      namespace: ''
    objects:
      role:
      - description: eAccelerator on PHP 5, or OPcache and APCu in its place on current
          PHP
        name: eaccelerator
        namespace: null
      - description: Open on every node what the cluster needs, and nothing else
        name: firewall
        namespace: null
      - description: Share folders of storage hosts with web servers, over NFSv4.2
        name: nfs
        namespace: null
    plugins:
      filter:
      - description: The virtual hosts and workers of a host's Apache
        name: apache_configuration
        namespace: null
      - description: Errors in a host's Apache settings
        name: apache_errors
        namespace: null
      - description: The configuration of eAccelerator, or of OPcache and APCu in
          its place
        name: eaccelerator_configuration
        namespace: null
      - description: Errors in a host's eAccelerator settings
        name: eaccelerator_errors
        namespace: null
      - description: Errors in a host's firewall settings
        name: firewall_errors
        namespace: null
      - description: The parts of a host's nftables ruleset
        name: firewall_ruleset
        namespace: null
      - description: Errors in a host's static IPVS table
        name: ipvsadm_errors
        namespace: null
      - description: The certificates that nginx needs on a host
        name: nginx_certificates
        namespace: null
      - description: The parts of a host's nginx.conf
        name: nginx_configuration
        namespace: null
      - description: Errors in a host's nginx settings
        name: nginx_errors
        namespace: null
      - description: Errors in a host's PHP\-FPM settings
        name: php_errors
        namespace: null
      - description: The pools of a host's PHP\-FPM
        name: php_pools
        namespace: null
      - description: Destinations that leave a director's table, and those that must
          enter first
        name: pool_changes
        namespace: null
    release_date: '2026-11-26'
  0.3.0:
    changes:
      breaking_changes:
      - validate role - with the Graphic Monitor, which is on unless ``ha_web_monitor``
        is ``false``, no TCP service may use the ports 9100, 9113, 9117, 9145 or ``ha_web_monitor_port``
        (9443).
      bugfixes:
      - The probe of switchovers, rollouts and rehearsals reuses a source port after
        88 s at the earliest. The kernel reused some within 10 s, while a director
        may still have the port's last connection.
      - found module - record directories are accessible to root only, whatever they
        contain, and a restored file gets its mode before its content.
      - 'keepalived role - a server''s first health check runs within a second of
        keepalived''s start, even with a longer interval. It ran at a random time
        in the interval, so a director that returned from a power loss took the VIP
        while it had no server yet: for 12 s with an interval of a minute.'
      - keepalived role - before keepalived is restarted on a master, its VIPs move
        and handover to it ends. Connections from the last milliseconds, known only
        to that director, were lost with its table.
      - keepalived role - when keepalived is stopped by hand, by a package upgrade
        or at shutdown, the director keeps balancing for up to 3.5 s, until its VIPs
        have moved and handover to it has ended. One stop in twenty lost a request
        whose connection only that director knew.
      - real_server module - does not wait for active connections that have been idle
        for ``silence`` seconds (default ``drain_timeout``). After a VIP has moved,
        the new master has synchronised connections whose end it was never told of.
      - real_server module - waits for connections only on the director that holds
        the VIP. A former master keeps closed connections for minutes, so every drain
        after a switchover or failover ran into its time-out.
      - rolling_update - no longer waits for a former master that does not preempt
        to get its VIPs back. The wait ended in a failure.
      major_changes:
      - Playbook ``rolling_update.yml`` updates web servers in batches, and directors
        one by one, without a failed request.
      - Playbook ``switchover.yml`` moves the VIPs from one director to another, and
        back.
      - Playbooks ``drain.yml`` and ``restore.yml`` take web servers out of the pool
        and put them back. They use keepalived's track files, so a drain survives
        reloads, restarts and failovers.
      - audit playbook - compares the inventory, every node's files and its kernel,
        and changes nothing. It reports as a table and as JSON.
      - 'exporter role - metrics of every node on its management address, for the
        Graphic Monitor and Prometheus: host, nginx, Apache, opcode cache, keepalived''s
        states and the IPVS table.'
      - monitor role - the Graphic Monitor, a page over HTTPS that shows the whole
        cluster and manages it. The site playbook deploys it, unless ``ha_web_monitor``
        is false.
      minor_changes:
      - Debian 13 - nodes of Debian 12 and 13 side by side pass all scenarios.
      - Filter ``pool_changes`` - ``weighed`` names the servers that an operator has
        drained, which do not count as entering.
      - Module ``real_server`` drains a real server, restores it, or changes its weight
        while it serves.
      - 'Playbooks - gather only the facts that roles use: distribution, network and
        platform. If your templates need others, gather them in a play before ``lvs.ha_web.site``.'
      - Role keepalived - a track file for each real server and one for the director's
        standby.
      - The lab - prints a ``make again`` command for each failed test.
      - The lab - scenario ``upgrade``, a cluster of the previous release that is
        upgraded under load.
      - The lab - short tasks on nodes no longer start a controller process each,
        and waiting uses no CPU.
      - The lab - tests query nodes over a persistent connection instead of one ``docker
        exec`` each.
      - The lab - tests that measure no times run in a second engine in parallel,
        if the machine has the resources.
      - '``ha_web_lvs_timeouts`` - closed connections expire after 10 s instead of
        30 by default. When a VIP moves, a stale entry for a reused source port can
        cost a request.'
      - all roles - entry point ``uninstall``. A role records the node's state before
        its first change.
      - all roles except eaccelerator - entry point ``audit``, which returns the state
        that the role expects on a host.
      - audit playbook - publishes its report to the monitor, unless ``audit_publish``
        is false.
      - audit_findings, audit_questions and audit_report filters.
      - audit_info module - reads files, units, addresses, kernel parameters and the
        clock of a host in one call.
      - clock_offset module - measures the offset of a host's clock from the controller's.
      - cluster_groups filter - returns the groups for a play's hosts, and makes Ansible
        load the collection's filters once instead of for each task and host.
      - documentation - ``docs/failure-model.md`` has what was measured and what is
        not verified, ``docs/developing.md`` how to work with the lab; both were parts
        of the README.
      - documentation - ``make docs`` makes one site of all pages, roles, modules
        and filters, which needs no network.
      - eaccelerator role - ``ansible_local.ha_web_eaccelerator.admin_path``; ``peer.php``
        accepts a second secret.
      - ensure - runs one ``daemon-reload`` for all units of a task and enables them
        in one call, instead of reloading up to twice for each unit. This speeds up
        a first deployment.
      - ensure module - manages several files, directories and units in one task,
        queries the host once and changes only what differs. The roles use it.
      - execution-environment.yml - defines an image for ansible-builder. ``meta/execution-environment.yml``
        gives your own images the plugins' dependencies.
      - firewall role - opens the exporters' ports to the Graphic Monitor's hosts,
        and its page to everyone.
      - found module - records a node's state before a role changes it, and restores
        it.
      - http_probe module - sends HTTP requests at a steady rate, to measure every
        outage.
      - http_probe module, probe_reading filter, samples of a rehearsal - ``again``
        counts a connection's SYN retransmissions, and the requests that had any,
        to tell lost packets from slow answers.
      - inventory - ``ha_web_monitor``, ``ha_web_monitor_port`` and ``ha_web_management_address``.
        The Graphic Monitor runs on the group ``monitor``, or else on the directors.
      - keepalived role - FIFOs that notify the Graphic Monitor of changes, and a
        copy of the configuration without secrets.
      - keepalived role - listens for other VRRP routers only if a director does not
        use the VRID yet, so not in a run without changes.
      - keepalived role - members of the group ``ha-web-operators`` may write the
        track files that drain servers.
      - monitor_configuration, monitor_errors, monitor_peer_secret, monitor_urls and
        files_below filters.
      - nfs - the storage watcher starts one process a second instead of five, and
        masking the NFSv3 daemons takes one ``daemon-reload`` instead of four.
      - nfs role - web servers report the availability of shares through the node
        exporter.
      - packages, validate - Ansible no longer validates the arguments of these two
        roles again for every role that depends on them. The options of ``packages``
        belong to its entry point ``install``; variables and behaviour are unchanged.
      - probe_reading filter - computes outage, failures and latency from the probe's
        samples.
      - rehearse_failover playbook - fails the master (keepalived, its interface,
        or the whole host), measures the outage from outside, compares it with the
        bound, restores the director and writes a report.
      - roles exporter, monitor and packages - query a node once instead of two or
        three times.
      - site and uninstall playbooks - support hosts in the group ``monitor``.
      - topology filter - ``monitor``, and ``management_address`` of each node.
      - uninstall playbook - restores the cluster, or the nodes in ``--limit``, to
        the state before the roles ran; also available as ``--tags uninstall`` of
        the site playbook. It requires ``-e uninstall_confirm=true``.
      release_summary: 'Day-two operations: playbooks for audits, drains, rolling
        updates, switchovers and failover rehearsals, the Graphic Monitor in a browser,
        and ``uninstall``. Later releases can upgrade what this one has deployed.'
    fragments:
    - 0.3.0.yml
    - 7-audit.yml
    - 7-lanes.yml
    - 7-operating.yml
    - 7-rehearsal.yml
    - 7-uninstall.yml
    - 8-exporter.yml
    - 8-monitor.yml
    - 9-again.yml
    - 9-arguments.yml
    - 9-debian-13.yml
    - 9-docs.yml
    - 9-drain-after-move.yml
    - 9-execution-environment.yml
    - 9-facts.yml
    - 9-fewer-tasks.yml
    - 9-lines.yml
    - 9-probe-ports.yml
    - 9-probe.yml
    - 9-reloads.yml
    - 9-restart.yml
    - 9-security.yml
    - 9-short-tasks.yml
    - 9-speed.yml
    - 9-stop.yml
    - 9-tcpfin.yml
    - 9-warmup.yml
    modules:
    - description: Read files, units, addresses and kernel parameters of a host at
        once
      name: audit_info
      namespace: ''
    - description: Measure how far a host's clock is from the controller's
      name: clock_offset
      namespace: ''
    - description: Apply a list of files, packages, users and units in one task
      name: ensure
      namespace: ''
    - description: Record a node's state before a role changes it, and restore it
      name: found
      namespace: ''
    - description: Send HTTP requests at a steady rate, and record each result
      name: http_probe
      namespace: ''
    - description: Drain a real server, restore it, or change its weight while it
        serves
      name: real_server
      namespace: ''
    objects:
      role:
      - description: Export a node's metrics on its management address
        name: exporter
        namespace: null
      - description: The Graphic Monitor, a page that shows the whole cluster and
          manages it
        name: monitor
        namespace: null
    plugins:
      filter:
      - description: How a cluster differs from its declaration
        name: audit_findings
        namespace: null
      - description: The arguments of audit\_info for a host's roles
        name: audit_questions
        namespace: null
      - description: Format an audit as text
        name: audit_report
        namespace: null
      - description: The groups of a cluster that an inventory has
        name: cluster_groups
        namespace: null
      - description: Checksums of the files in a directory on the controller
        name: files_below
        namespace: null
      - description: The configuration of the Graphic Monitor on a node
        name: monitor_configuration
        namespace: null
      - description: Errors in the Graphic Monitor's users, names and certificate
        name: monitor_errors
        namespace: null
      - description: Derive the opcode caches' secret from the monitor's
        name: monitor_peer_secret
        namespace: null
      - description: The URLs of the Graphic Monitor
        name: monitor_urls
        namespace: null
      - description: Evaluate the samples of an HTTP probe
        name: probe_reading
        namespace: null
      - description: How a director differs from its state before a rehearsal
        name: rehearsal_difference
        namespace: null
      - description: Plan a failover rehearsal, or refuse it
        name: rehearsal_plan
        namespace: null
      - description: The report of a failover rehearsal
        name: rehearsal_report
        namespace: null
    release_date: '2026-12-18'
  0.4.0:
    changes:
      breaking_changes:
      - eaccelerator role - ``auto`` refuses PHP 5.4, where closures crash workers,
        and eAccelerator versions that are not known to work with the installed PHP.
        Set ``eaccelerator_provider`` to ``native`` to override this.
      - eaccelerator role - eAccelerator itself without ``check_mtime`` needs ``shm_only``
        or ``allowed_admin_path``. Old scripts were served from the disk even after
        a restart.
      - 'ha_web_virtual_services - port 443 is refused unless a site in ``nginx_sites``
        has ``tls`` or the service has a ``check``. Give a site ``tls``; set ``check:
        https`` if the sites are defined only at run time, or ``http: false`` for
        another daemon.'
      - 'php role - a size with an unknown unit is refused, as is an unknown level
        in ``error_reporting``. PHP read ``memory_limit: 128MB`` as 128 bytes; write
        ``128M``.'
      bugfixes:
      - A service by firewall mark is reached at ``ha_web_vip`` without a declared
        virtual router.
      - A virtual router may list its own interface in ``track_interfaces``.
      - Interfaces are found where an address has a label, such as ``eth0:0``.
      - Remedies for IPv6 services, ports of real servers and the monitor's port no
        longer lead to the opposite error.
      - The monitor no longer reports a successful switchover as failed.
      - '``site`` prepares every inventory host that a service names as a real server,
        not only those in ``web``. To exclude one, write ``{address: ...}`` instead
        of its name.'
      - all playbooks - an inventory without hosts is an error that names the source
        and its defect. Before, every play was skipped and the run succeeded. A ``--limit``
        that excludes all hosts of a playbook is an error too.
      - apache role - URLs with a component that begins with a dot, such as ``/wiki/.NET``,
        reach the application unless such a file exists.
      - apache role - a document root may be behind a symlink, such as ``current``
        of Capistrano and Deployer. It returned 403.
      - apache role - loads all modules that Debian enables by default, so ``Order``,
        ``Deny``, passwords and ``DEFLATE`` work in an ``.htaccess``; they caused
        error 500. ``Indexes`` lists directories, and a directory without an index
        returns 403, not 404.
      - apache role - recognises requests that came over TLS. ``%{HTTPS}`` in rewrite
        rules was always off, ``SERVER_PORT`` was 80, and directory redirects led
        to ``http``.
      - audit playbook - reports ``no answer`` instead of a stopped unit when systemd
        does not respond.
      - audit playbook - shows its findings before it publishes them to the monitor,
        which may fail.
      - drain and restore playbooks, and the monitor's page - work on a director with
        a full disk, and report a read-only file system. They ended in a traceback.
      - drain playbook - changes no director if one of them has a read-only file system.
      - drain, restore playbooks - work when a director is down, unless it may still
        send traffic to the server.
      - 'eaccelerator role - a pool may let its application call ``opcache_reset()``,
        also the one that serves the control page: ``php_admin_value: {opcache.restrict_api:
        ''''}``.'
      - eaccelerator role - adding or removing a web server no longer reloads PHP-FPM
        on all others.
      - eaccelerator role - builds with gcc 14, and with autoconf 2.69 (``eaccelerator_native.autoconf``).
        A failed ``configure`` ends the build.
      - eaccelerator role - each build has its own cache on disk, which the role creates.
        Changed ``flags`` crashed every request. The first run restarts PHP; ``/var/cache/ha-web-eaccelerator/scripts``
        can then be removed.
      - eaccelerator role - the metrics of an opcode cache that is being cleared no
        longer return 503 until its last request has ended.
      - eaccelerator role - with two PHP installations on a node, one no longer removes
        the other's module.
      - ensure module - ansible-core 2.22 no longer masks words such as ``file`` and
        ``root`` in all output after the module's first task.
      - exporter role - metrics keep updating when a director's disk is full.
      - firewall role - allows connection synchronisation when a director's first
        address is not the declared one, and tracks balanced traffic if ``ipvsadm_conntrack``
        is set.
      - 'ha_web_virtual_services - a port on which nginx serves TLS is checked over
        HTTPS, so ``ports: [80, 443]`` works without further settings. It was checked
        over HTTP, and no server ever passed.'
      - handover role - a backup director can be a client of the virtual services,
        for scheduled tasks and monitoring.
      - ipvs module - a NAT server is found by address and port alone, and a firewall
        mark's server with a port can be added again.
      - 'ipvs module - with ``state: present``, omitted settings of an existing service
        or destination are kept. They were reset to the defaults: adding a server
        reset the scheduler to ``wlc`` and turned persistence off.'
      - ipvs_info module and other readers of the IPVS table - read it until it is
        stable. While keepalived writes, the kernel can omit unchanged services.
      - ipvsadm role - a director without NAT no longer enables IP forwarding. Directors
        deployed earlier keep ``net.ipv4.ip_forward=1`` in ``/etc/sysctl.d/60-ha-web-ipvs.conf``;
        remove the line unless they serve as a gateway.
      - ipvsadm role - with ``ipvsadm_timeouts`` set, the entry point ``uninstall``
        restores the kernel's time-outs and no longer stops there.
      - 'keepalived role - ``retries: 0`` in a service''s check, an expression ``}``
        and ``initial`` above 254 no longer abort a run.'
      - 'keepalived role - a health check whose regular expression ends in a repetition,
        such as ``alive: \d+``, could not match at the end of the response. One that
        ends in ``$`` can never match, and is refused.'
      - keepalived role - a health check with several URLs requests each of them in
        every interval, instead of in turn, so a server with a wrong page is removed
        sooner. The role had set ``fast_recovery``, with which keepalived polled a
        failed server thousands of times a second after a reload, or when a different
        URL began to fail.
      - keepalived role - a server stays drained when it is renamed, and when a director
        is replaced or added.
      - keepalived role - a server that died while keepalived was crashed stayed in
        the table.
      - keepalived role - scripts that hang no longer pile up with keepalived 2.2.
      - keepalived role - when a service's endpoints or sorry server change, the VIPs
        are moved and keepalived is restarted. A reload left stale services, or ended
        the health checker.
      - monitor role - charts end at the present. They lagged by up to 42 minutes,
        and were empty on a new cluster.
      - monitor role - restarts its nginx front end after nginx was upgraded.
      - monitor role - the first user's password is shown with ansible-core 2.22 as
        well.
      - nfs - the watcher no longer detaches a share whose server takes a few seconds
        to restart.
      - nfs role - locks survive a restart of the NFS server. The storage host no
        longer grants delegations (``fs.leases-enable`` is 0).
      - nginx no longer listens on the ports of non-HTTP services, such as 25.
      - nginx role - URLs with a component that begins with a dot, such as ``/wiki/.NET``,
        reach the application unless they name a hidden file.
      - nginx role - a site with TLS alone, on 443, no longer opens port 80 as well.
      - nginx role - an application's download of more than a gigabyte is no longer
        cut off for a slow client. nginx buffers up to 16 GiB.
      - nginx role - applications may send 32 KiB of headers (more than 4 KiB gave
        502), and clients header lines of 16 KiB, such as cookies. Sizes in ``nginx_raw``
        or a site's ``raw`` are kept. Sizes in your own files in ``/etc/nginx/ha-web.d``,
        outside a ``server``, must move to ``nginx_raw``.
      - 'nginx role - files protected by an ``.htaccess`` or a virtual host''s ``access``
        are no longer exposed. nginx served existing files without asking Apache.
        ``nginx_apache_files: []`` restores that.'
      - php role - ``E_ALL & ~E_DEPRECATED``, ``none`` and the like also work in ``php_value``
        and ``php_admin_value``. PHP read them as strings and reported no errors at
        all. ``php_settings`` may contain ``=``, ``;`` and brackets without quotes.
        Unknown error levels and units, such as ``128MB``, are refused.
      - php role - a timer removes old sessions on shared storage. One request in
        a thousand did that, which took many seconds with thousands of sessions. ``lifetime``
        still applies; if you leave it at 1440, sessions are kept for a day after
        their last use.
      - php role - serves a new release within seconds after its symlink has changed.
        OPcache kept the old one until PHP-FPM was reloaded.
      - playbooks - summaries, reports and the monitor's first password are shown
        line by line under Ansible's default output format.
      - real_server module - refuses a drain that would take a service with a sorry
        server below its quorum, since keepalived would then remove all other servers
        too.
      - site - refuses a VRID that is in use before it changes anything. It used to
        change the web servers first.
      - site playbook - ``--tags validate`` contacts no host. It used to gather facts
        and look for the VIP holders.
      - site playbook - a machine that replaces a web server gets no requests before
        it is deployed.
      - site playbook - a new server must answer its sites' front page as the others
        do, or the run stops before the directors add it. Visitors got 403 from a
        server without the application.
      - site playbook - deploys all other nodes when one is unreachable, and lists
        those it skipped. Before, nothing was deployed.
      - site playbook - removed servers lose access to storage after they are drained,
        not before.
      - site playbook - reports when two people run it at the same time.
      - site playbook - resets any weight that was set by hand, not only 0.
      - site playbook - restores a web server that an interrupted update left out
        of the pool.
      - site playbook - skips a node whose disk is not writable, and reloads daemons
        after a clock was set back.
      - switchover playbook - works without the group ``outside``. It failed before
        anything was moved.
      - uninstall playbook - if it cannot continue, it starts the services again that
        it has stopped.
      - uninstall playbook - no longer fails on a file that a role lists twice, such
        as eAccelerator's ini file.
      - validate role - an inventory source that Ansible could not read is an error,
        even if other sources have hosts. Its servers were treated as removed.
      major_changes:
      - 'The unit ``ha-web-keep`` runs on directors, real servers and storage hosts.
        It restores what other programs remove: VIPs after an upgrade of ``systemd-networkd``,
        packet rules after a ``flush ruleset``, routes after a link went down, and
        kernel parameters that a hardened ``sysctl.d`` overrides. See ``docs/networks.md``.'
      - adopt playbook - turns the ``keepalived.conf`` or ``ldirectord.cf`` of a running
        pair into an inventory, see ``docs/migrating.md``.
      - 'nginx, apache and php roles - ``/health`` no longer goes through the application''s
        virtual host and pool. An ``.htaccess``, a missing document root, or a pool
        whose workers all wait for a database made all servers fail their checks at
        once. ``nginx_health_pool: apache`` restores the old behaviour.'
      - 'site playbook - VRRP settings that must match are applied on all directors
        in one step: a new VRID, mode, version, interval, password, first address
        or director. Applying them in turn left two masters meanwhile. A run is refused
        if it leaves out a director that would no longer receive the others'' adverts.'
      - site playbook - fails if a virtual service has no server, and shows what the
        servers answered.
      - 'site playbook - web servers are drained, reloaded and restored one at a time.
        Before, PHP-FPM was reloaded on all at once, which emptied all caches together.
        ``-e batch=3`` reloads three at a time, ``ha_web_reload_in_turn: false`` all
        at once, as before.'
      minor_changes:
      - A topology whose services name all their real servers by address needs no
        group ``web``.
      - An inventory may hold several clusters. Hosts with the same ``ha_web_vip``,
        or ``ha_web_cluster``, form one.
      - Inventories - a variable may refer to other hosts through ``hostvars``.
      - 'Inventories - the controller resolves hosts that have a name but no address.
        ``real_servers`` and ``clients`` accept groups and comma-separated hosts.
        A real server may be an address, or have a port: ``web1:8080``. Keywords may
        be in upper case, forwarding may be ``masquerade`` or ``gatewaying``, an address
        may have a prefix length, and ``ports`` may be a single port.'
      - Mail, DNS, FTP and other servers need no group ``web``. Services have the
        new keys ``http`` and ``passive_ports``, and FTP is persistent by default.
      - The collection needs ``ansible-core`` alone, so it installs without Galaxy.
        If your own playbooks use ``ansible.posix``, install it yourself.
      - The inventory takes names and ranges of ports, ``address:port``, ``ansible_ssh_host``,
        a group with a port or weight, and a check in one word.
      - The variables of all roles are checked before any host is contacted, together
        with the topology.
      - Validation warns of direct routing across networks, checks that a port cannot
        answer, unused variables, and clusters that were merged or share a VRID. The
        summary ends with notes, such as on PHP sessions.
      - '``ha_web_failover_mail`` - the recipients of a mail when VIPs move.'
      - '``ha_web_keepalived_blocks`` - whole blocks for ``keepalived.conf``.'
      - '``ha_web_virtual_routers`` - ``peers`` that are not in the inventory, ``src``
        and ``metric`` of routes.'
      - '``site`` and ``validate`` check ``php_pools``, ``php_sessions``, ``apache_virtual_hosts``
        and ``nginx_sites`` before any host is contacted, and warn of misspelt variables
        of the collection.'
      - all roles - a reload that an interrupted run has missed happens in the next
        run.
      - all_hosts filter - returns the pattern ``all``, and fails if the inventory
        has no host.
      - application - ``ha_web_applications`` declares what the web servers run. Sites,
        virtual hosts, shares and sessions follow from it, and ``site`` gives a new
        server the release that the others have.
      - 'audit playbook - compares all that the roles put on a node, with owner, group
        and mode: also packages, users, directories, programs, and the monitor''s
        users and secret. Run ``site`` once after the upgrade, then the audit.'
      - audit playbook, monitor role - report a full or read-only disk, including
        a separate one for ``/var/log``.
      - deploy - the new playbook switches all web servers to a new release at one
        moment, or back. The monitor shows each server's release, and the audit finds
        one that differs.
      - documentation - the README is a quick start. ``docs/inventory.md`` is the
        manual of the inventory, with all keys; ``docs/limits.md`` says what is missing
        or not tested, ``docs/developing.md`` how to test and release.
      - eaccelerator role - ``debug`` of eAccelerator itself is 0 unless it is set.
      - eaccelerator role - the audit compares its files and PHP's effective settings.
      - eaccelerator role - warns of directives and flags that the version of eAccelerator
        lacks.
      - ensure module - has steps for packages, users, groups and kernel parameters,
        reloads the units that read a file, and can report differences instead of
        fixing them.
      - exporter role - the collector ``filesystem`` is always on.
      - exporter role - the new unit ``ha-web-disks`` reports file systems that have
        become read-only.
      - ha_web_virtual_services - a service on port 443 without a check is refused
        if ``nginx_sites`` has no TLS there, since browsers would get plain HTTP.
      - 'ipvs module - ``state: removed`` removes services as ``ipvs_info`` returns
        them.'
      - ipvs module - accepts ``tcpfin``, the spelling of ``ipvsadm`` and keepalived,
        for ``tcp_fin`` in ``timeouts``.
      - ipvs module - accepts the keywords of ``ipvsadm``, keepalived and ldirectord,
        such as ``masq`` and ``gate``, upper case, and IPv6 addresses in brackets.
      - ipvs module - reports all non-numeric values of numeric arguments together.
      - keepalived role - ``ha-web-reset.service`` resets connections to a dead server,
        so that clients retry. They waited for their own time-out.
      - keepalived role - stops if a firewall blocks the other directors' adverts,
        before the director becomes a second master.
      - monitor role - alerts come from the monitor's findings, with the same text
        as on its page. They keep their names, severities and labels, gain the label
        ``code``, and may fire a few seconds later. The recorded series ``ha_web:*``
        are gone.
      - monitor role - new alerts for a full disk, a read-only file system, a wrong
        clock, an expired certificate, a service below its quorum, and a monitor that
        does not respond.
      - nfs - a share may be on a filer, on GlusterFS or on CephFS (untested). It
        is test-mounted before it is deployed.
      - nfs - when a share moves to another server, its files are copied. With ``nfs_copy=false``
        it is mounted as it is.
      - nfs role - leaves rpcbind and statd alone on a host with its own NFSv3 mounts.
        Web servers with the same host name, and lease times that the kernel rejects,
        are refused.
      - 'nginx role - Apache serves the files on shared storage, so that nginx does
        not block when storage hangs. Concurrent requests to Apache are limited to
        90% of its workers, to keep some free for health checks; further ones get
        502. ``nginx_shares: []`` and ``nginx_apache_connections: 0`` restore the
        old behaviour.'
      - nginx role - the access log is buffered. A line appears up to a second after
        its request.
      - validate playbook - checks the inventory and shows its services, without contacting
        any host.
      - validate, handover, keepalived roles - a host may be in both ``directors``
        and ``web``. The smallest cluster has two hosts, each of which serves alone
        if the other fails.
      release_summary: Applications with releases and rollbacks, shares on filers
        and GlusterFS that move with their files, several clusters in one inventory,
        and web servers that reload one at a time. Read the porting guide before you
        upgrade.
      security_fixes:
      - 'apache role - PHP is disabled in upload folders: ``/wp-content/uploads``,
        ``/sites/default/files`` and shared storage. A virtual host''s ``no_php``
        sets other folders; ``[]`` lets scripts run everywhere, as before.'
    fragments:
    - 0.4.0.yml
    - alerts.yml
    - applications.yml
    - caches-and-sessions.yml
    - clusters.yml
    - documentation.yml
    - eaccelerator.yml
    - health.yml
    - in-turn.yml
    - installing.yml
    - inventories.yml
    - inventory-without-hosts.yml
    - ipvs.yml
    - keepalived.yml
    - networks.yml
    - nfs-locks.yml
    - nginx_applications.yml
    - on-call.yml
    - releases.yml
    - several-urls.yml
    - shown-words.yml
    - steps.yml
    - storage.yml
    - two-hosts.yml
    - uninstall.yml
    - validate.yml
    - words.yml
    modules:
    - description: Validate the role variables of all hosts
      name: declared
      namespace: ''
    - description: Build eAccelerator for a PHP 5 on the host
      name: eaccelerator_build
      namespace: ''
    - description: Read a host's NFS exports, mounts and kernel support
      name: nfs_info
      namespace: ''
    - description: Fail if a virtual service has no server, or does not answer
      name: serving
      namespace: ''
    - description: Create the files that hold drains, live weights and the standby
        of a director
      name: track_files
      namespace: ''
    objects:
      role:
      - description: Give all web servers the same release of each application
        name: application
        namespace: null
    plugins:
      filter:
      - description: An inventory from keepalived.conf or ldirectord.cf
        name: adopted
        namespace: null
      - description: The host pattern all, or an error if the inventory is empty
        name: all_hosts
        namespace: null
      - description: Applications with their defaults, users and shares
        name: applications
        namespace: null
      - description: A director's state as the other directors need it
        name: director
        namespace: null
      - description: The hosts that may scrape a node's metrics
        name: exporter_askers
        namespace: null
      - description: The exporters of a node
        name: exporter_daemons
        namespace: null
      - description: Everything that a role's steps may change
        name: footprint
        namespace: null
      - description: The web servers behind destinations of an IPVS table
        name: hosts_of
        namespace: null
      - description: The kernel parameters that NAT needs on a director
        name: ipvs_forwarding
        namespace: null
      - description: The kernel modules that virtual services need
        name: ipvs_modules
        namespace: null
      - description: The monitor's user accounts
        name: monitor_accounts
        namespace: null
      - description: The monitor's secret and first user, as kept or new
        name: monitor_credentials
        namespace: null
      - description: The files of a certificate supplied for the monitor
        name: monitor_given
        namespace: null
      - description: The certificates of the monitor's peers
        name: monitor_trusted
        namespace: null
      - description: Other hosts with the same host name
        name: namesakes
        namespace: null
      - description: What a host needs to mount its shares
        name: nfs_client
        namespace: null
      - description: Exports that are no longer declared, but are kept for now
        name: nfs_former
        namespace: null
      - description: A host's part in the move of shares
        name: nfs_moves
        namespace: null
      - description: The kernel parameters for binding to non\-local addresses
        name: nonlocal_bind
        namespace: null
      - description: Cluster variables as PHP settings
        name: php_cluster_settings
        namespace: null
      - description: The users of the pools, without directives that may contain secrets
        name: php_identities
        namespace: null
      - description: The packages of PHP
        name: php_packages
        namespace: null
      - description: Settings of PHP as php.ini has them
        name: php_settings
        namespace: null
      - description: Format text so that Ansible shows it line by line
        name: readable
        namespace: null
      - description: Which directors could take the VIPs of one
        name: readiness
        namespace: null
      - description: The kernel parameters that keep VIPs out of ARP
        name: realserver_arp
        namespace: null
      - description: What a real server needs for VIPs, NAT and tunnels
        name: realserver_needs
        namespace: null
      - description: When all web servers switch to a release
        name: release_moment
        namespace: null
      - description: The errors of a release, by web server
        name: release_problems
        namespace: null
      - description: The directors that take over the VIPs of one that leaves
        name: successors
        namespace: null
      - description: The normalised topologies of all clusters of an inventory
        name: topologies
        namespace: null
      - description: The VIPs that a director holds
        name: vips_held
        namespace: null
      - description: VRIDs that other routers already use
        name: vrid_errors
        namespace: null
      - description: A director's VRRP interfaces and addresses
        name: vrrp_places
        namespace: null
      - description: A variable of another role, with what applications add to it
        name: with_applications
        namespace: null
    release_date: '2026-12-25'
  0.5.0:
    changes:
      breaking_changes:
      - 'A director that is also a real server drains itself when it shuts down. It
        tells the other directors at TCP port 8849: allow that in a firewall of your
        own.'
      - A group ``database`` without ``ha_web_database_vip`` is left alone, with a
        warning. Set that variable to ``false`` to end the warning.
      - Hosts outside the Debian family are refused before anything is changed. Ubuntu
        and other derivatives get a warning.
      - In the short form, a site with ``tls`` adds its port to the virtual service.
      - Tasks and plays have new names, and many messages are reworded. Adjust ``--start-at-task``
        and scripts that match the output. When a role refuses its input, a ``rescue``
        finds the text in ``ansible_failed_result.invocation.reason``, no longer in
        ``msg``.
      - '``scheduler_flags`` and the ``role`` of a monitor''s user count in any case.
        ``SH-PORT`` and ``Operator`` were accepted and ignored; they take effect with
        the next run.'
      - 'apache role - in an application''s ``shared``, ``local`` and ``no_php`` folders,
        the access directives of an ``.htaccess`` apply even with ``allow_override:
        None``, and its other directives are ignored even with ``All``. If rewrite
        rules there may protect files, the run warns. ``no_php: []`` applies them
        again. Such a file can override a ``<Directory>`` in ``raw``, so protect a
        site with ``access`` or ``<Location>``.'
      - 'apache role - in an application''s virtual host, scripts that root does not
        own get 403, also below ``aliases``. Give them to root, or set ``no_php: []``.'
      - application role - ``site`` and ``deploy`` request each application at the
        VIP, and fail if it answers with a server error.
      - 'application role - a change that would leave a folder''s files behind is
        refused: from ``local`` to ``shared`` or back, another path, another ``name``
        or ``public``. Add ``-e application_copy=true`` to copy them, or ``false``
        to use the new folder as it is. ``deploy`` refuses such a change, and one
        of ``public``, until ``site`` has run.'
      - application role - a new path in ``files``, ``shared`` or ``local`` is refused
        where it would replace files that were added to the release or edited by hand.
        So is a folder in ``/srv/applications`` that another tool has made.
      - application role - a source is refused if it holds more than 4 GiB, more than
        250,000 files and folders, or a pointer of Git LFS in the place of a file.
      - application role - if you have a cache such as ``var/cache`` in ``local``,
        move it to ``writable``.
      - application role - in a git URL with a password or a port, write an ``@``
        in the path as ``%40``. A URL with credentials needs git 2.31 on the controller.
      - application role - paths with ``export-ignore`` are left out of a git source.
        Remove the attribute from what the site needs.
      - application role - the kind ``wordpress`` installs the PHP extensions that
        WordPress recommends, and takes uploads of 64 MiB unless ``ha_web_upload_size``
        is set. PHP's limit rises for all sites, nginx's only for that one. A script
        that you edit by hand takes up to two seconds to show (``revalidate``).
      - 'application role - the kind ``wordpress`` runs ``wp-cron.php`` each minute.
        If you have a cron job for that, remove it, or write ``tasks: [{name: cron,
        enabled: false}]``.'
      - 'ensure module - with ``each``, only ``{item}`` and ``{item[key]}`` are replaced,
        now also in lists and mappings. Doubled braces are no longer halved: if you
        doubled them, undo that.'
      - nfs role - a move of a share that 0.4.0 has left unfinished is not resumed.
        Empty the new share first.
      - nfs role - another ``path`` or ``ha_web_storage_root`` for a share that has
        files is refused while the new folder is empty. Copy the files, or add ``-e
        nfs_copy=false``.
      - nfs role - on GlusterFS, what was written under a lock could be lost, and
        a mount could hang. Such shares are now mounted with ``direct-io-mode=enable``.
        On your volumes, set the options that ``site`` warns of, and ``client.event-threads``
        to 32.
      - nginx role - ``/health`` is public even where ``raw`` protects the site, and
        its pool no longer gets the request's method, arguments, headers or body.
        ``ssl_verify_client on`` and ``ssl_reject_handshake on`` are refused for a
        site that the directors check over TLS, where every check failed.
      - nginx role - ``nginx_apache_files`` is undefined unless you set it. Without
        it nginx is configured as before.
      - nginx role - at the ports that redirect to HTTPS, a route for ``/.well-known/acme-challenge``
        now holds; a file in the site's root still comes first. Passwords and ``deny``
        in ``nginx_raw`` no longer apply to challenges there, and folders below that
        path are no longer served.
      - php role - a ``path`` of local sessions is refused if a pool can write to
        a folder above it.
      - php role - changing the user of a pool with sessions on a disk or share is
        refused; rename the pool too.
      - php role - web servers with a share on GlusterFS have no slow log, unless
        a pool sets ``slow_log_timeout``. On Debian 12 that log deadlocked requests
        that waited for a session.
      - php role - where pools have different users, the share of the applications'
        sessions gets mode 0751. If you declare that share yourself, give it this
        mode, or it is refused.
      - php role - without ``php_version`` it keeps the version that is installed,
        if there is only one. After an upgrade of Debian, remove the old PHP-FPM or
        set ``php_version``.
      - php, apache and nginx roles - in a playbook of your own, each role reloads
        its daemon when it ends, not at the end of the play. ``site`` still reloads
        them together.
      bugfixes:
      - A power loss during or just after a run no longer leaves configuration files
        empty.
      - A relative ``write_to`` of ``adopt`` or ``audit_json`` of ``audit`` starts
        where you run Ansible. It started inside the collection, and could replace
        one of its playbooks. ``rehearse_power_off`` and ``rehearse_power_on`` run
        there too.
      - Drains, the removal of a VIP, the storage watcher and ``ha-web-notify`` no
        longer fail now and then on a slow or busy host.
      - Under a umask of 077 on a node, ``/etc/ansible`` and ``/var/lib/ha-web`` were
        made with mode 0700. New folders get 0755. Those that exist are left as they
        are; ``chmod 755`` them.
      - adopt playbook - an adopted director and its hand-made peer were both master
        if the router had several VIPs, or a password in strict mode. A script keeps
        its user, the key of ``auth_type AH`` is no longer sent as a password, and
        keywords that keepalived 2 does not know are left out.
      - apache_configuration filter - returns ``virtual_hosts[].endpoint`` again,
        as in 0.3.0.
      - application role - deletes only its own releases, and overwrites no file in
        a shared folder. ``once`` does not run without its shares, and keeps other
        runs out until it ends.
      - application role - paths with ``%2F`` reach the application, OPcache caches
        files whose time was in the future, and large sources need little memory.
        A new PHP user no longer locks the old one out on all servers at once.
      - audit playbook - a router that tracks something with a positive weight is
        no finding while all is well. A check's ``regex`` with quotes or backslashes
        is read correctly, also by ``adopt``.
      - drain, rolling_update - with DR or TUN, a connection that the server had closed
        could end a drain with ``NOT drained``. Connections that were silent for half
        of ``drain_timeout`` are now reported as idle.
      - handover role - a director that is also a real server answers its own requests
        to the VIP. They timed out whenever IPVS chose another server.
      - http_probe module - with a timeout of a second or more, a standstill of the
        probe between connection and request no longer counts as a failed request.
      - ipvsadm role - no longer fails beside a service with a firewall mark, or without
        ``/etc/modules-load.d``.
      - keepalived role - a drained server stays out of a service that is added or
        renamed. Turning ``ha_web_sync_daemon`` off stops the daemon, by a restart
        of one director at a time. keepalived 2.3 accepts commands in ``/bin`` and
        ``/sbin`` that run as root.
      - keepalived role - a slow or interrupted change of VRRP settings, or a backup
        that does not receive the new adverts, no longer leaves two masters.
      - monitor role - a range of addresses among a service's ``endpoints`` no longer
        ends the run.
      - nfs role - a move no longer skips subfolders called ``lost+found``, ``.snap``,
        ``#recycle`` and the like, or those with a file ``.ha-web-move``. On the new
        share it deletes and overwrites only what it has copied itself; after an abandoned
        move it could lose uploads.
      - nfs role - shares mount from nfs-utils 3.1, and from a GlusterFS whose first
        server is silent. All shares of a lost server are unmounted together, and
        their files get 503, not 404. A request that has a file open then fails too.
      - nginx and apache roles - passwords, access rules, limits, redirects, rewrite
        rules and error pages of a site no longer apply to ``/health``. They took
        every server out of the pool, or kept a broken one in.
      - 'nginx role - a request from one of ``nginx_trusted_proxies`` with ``X-Forwarded-Proto:
        https`` is no longer redirected without end, and ``cache`` keeps that proxy''s
        HTTP and HTTPS visitors apart.'
      - rehearse_failover playbook - no longer refuses directors that are also real
        servers, or that have different locales.
      - site playbook - adding a port or HTTPS no longer leaves a server out of the
        pool, and a new port of all servers no longer takes a service down until the
        first check. Ports and shares stay until nothing uses them. A director that
        is also a real server no longer resets connections before its nginx listens.
      - uninstall playbook - no longer purges packages that a host had before by a
        recommendation, such as ``psmisc`` and ``systemd-cryptsetup``. On hosts that
        0.4.0 or earlier has deployed it still can, so read ``--check`` first.
      deprecated_features:
      - The filters ``apache_configuration``, ``apache_errors``, ``eaccelerator_configuration``,
        ``eaccelerator_errors``, ``files_below``, ``firewall_errors``, ``firewall_ruleset``,
        ``ipvsadm_errors``, ``monitor_configuration``, ``monitor_errors``, ``nginx_certificates``,
        ``nginx_configuration``, ``nginx_errors``, ``php_errors`` and ``php_pools``
        are no longer used by the roles. They keep working, but get no new options.
        Use the playbook ``validate`` to check variables.
      major_changes:
      - Backups - with ``ha_web_backup``, restic backs up databases, shares and live
        releases each night, and a restore is proved each week. The playbook ``backups``
        restores a database, a folder, or the whole site onto bare hosts. See ``docs/backups.md``.
      - 'Certificates - with ``tls: acme`` and ``acme_agree_terms: true``, the web
        servers order certificates from Let''s Encrypt or another CA, and renew them
        without the controller. See ``docs/certificates.md``.'
      - 'Database - with ``ha_web_database_vip``, the hosts of the group ``database``
        run MariaDB with Galera, one writer at a time. An application gets a database
        with ``database: true``. See ``docs/database.md``.'
      - Kinds - beside ``wordpress`` there are ``laravel``, ``symfony``, ``mediawiki``
        and ``dokuwiki``, and you can write your own. With ``administrator``, WordPress
        gets its database, ``wp-config.php``, salts and installation. See ``docs/kinds.md``.
      - 'Page cache - ``cache: true`` caches an application''s pages for visitors
        who are not logged in. See ``docs/page-cache.md``.'
      - Replicated storage - three hosts in the group ``replicated_storage`` keep
        three copies of all shares, by GlusterFS. They may be the web servers. See
        ``docs/storage.md``.
      - Scheduled tasks - ``tasks`` of an application and ``ha_web_tasks`` start at
        most once in the cluster, and with its database also while a web server is
        away. ``workers`` run on all web servers. See ``docs/tasks.md``.
      minor_changes:
      - Applications have the new keys ``writable``, ``shared_files``, ``links``,
        ``each``, ``install``, ``settings``, ``secrets``, ``private``, ``access``,
        ``htaccess``, ``extensions``, ``upload_size``, ``revalidate``, ``title`` and
        ``url``, and the new playbooks ``maintenance``, ``run`` and ``clear_cache``.
      - Directors can hold a VIP alone, without services or web servers. A virtual
        router can have ``hosts`` of its own, and its VIPs take ``advertised``. A
        VRRP password, and a command's arguments in single quotes, may hold characters
        such as ``$`` and ``#``.
      - The manual's contents are in ``docs/README.md``. It has a tutorial, and one
        for moving a WordPress. Layouts, services, health checks and virtual routers
        have moved from ``docs/inventory.md`` to pages of their own.
      - With several directors and direct routing or tunnels, a service without a
        server lets its first TCP clients wait for 5 s before it refuses them.
      - '``make wordpress`` runs WordPress on three hosts on your own machine, and
        cuts the power of one.'
      - adopt playbook - each line of each director's file is carried over, has no
        effect, or is named with its file and line. Includes, parameters and conditions
        are read. Where keepalived or ldirectord have other defaults than the collection,
        the inventory writes theirs out.
      - apache role - a rule of ``access`` takes ``users`` with passwords. The entry
        point ``htaccess`` warns of ``.htaccess`` files that deny access and have
        no effect.
      - ensure module - ``changes`` lists the changed steps in words, and an error
        names its step.
      - monitor role - shows each site's requests, errors, response times and release,
        from the new log ``/var/log/nginx/ha-web-requests.log``; also the hosts of
        every tier, stopped units, and all new parts of the cluster. Consequences
        stand below their cause. ``monitor_mail`` gets one mail for each cause. ``docs/monitor.md``
        lists the new alerts; the old ones keep their names and labels.
      - nginx role - with ``nginx_trusted_proxies``, nginx's own redirects to a path
        are relative, and HSTS goes by the proxy's ``X-Forwarded-Proto``.
      - php role - ``opcache.revalidate_path`` is off for applications, unless ``php_settings``
        has it.
      - rehearse_failover playbook - ``rehearse_node`` breaks any host that has a
        stand-in.
      - rolling_update playbook - ``tier`` also takes ``servers``, ``routers``, ``storage``,
        ``replicated_storage`` and ``database``.
      - site playbook - needs far fewer calls of SSH, and tries a host that does not
        answer only once.
      - site, deploy, rolling_update, rehearse_failover and uninstall playbooks -
        a second concurrent run stops before it changes anything.
      - validate role - names each single point of failure, as ``site`` and the monitor
        do. It warns of sites that are valid and would not work, of directors that
        seem to be in different networks, and of variables that are meant for another
        project's role. If such a role reads one on the same hosts, set it in that
        role's play.
      release_summary: A PHP site with its database, files, certificates and backups
        now runs on three hosts, any of which may die. To upgrade, run ``site --check
        --diff``, and then ``site``. Before that, do what applies to you. If directors
        also serve and you have a firewall of your own, open TCP port 8849 between
        them. If you have a cron job for WordPress, remove it. If you have shares
        on GlusterFS, set the options that ``site`` warns of. If scripts match the
        names of tasks or their messages, adjust them. The porting guide has the rarer
        cases.
      security_fixes:
      - 'Secrets no longer appear in messages: credentials in a git URL, which were
        on a command line too, ldirectord''s ``passwd`` and ``secret`` in the report
        of ``adopt``, and values or arguments in errors of the inventory.'
      - apache and nginx roles - an ``.htaccess`` that denies access applies in an
        application's ``shared`` and ``local`` folders. DokuWiki's pages and MediaWiki's
        deleted files were public.
      - apache role - in an application's virtual host only scripts that root owns
        run. An uploaded script ran if a link in the release led to it, such as Laravel's
        ``public/storage``.
      - apache role - in an application's virtual host, a rule of ``access`` for ``/admin``
        also holds for ``/index.php/admin``.
      - application role - a file removed from ``files``, or a folder removed from
        ``local`` or ``shared``, is removed from all releases. Files that you removed
        before this version stay in the live release until the next ``deploy``.
      - application role - root follows no symlink in a ``local`` folder. Through
        one, PHP could gain ownership of any folder on the server if ``local`` later
        named a folder inside an earlier one.
      - monitor role - its nginx runs as ``ha-web-monitor-front``. PHP on the same
        host could read the hashes of its passwords, and act as an operator without
        a login. If you have given ``www-data`` rights for ``monitor_pam_service``,
        give them to the new user.
      - nginx role - ``cache`` no longer stores what Apache's ``access`` allows only
        some addresses to see.
      - php role - ``/run/php`` belongs to root. ``www-data`` could replace the pid
        file and the sockets that root creates there.
    fragments:
    - 0.5.0.yml
    objects:
      role:
      - description: Certificates for nginx that the web servers order and renew by
          themselves
        name: acme
        namespace: null
      - description: Backups of a cluster's databases, shares and applications, by
          restic
        name: backup
        namespace: null
      - description: The arbitrator of a database with two or four members
        name: garbd
        namespace: null
      - description: Replicated storage by GlusterFS
        name: glusterfs
        namespace: null
      - description: MariaDB with Galera
        name: mariadb
        namespace: null
      - description: Run scheduled tasks and workers on the web servers
        name: scheduler
        namespace: null
    release_date: '2027-01-01'
  0.6.0:
    changes:
      breaking_changes:
      - A backup needs room for its largest dump in ``/var/lib/ha-web-backup``. A
        restore or an import needs room for the new tables beside the present ones
        on all members.
      - A playbook stops at an extra variable that it would ignore and that suggests
        another target or direction. ``uninstall -e node=web2`` addressed all hosts,
        and ``deploy -e rollback=true`` deployed forwards. If a variable of your own
        is refused, list its name in ``ha_web_own_variables``.
      - An import is refused if MariaDB would cut, change or leave out a value of
        the dump.
      - An import refuses ``CALL``, ``EXECUTE`` and ``LOAD DATA``, and a dump that
        alters a table of more than 8 MiB after its rows, other than by adding keys.
      - Hosts answer each other's ``ha-web status`` at TCP port 8850. Allow that in
        a firewall of your own, or set ``ha_web_status_port`` to 0.
      - If a site behind a CDN reads headers such as ``CF-Connecting-IP`` or ``CF-Visitor``,
        list the CDN in ``nginx_trusted_proxies``.
      - The nodes' programs have moved to ``/usr/lib/ha-web``. Units, commands and
        metrics keep their names. The first run of ``site`` restarts the database's
        members in turn.
      - To go on serving a dump, or HTML from a folder of uploads, list its path in
        ``published`` of the application or the virtual host.
      - '``ha_web_mail_relay: NAME:587`` and ``NAME:465`` now use TLS, and install
        Postfix. For a relay that has no TLS at that port, write its address in place
        of its name.'
      - glusterfs - ``site`` refuses to create an empty volume for a share that seems
        to have had files, as when all hosts of replicated storage were installed
        anew. A first deployment needs an answer from every host for that. To begin
        empty, add ``-e glusterfs_new_shares=true``.
      - nfs - A share that moves to replicated storage while its old server is gone
        needs ``-e nfs_copy=false``.
      bugfixes:
      - A cut link between two members gave the database two writers, and a member
        that returned over it could stop the others.
      - A first release whose ``.user.ini`` loads a script of another host is refused.
        It went live with status 500.
      - A host that was restored from a snapshot served old files, and brought deleted
        ones back. It now stays out until ``site`` has refilled it. Snapshots from
        before this release are not recognised.
      - A name that has no certificate and keeps failing is ordered once a day, so
        Let's Encrypt does not pause it.
      - A new connection to the database no longer fails with ``No route to host``
        while the writer stops, on hosts that forward packets.
      - A path in ``hold`` also holds the pages that a front controller answers.
      - A restore or an import loads its dump into a staging database, and replaces
        nothing unless all of it loads. Before, a row of 9 MB or a wide table passed
        verification, and the restore left no table. That now uses the same loader,
        Galera and the members' settings.
      - A slow repository no longer stops the cluster's writes when a table is altered
        during a backup.
      - A view that calls a function, or whose table is gone, no longer stops a backup.
        Broken views and tables that are not InnoDB are findings of the monitor and
        the audit, and the alert ``HaWebBackupIncomplete``.
      - After the monitor or another role had been removed, a web server that lost
        its storage could stay in the pool.
      - All hosts get ``logrotate``, whose timer no longer waits for a reboot. Logs
        grew without end on minimal installations.
      - All servers requested the pages of ``warm`` at once, so a plugin could migrate
        the database several times. One server now goes first, and a refused release
        says that the database may have changed.
      - An import loads in small transactions, adds keys before the rows, and leaves
        out settings that would get a member voted out.
      - An import no longer damages characters. It repairs what PowerShell has garbled,
        keeps emoji under ``SET NAMES utf8``, and refuses a dump that an editor has
        saved as ANSI.
      - An import refuses dumps of UpdraftPlus, WP Migrate, Adminer, Duplicator, Navicat
        and mysqlpump that lack their ending.
      - Audit and backups no longer complain of ``MEMORY`` tables, such as that of
        Wordfence.
      - Cron and the upgrade of the database reach all sites of a WordPress network,
        not only the first.
      - Downloads from PHP keep their ``Content-Length``, so that clients notice one
        that is cut short.
      - From its next restart, Apache no longer logs each ignored directive of an
        ``.htaccess`` for each request.
      - Health checks get the processor before pages, so that overload does not eject
        servers. nginx runs with the nice value -5; PHP's pools, tasks and workers
        with 5.
      - Large uploads of WordPress to replicated storage could time out, because PHP
        wrote them 8 KiB at a time.
      - MySQL 8's collations become MariaDB's ``uca1400_nopad`` ones, so values that
        differ in a blank at the end stay different.
      - On a busy host PHP-FPM killed and replaced idle workers without end. ``max_spare_servers``
        of a pool now defaults to its ``max_children``, so workers that a peak has
        started keep their memory.
      - Orders succeed at a CA that also offers ``dns-persist-01``, or that needs
        up to five minutes.
      - PHP greets the relay with a full name, gives it the address of ``From`` as
        the envelope's sender, and waits for it for at most 15 s.
      - Removing a web server no longer breaks the views and triggers that were created
        from it. Its account is locked instead of dropped.
      - Requests for which Apache has no worker wait in a queue. They got 502, as
        did parts of a large gallery.
      - Restores keep the definers of views, triggers and routines, views that select
        from other databases, and the history of system-versioned tables. After an
        import the application can alter its views.
      - Schedules in systemd's form that never come, such as ``*-02-30``, or that
        systemd does not take, such as ``Sun..Thu``, are refused before anything changes.
        Remove or correct such a task.
      - Server-sent events from PHP arrive while the script runs.
      - Simultaneous first uploads of a month succeed in WordPress, which gets the
        must-use plugin "Shared uploads". On replicated storage they could leave the
        month's folder in split brain.
      - Tasks and workers lost their mail despite ``ha_web_mail_relay``.
      - The last lines of a worker that is stopped reach the journal.
      - The summary promises no failover time for a lone host, or for hosts that seem
        to be in different networks.
      - WordPress showed empty pages after a release, if its theme was in a second
        folder of themes. Options that have the path of a release are now read with
        that of the running one.
      - backup - A backup that a reboot or its time-out stops unlocks the repository,
        if that answers within 5 s. The next one waited for 30 minutes.
      - backup - After damaged data had been found, the next backups succeeded and
        were unreadable too. They now fail until the repository is repaired.
      - backup - Snapshots of failed attempts are removed, so they are not restic's
        ``latest``.
      - backup - With restic 0.18 an S3 bucket that does not exist is created, as
        with 0.14.
      - glusterfs role - After a brick was added, a host's self-heal daemon could
        drop a volume unnoticed. It is now restarted.
      - mariadb - With ``mariadb.socket`` enabled, members waited for each other after
        all had been off. ``site`` now masks it and ``mariadb-extra.socket``, without
        a restart.
      - monitor role - a host renews its self-signed certificate without a run of
        ``site``. The hosts now know each other by their public keys.
      - monitor role - mail greets its relay with a full name, also on a host that
        has none.
      major_changes:
      - A web server that has missed a release or a switch of maintenance fetches
        it from another, and returns to the pool by itself. If you have a firewall
        of your own, let TCP and UDP port 337 pass between the web servers.
      - Every host has the command ``ha-web``. ``ha-web status`` shows the cluster
        and its faults, and ``ha-web logs`` the logs of an application or a tier.
        The playbooks ``status`` and ``logs`` do that from the controller.
      - The cluster runs on rented hosts. ``ha_web_overlay`` connects them by WireGuard
        and makes each director an entrance, and ``ha_web_floating_address`` moves
        an address at Hetzner Cloud, DigitalOcean, AWS, or by hooks. No real provider
        has been tried. See ``docs/rented-hosts.md``.
      - Where the database or storage is replicated, a host with a failing disk, a
        bad link, no memory, or a mount or PHP pool that hangs is put into quarantine,
        and returns by itself. If you have a firewall of your own, let pings and UDP
        port 336 pass between the hosts. ``ha_web_quarantine`` turns it off. See ``docs/sick-hosts.md``.
      - With ``dashboard_installs``, WordPress installs and updates plugins, themes,
        languages and itself from its dashboard, by WP-CLI and automatically. Each
        change is a release, which ``deploy`` keeps. See ``docs/dashboard.md``.
      - With ``ha_web_update_window`` the hosts install Debian's updates and reboot,
        one at a time and without a controller. Without it, pending security updates
        and reboots are findings. See ``docs/updates.md``.
      - nginx serves an application's public uploads from the host's own brick, or
        from a cache. A file that is overwritten, deleted or newly protected can be
        served for up to 5 s more. ``fast_uploads`` turns this off, or on in spite
        of ``allow_override``. If you filter packets yourself, open TCP port 24099
        between the hosts of replicated storage.
      minor_changes:
      - A kind can build on another by ``based_on`` and ``moved``. In ``files`` and
        ``links``, ``null`` takes away one of the kind's.
      - A release is refused if a page of ``warm`` is empty or breaks off, and was
        whole before.
      - A restore keeps an application's secrets if they were renewed after the backup.
      - An application's ``build`` runs Composer, npm or any command once for a git
        source. It runs on the controller under bubblewrap, with ``build_env`` and
        without the operator's files, keys and environment.
      - An application's new command ``log_out`` ends its logins in that playbook.
      - An edit in WordPress purges the page cache of all servers. Other applications
        touch ``${HA_WEB_PURGE}``.
      - An import takes dumps that are packed with zstd, sequences, MyISAM's grouped
        counters, more of MySQL 8's syntax, triggers and views that name the former
        database, and harmless messages of mysqldump. Its report says what was converted
        or left out.
      - Apache has 300 threads in one process, of which a third is kept for shared
        files. The first run of ``site`` restarts it on each drained server, and mounts
        uploads on GlusterFS anew.
      - Apache's error log names the site.
      - Applications and kinds can have ``rewrites``, and patterns such as ``*.yml``
        in ``private``.
      - Applications may call ``opcache_invalidate()`` and OPcache's other functions
        while all pools have one user. ``opcache_api`` allows or forbids it for one.
        The memory for interned strings grows with the OPcache.
      - Every playbook checks its arguments before it contacts a host. ``docs/playbooks.md``
        lists them. Lists may be written with commas or as JSON, and all switches
        take the same words for true and false.
      - Hosts without a time service get ``systemd-timesyncd``, unless they are containers.
        ``HaWebClockWrong`` and ``ha-web status`` also report a clock that is not
        synchronised.
      - In ``files`` and ``settings``, ``${HA_WEB_HOST}`` is the host of ``url``.
      - International host names are converted to their ``xn--`` form.
      - Members of the database have ``max_allowed_packet`` 64M and ``innodb_strict_mode``
        off. The first run of ``site`` restarts them one at a time. Run it before
        you restore or import.
      - New kinds of applications are ``bedrock``, ``wordpress-multisite`` and ``drupal``.
      - PHP's command line, and so tasks and workers, has ``php_settings`` except
        those that limit a request, APCu, and a database timeout of an hour. ``php_cli_settings``
        overrides them. A running worker gets them at its next start.
      - PHP's sessions can be kept in the cluster's database, with the ``store`` of
        ``php_sessions``.
      - PHP's workers, OPcache and MariaDB's connections are sized by host and applications.
        Hosts with little memory get fewer than 16 workers unless you set ``max_children``.
        The monitor reports a full OPcache.
      - Prometheus scrapes and evaluates every 15 s, which leaves more processor time
        to the site. Alerts come up to 10 s later, and 20 s those about flapping.
      - Replicated storage can begin with one host, and grow to three.
      - Schedules with a time zone follow cron when the clocks change. A fixed time
        that is skipped runs at the change, and wildcards run in both of the repeated
        hours. ``CRON_TZ=`` and ``*/60`` are accepted.
      - Tasks, workers and commands of an application get ``HTTPS=on`` and the host
        of its ``url``, and the PHP settings of its pool, except for the limits of
        a request.
      - The controller names what a source brings from another host that will not
        work, also with ``--check``. For WordPress these are lost constants, drop-ins,
        hosters' plugins, rules in ``.htaccess``, backups and plugins' folders.
      - The database frees the locks of a client whose host has been silent for 15
        s.
      - The keys ``vary_headers`` and ``vary_cookies`` of an application give each
        value a cached page of its own.
      - The monitor warns of a task that loses planned times because its last run
        does not end.
      - The new playbooks ``rollback``, ``undrain`` and ``backup_restore`` do what
        ``deploy -e back=true``, ``restore`` and ``backups`` still do. ``rollback
        -e release=NAME`` returns to any release that is kept.
      - The page cache ignores tracking cookies and campaign parameters, and PHP does
        not see them in requests whose page could be stored. ``ignored_cookies`` and
        ``ignored_parameters`` name more. Of many visitors who miss a page, one fetches
        it.
      - The playbook ``audit`` asks each host once about the files and units of all
        roles, which makes it faster.
      - The playbook ``releases`` lists the releases that the servers have kept.
      - The playbook ``renew_secrets`` renews database passwords and the applications'
        secrets while the site serves, and logs everybody out, as after a break-in.
        Former secrets are kept for what was encrypted with them. See ``docs/break-in.md``.
      - The playbook ``validate`` warns of private names at a public CA, of ACME without
        port 80, of a source that is not there, of a schedule that is over, and of
        groups that are named almost like ours.
      - The playbooks ``run``, ``rolling_update`` and ``rehearse_failover`` take ``-e
        node=NAME``.
      - The search for ``.htaccess`` files also names what rewrite rules guard. With
        the monitor it runs every five minutes, and raises the alert ``HaWebHtaccessIgnored``.
      - The upgrade stops running workers once, within their ``stop_timeout``, and
        starts them again.
      - Where MariaDB has an AppArmor profile, the roles add their paths to ``/etc/apparmor.d/local/mariadbd``.
      - WordPress' plugins can write ``wp-content/cache``, ``updraft``, ``wflogs``
        and other usual folders, without a further share. They become links, and are
        filled once with what the source has there. Those that an application names
        itself stay as they are.
      - '``ha_web_mail_relay`` takes a mapping with ``host``, ``user``, ``password``
        and ``sender``. Pages, tasks, workers and alerts then send by TLS with a checked
        certificate, through a queue on each host. A stuck queue is a finding, and
        ``ha-web test-mail`` sends a test. See ``docs/mail.md``.'
      - '``rehearse_failover`` rehearses a lossy link with ``rehearse_kill=loss``.'
      - '``validate`` warns of an application that cannot send mail. ``ha_web_mail_relay:
        false`` says that it need not.'
      - 'applications - POSTs to the new key ``logins`` are limited, by default for
        WordPress'' ``wp-login.php`` and ``xmlrpc.php`` and Drupal''s ``/user/login``.
        An address may send 60 at once and then 20 a minute to each server, and gets
        429 for more. At most ``nginx_login_connections`` run at once, and the others
        wait. Behind a CDN, set ``nginx_trusted_proxies``. ``login_rate: false`` turns
        this off.'
      - backup - A web server with a healed copy of a replicated share backs that
        up from its own disk, not through the mount.
      - backup - Restores and verifications read whole packs, with far fewer requests.
        Files pass through ``/var/lib/ha-web-backup``, where the largest must fit
        with 512 MiB to spare.
      - backup - ``ha-web-backup repair`` repairs a repository whose storage has lost
        or changed data.
      - firewall role - ``firewall_monitor_from`` says who may reach the monitor's
        page.
      - 'ha_web_applications - ``user: true`` gives an application a user of its own,
        with its pool, sessions, shares and folders. ``site`` adds, changes or removes
        it on a serving site. Once an application has one, only nginx, Apache and
        root reach the sockets in ``/run/php``.'
      - monitor role - ``monitor_mail`` takes ``user``, ``password``, ``tls`` and
        ``ca``. A ``relay`` that has a name, and port 587 or 465, now needs TLS with
        a valid certificate. ``validate`` warns if there is no relay.
      - monitor role - ``monitor_webhook`` posts alerts to Slack, Mattermost, Discord,
        ntfy or a receiver of JSON. ``monitor_heartbeat`` requests an outside URL
        as long as visitors get their pages. ``ha-web test-alert`` tries them, and
        mail.
      - 'monitor role - faults that last are sent again, critical ones every four
        hours and warnings daily. ``monitor_reminder: false`` turns that off.'
      - monitor role - the first screen shows backups, certificates and updates, and
        each host with its jobs.
      - needrestart no longer restarts the cluster's daemons, and unattended-upgrades
        neither upgrades them nor reboots. They could do so on all hosts at once.
        Set ``ha_web_update_window``, or use ``rolling_update``.
      - nginx knows the types of ``.mjs``, ``.webmanifest``, ``.ttf``, ``.vtt`` and
        others, and compresses modules, WebAssembly and the scripts that Apache serves.
      - php - after a change of PHP's version, ``rolling_update`` stops the former
        PHP-FPM and removes the role's files from it. ``site`` refuses the change
        while the former one runs.
      - rolling_update - ``-e tier=all -e update_debian=13`` upgrades a serving cluster
        from Debian 12 to 13, host by host. See ``docs/debian-13.md``.
      - rolling_update playbook - ``tier=all`` takes each host once, ``update_all``
        upgrades all packages, and ``update_reboot`` reboots.
      - systemd restarts a watcher of the database, of storage or of a director that
        hangs.
      release_summary: "To upgrade, make a backup, and then:\n\n1. In a firewall of
        your own, let pings, UDP 336, TCP and UDP 337, TCP 8850 and TCP 24099 pass
        between the hosts.\n2. Behind a CDN, list it in ``nginx_trusted_proxies``.
        Otherwise its headers are dropped, and its visitors share the\n   new limit
        on logins.\n3. Run ``site`` with all hosts up. It restarts the database's
        members, Apache and workers in turn, while the site\n   serves.\n4. Set ``ha_web_update_window``,
        or update by ``rolling_update``: unattended-upgrades now leaves the cluster's
        daemons\n   alone.\n\nThe porting guide below has what only some sites need.\n\nThis
        release runs on rented hosts, installs plugins from WordPress' dashboard,
        sends mail through a provider, updates\nitself, and takes sick hosts out.\n"
      security_fixes:
      - Caches serve an expired page only while the application fails. A withdrawn
        page could stay for ever.
      - Database dumps, archives of backups, copies of scripts and the folders of
        backup plugins get 403 on all sites.
      - In an application, the denials of an ``.htaccess`` hold in every folder below
        the document root. Among uploads, rewrite rules that guard a folder close
        it, and no ``.htaccess`` cancels the rules of the document root.
      - Only ``nginx_trusted_proxies`` can send ``Forwarded``, ``X-Forwarded-Host``,
        ``X-Original-URL``, ``CF-Connecting-IP`` and their like. A stranger could
        put links of their own into cached pages.
      - Uploaded HTML is a download, and scripts in uploaded SVG and XML do not run.
      - With ``cache``, the kind ``wordpress`` obeys ``DONOTCACHEPAGE``, defines ``WP_CACHE``,
        and stores no page under WooCommerce's geolocation or known plugins that restrict
        access by address.
      - application role - other users can no longer read ``local`` and ``writable``
        folders, which hold logs and cached secrets. Apache reads the public ones
        by its new group ``ha-web-httpd``, whose number 60999 must be free.
      - mariadb - The packet filter let IPv6 through, on which MariaDB answers when
        ``mariadb.socket`` has started it. It now drops IPv6. Run ``site``.
      - nginx role - a request line with one site's name and a header ``Host`` with
        another's reached the second site in Apache, past its settings in nginx.
      - nginx role - its workers, which hold the keys of TLS, run as ``ha-web-nginx``
        and no longer as PHP's ``www-data``. They keep the group ``www-data``. Give
        that group access to files that they serve and that only the user ``www-data``
        could read, and give ``ha-web-nginx`` the folders of caches that you declare
        in ``raw``. The page cache begins empty in ``/var/cache/ha-web-nginx``; remove
        ``/var/cache/nginx``.
    fragments:
    - 0.6.0.yml
    - alerts.yml
    - arguments.yml
    - backups-of-files.yml
    - builds-and-moves.yml
    - busy-hosts.yml
    - dashboard.yml
    - debian-13.yml
    - dumps.yml
    - empty-shares-and-sockets.yml
    - kinds.yml
    - mail.yml
    - private-files-and-pages.yml
    - public.yml
    - renew-secrets.yml
    - rented-hosts.yml
    - restores.yml
    - schedules-and-orders.yml
    - serving-real-sites.yml
    - sick-hosts.yml
    - status-and-logs.yml
    - traffic.yml
    - updates.yml
    - users-of-applications.yml
    - writer-moves.yml
    objects:
      role:
      - description: Keep a provider's floating address on a director that works
        name: floating_address
        namespace: null
      - description: Queue outgoing mail for a relay with TLS and a login
        name: mail
        namespace: null
      - description: Connect rented hosts by WireGuard, and make each director an
          entrance
        name: overlay
        namespace: null
      - description: Take a sick or outdated host out of service
        name: quarantine
        namespace: null
      - description: Let releases travel between web servers
        name: releases
        namespace: null
    release_date: '2027-01-05'
