ancestor: null
releases:
  0.2.0:
    changes:
      breaking_changes:
      - '``site.yml`` - OPcache looks at the times of scripts with each request, and
        refuses to be asked and cleared by applications, ``opcache.restrict_api``.
        ``eaccelerator_settings`` choose otherwise.'
      - apache role - ``apache_php_socket`` has become ``php_pool`` or ``php_socket``
        of a virtual host.
      - php role - ``php_socket`` and ``php_pool_settings`` are keys of ``php_pools``
        now; the socket of the pool ``www`` is ``/run/php/ha-web-www.sock``.
      bugfixes:
      - 'handover role - its local routes no longer replace the kernel''s, so that
        ``handover_enabled: false`` leaves a director that holds the VIP reachable.'
      - ipvsadm role - loads the kernel's modules in the first run also where ``kmod``
        was not installed before.
      - topology and topology_errors filters - their time grows with the number of
        hosts, and no more with its square.
      major_changes:
      - The lab, a real cluster on one machine with ``make up``. It uses the machine's
        own Docker where the kernel has IPVS, else an embedded User-Mode Linux kernel.
      - apache role - virtual hosts from a list, ``apache_virtual_hosts``, each with
        its pool of PHP-FPM, address, port, access rules and lines of your own.
      - eaccelerator role - eAccelerator's directives, functions and control page,
        by OPcache and APCu on PHP 7 and 8; the extension itself is built where PHP
        5 is. ``site.yml`` runs it on all web servers, and names what serves.
      - firewall role - opens with nftables exactly what the topology needs; off unless
        ``ha_web_firewall`` is true.
      - handover - new role; directors hand connections over to each other while a
        VIP moves, so that a failback or a planned stop of keepalived costs no request.
      - nfs role - a host in the group ``storage`` shares folders with the web servers
        over NFSv4.2, with locks that hold across them; they boot and serve without
        it.
      - nginx role - sites with routes that choose by path, host, header, cookie,
        argument and method among pools of servers, TLS with certificates that are
        renewed without a failed request, limits, caching, and files that take a node
        out of service (``nginx_sites``, ``nginx_pools``).
      - php role - several pools with users, limits, logs and status of their own,
        ``php_pools``, and sessions on the local disk, shared storage, memcached or
        redis, ``php_sessions``.
      minor_changes:
      - The README of each role lists its entry points and variables.
      - 'The collection ``community.general`` is no longer needed: no role uses it.'
      - all roles - apt is asked only for packages that are missing, which makes a
        run without changes much shorter.
      - apache role - ports that another daemon has, or a virtual service, are refused
        before anything is changed.
      - apache role - the access log ends with virtual host, request id and duration.
      - apache role - the workers of the event MPM, ``apache_mpm``, the proxies that
        are believed, ``apache_trusted_proxies``, and server status and pool status
        on the loopback, ``apache_status_port``.
      - ha_web_lvs_timeouts - connections that have ended are forgotten after 30 s
        instead of the kernel's 120, so that ``wlc`` does not send every new one to
        a server that has just returned.
      - interface_with filter - the network interface that holds an address.
      - 'ipvs module - ``state: drained``.'
      - ipvs module - declares virtual services, destinations, connection synchronisation
        daemons and time-outs of the kernel and converges them over netlink, with
        check mode, diff, a scope, guards and graceful removal.
      - ipvs_info module - the kernel's table and figures, in the form that the ipvs
        module takes.
      - ipvsadm and keepalived roles - directors with direct routing, health checks
        and sub-second failover.
      - ipvsadm and realserver roles - look at all kernel parameters at once, which
        spares time where nothing changes.
      - ipvsadm role - static services, which need no keepalived and no topology (``ipvsadm_manage``).
        They are restored at boot. What keepalived manages is refused before anything
        is changed.
      - ipvsadm role - what NAT and tunnels need of a director's kernel; ``ipvsadm_conntrack``.
      - ipvsadm_errors filter - all that stands against a static IPVS table, with
        the remedies.
      - keepalived - ``systemctl reload keepalived`` is refused when the configuration
        fails keepalived's own check, and the running one goes on.
      - 'keepalived role - entry point ``drain``: servers that leave the topology
        get no new connections and ``keepalived_drain_timeout`` to finish those they
        have, before any director forgets them.'
      - keepalived role - several virtual routers, sync groups, VRRP version 2, multicast,
        tracking, routes, rules and hooks; firewall marks, groups of endpoints, SCTP,
        tunnels, persistence, quorum, sorry servers, thresholds and all ten checkers.
      - nginx role - ``X-Forwarded-For`` is no longer taken from clients, but from
        ``nginx_trusted_proxies`` alone.
      - nginx role - reads ``/etc/nginx/ha-web.d/*.conf``, for other roles and whatever
        else serves on a host.
      - nginx role - runs in an inventory without the group ``directors``, where its
        sites say the ports.
      - nginx role - the counters of ``stub_status`` at port 8089 of the loopback,
        security headers, and a log with the request's id, upstream and times.
      - opcache_info module - asks the opcode cache of a running PHP-FPM, over FastCGI.
      - packages role - package lists refreshed where they are missing or old, so
        that check mode works on bare nodes.
      - page_digest module - the MD5 sums of pages as keepalived's checks compare
        them, equal to genhash's.
      - php role - OPcache asks who may read a script where pools have several users.
      - php role - ``php_version`` chooses among the versions that apt knows, and
        unknown extensions are named before anything is changed.
      - php role - pools may have the functions of eAccelerator, by their key ``eaccelerator_api``.
      - pool_changes filter - which destinations leave a director's table, and which
        must enter first.
      - realserver role - entry point ``retire`` takes everything back from a host
        of the group ``retired``; the site playbook also unmounts its storage and
        removes its firewall.
      - realserver role - the answers of NAT services go back through the director
        (``ha_web_nat_gateway``), the ends of all kinds of tunnels, and the size of
        packets that fit into them; released when no longer declared.
      - realserver, nginx, apache and php roles - the web tier behind the virtual
        addresses.
      - site playbook - deploys the cluster from bare nodes.
      - topology - ``ha_web_shares`` and ``ha_web_storage_root`` declare what storage
        hosts share, and the firewall opens it to the clients alone.
      - topology and topology_errors filters - one normalised, validated description
        of the cluster, from the inventory.
      - topology filter - ``nat_replies``, ``tunnel_ends`` and ``addresses`` of nodes,
        ``nat_gateway`` of services.
      - topology filter - ``openings`` and ``unstated`` of every node, what a firewall
        must let pass.
      - topology filter - the whole of the above, normalised; IPv6 beside IPv4 with
        ``ha_web_address6``.
      - validate - ``down_timer_adverts`` of a virtual router, for networks that lose
        packets; a check's ``regex`` that can never match, because keepalived looks
        at the header too, is refused.
      - 'validate role - ``digest: auto`` in the URL of a check, which the keepalived
        role has found by asking the servers.'
      - validate role - ``ha_web_eaccelerator_port`` is where web servers have the
        control page of their opcode caches. The firewall opens it between them.
      - validate role - ``ha_web_lvs_timeouts``, how long IPVS keeps the entries of
        silent connections.
      - validate role - ``script`` in ``ha_web_notify_fifo``, which reads the FIFO.
      - validate role - a host of the group ``retired`` takes no part in the cluster.
      - validate role - every mistake in the inventory reported at once, before any
        host is touched.
      - validate role - rules of NAT gateways.
      - validate role - services, checks, virtual routers and what they watch, each
        rule with its own message.
      - vrrp_info module - who speaks VRRP on a network; the keepalived role refuses
        an id that others use.
      release_summary: 'The cluster from bare nodes to a proved failover: directors
        with IPVS and keepalived, the server tier with nginx, apache, PHP and shared
        storage, the firewall, and the lab in which all of it is measured.'
      security_fixes:
      - apache role - ``X-Forwarded-Proto`` is believed only from whom ``X-Real-IP``
        is believed.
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
    - description: Ask the opcode cache of a running PHP\-FPM
      name: opcache_info
      namespace: ''
    - description: Find the digests of pages as keepalived's checks compare them
      name: page_digest
      namespace: ''
    - description: Listen for routers that speak VRRP
      name: vrrp_info
      namespace: ''
    objects:
      role:
      - description: eAccelerator where PHP 5 is, the same service by OPcache and
          APCu on today's PHP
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
      - description: All that stands against the Apache of a host
        name: apache_errors
        namespace: null
      - description: What is written for eAccelerator, or for OPcache and APCu in
          its place
        name: eaccelerator_configuration
        namespace: null
      - description: All that stands against eAccelerator on a host
        name: eaccelerator_errors
        namespace: null
      - description: All that stands against the firewall of a host
        name: firewall_errors
        namespace: null
      - description: The parts of a host's nftables ruleset
        name: firewall_ruleset
        namespace: null
      - description: All that stands against the static IPVS table of a host
        name: ipvsadm_errors
        namespace: null
      - description: The certificates that nginx needs on a host
        name: nginx_certificates
        namespace: null
      - description: The parts of a host's nginx.conf
        name: nginx_configuration
        namespace: null
      - description: All that stands against what nginx shall serve
        name: nginx_errors
        namespace: null
      - description: All that stands against the PHP\-FPM of a host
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
      - The probe of switchovers, rollouts and rehearsals uses each source port again
        after 88 s at the soonest. The kernel chose some again within 10 s, in which
        a director may remember the port's last connection.
      - found module - folders of records are root's alone whatever lies in them,
        and a file that is put back has its mode before its content.
      - keepalived role - a director whose keepalived is stopped, by hand, by an upgrade
        of its package or as the host goes down, balances on until its VIPs have moved
        and nothing is handed over to it any more, up to 3.5 s. A request whose connection
        only that director knew was lost in one of twenty stops.
      - 'keepalived role - a server''s first check comes within a second of keepalived''s
        start, also where its interval is longer. It came at any moment of the interval:
        a director that was back from a power loss took the VIP from one that served,
        and had no server yet, with an interval of a minute for 12 s.'
      - keepalived role - before keepalived of a director that holds VIPs is restarted,
        they move, and nothing more is handed over to it. A connection of the last
        milliseconds, which only that director knew, ended with its table.
      - real_server module - does not wait for active connections without a packet
        for ``silence`` seconds, those of ``drain_timeout`` by default. A director
        to which a VIP has come remembers some whose end the other did not tell.
      - real_server module - waits for connections only where they come by, which
        is the director that holds the VIP. A director that has held it before remembers
        connections for minutes that have ended long ago, and each drain after a switchover
        or failover waited for these until its time was over.
      - rolling_update - a director that had VIPs, and takes none from one that lives,
        is no longer waited for to hold them again after its update, in vain and up
        to a failure.
      major_changes:
      - Playbook ``rolling_update.yml`` updates web servers in batches, and directors
        one by one, without a failed request.
      - Playbook ``switchover.yml`` moves the VIPs from one director to another, and
        back.
      - Playbooks ``drain.yml`` and ``restore.yml`` take web servers out of the pool
        and put them back, through files that keepalived watches, so that it outlasts
        reloads, restarts and failovers.
      - audit playbook - holds what is declared, what stands on every node and what
        its kernel has against each other, and changes nothing; a table for people,
        JSON for machines.
      - 'exporter role - figures of every node at its management address, for the
        Graphic Monitor and Prometheus: host, nginx, apache, opcode cache, keepalived''s
        states and the kernel''s IPVS table.'
      - monitor role - the Graphic Monitor, a page over HTTPS that shows the whole
        cluster and manages it. The site playbook deploys it, unless ``ha_web_monitor``
        is false.
      minor_changes:
      - Debian 13 - nodes of Debian 12 and 13 side by side pass all scenarios.
      - Filter ``pool_changes`` - ``weighed`` names what an operator has drained,
        which does not enter.
      - Module ``real_server`` drains a real server, restores it, or changes its weight
        while it serves.
      - 'Playbooks - only the facts that roles use are gathered: of distribution,
        network and platform. Who uses others in templates of their own gathers them
        in a play before ``lvs.ha_web.site``.'
      - Role keepalived - a track file for each real server and one for the director's
        standby.
      - The lab - for each test that fails a command is printed that runs it again,
        ``make again``.
      - The lab - scenario ``upgrade``, a cluster of the previous release that is
        upgraded under load.
      - The lab - short tasks on nodes run without a process for each on the controller,
        and waiting leaves the machine to others.
      - The lab - tests that take no times run in a second engine beside the others,
        where the machine has room.
      - The lab - what tests ask of a node goes through a connection that stays open,
        in place of a ``docker exec`` each.
      - '``ha_web_lvs_timeouts`` - by default entries of connections that have ended
        stay for 10 s instead of 30: when a VIP moves, an old entry of a source port
        that is used again can cost a request.'
      - all roles - entry point ``uninstall``. Before its first change a role writes
        down what is on the node.
      - 'all roles but eaccelerator - entry point ``audit``: what a host has on which
        the role has run.'
      - audit playbook - puts its report where the monitor shows it, unless ``audit_publish``
        is false.
      - audit_findings, audit_questions and audit_report filters.
      - audit_info module - files, units, addresses, parameters and the clock of a
        host, read at once.
      - clock_offset module - how far a host's clock is from the controller's.
      - cluster_groups filter - names the groups of a play's hosts, and has Ansible
        load all filters of the collection once, in place of once for each task and
        host.
      - documentation - ``docs/failure-model.md`` has what was measured and what is
        not verified, ``docs/developing.md`` how to work with the lab; both were parts
        of the README.
      - documentation - ``make docs`` makes one site of all pages, roles, modules
        and filters, which needs no network.
      - eaccelerator role - ``ansible_local.ha_web_eaccelerator.admin_path``; ``peer.php``
        knows a second secret.
      - ensure - systemd reads its files again once for all units of a task that need
        it, and all that shall start at boot are enabled at once; it did so up to
        twice for each unit. A first deployment takes less time by it.
      - ensure module - several files, directories and units in one task, which asks
        the host once and changes only what differs. Roles use it.
      - execution-environment.yml - defines an image for ansible-builder. Images of
        your own get what the plugins need by ``meta/execution-environment.yml``.
      - firewall role - opens figures for the hosts of the Graphic Monitor, and its
        page for everyone.
      - found module - writes down what a role finds on a node, and puts it back.
      - http_probe module - asks an HTTP service steadily, so that every gap shows.
      - http_probe module, probe_reading filter, samples of a rehearsal - ``again``
        says how often a connection's first packet was sent again, and of how many
        requests, so that lost is told from late.
      - inventory - ``ha_web_monitor``, ``ha_web_monitor_port`` and ``ha_web_management_address``;
        hosts of the group ``monitor`` have the Graphic Monitor, or else the directors.
      - keepalived role - FIFOs that tell the Graphic Monitor of changes, and a copy
        of the configuration without secrets.
      - keepalived role - listens for other speakers of VRRP only where a director
        does not speak with the id yet, so not in a run that changes nothing.
      - keepalived role - members of the group ``ha-web-operators`` may write the
        files by which servers are drained.
      - monitor_configuration, monitor_errors, monitor_peer_secret, monitor_urls and
        files_below filters.
      - nfs - the watcher of shared storage starts one process a second in place of
        five, and the daemons of NFSv3 that are masked cost one reload of systemd
        in place of four.
      - nfs role - web servers tell the node exporter which shares are there.
      - packages, validate - Ansible no longer checks the arguments of these two roles
        again for every role that brings them along. The options of ``packages`` belong
        to its entry point ``install``; variables and behaviour are as before.
      - probe_reading filter - outage, failures and latency from what the probe has
        seen.
      - rehearse_failover playbook - breaks the director that holds the VIP (keepalived,
        its interface, or the whole host), measures from outside, holds the outage
        against the bound, puts all right and writes a report.
      - roles exporter, monitor and packages - ask a node once for what they want
        to know, in place of two or three times.
      - site and uninstall playbooks - hosts of a group ``monitor``.
      - topology filter - ``monitor``, and ``management_address`` of each node.
      - uninstall playbook - takes the cluster, or the nodes of ``--limit``, back
        to what the roles found; also by ``--tags uninstall`` of the site playbook.
        It wants ``-e uninstall_confirm=true``.
      release_summary: 'Day two of a cluster: audits, drains, rolling updates, switchovers
        and rehearsed failovers by playbooks, the Graphic Monitor in a browser, and
        a way back by ``uninstall``. Later releases upgrade what this one has deployed.'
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
    - description: Several actions in one task, of which only those run that have
        something to do
      name: ensure
      namespace: ''
    - description: Write down what a role finds on a node, and put it back
      name: found
      namespace: ''
    - description: Ask an HTTP service steadily, and tell what became of each request
      name: http_probe
      namespace: ''
    - description: Drain a real server, restore it, or change its weight while it
        serves
      name: real_server
      namespace: ''
    objects:
      role:
      - description: Figures of a node, at its management address
        name: exporter
        namespace: null
      - description: The Graphic Monitor, a page that shows the whole cluster and
          manages it
        name: monitor
        namespace: null
    plugins:
      filter:
      - description: What of a cluster is not as declared
        name: audit_findings
        namespace: null
      - description: What an audit has to read on a node
        name: audit_questions
        namespace: null
      - description: An audit as text
        name: audit_report
        namespace: null
      - description: The groups of a cluster that an inventory has
        name: cluster_groups
        namespace: null
      - description: The files below a directory on the controller, with their digests
        name: files_below
        namespace: null
      - description: What the Graphic Monitor of a node has to know
        name: monitor_configuration
        namespace: null
      - description: All that is wrong with users, names and certificate of the Graphic
          Monitor
        name: monitor_errors
        namespace: null
      - description: The secret of the web servers' opcode caches, from that of the
          monitor
        name: monitor_peer_secret
        namespace: null
      - description: Where the Graphic Monitor is
        name: monitor_urls
        namespace: null
      - description: What the samples of an HTTP probe say
        name: probe_reading
        namespace: null
      - description: How a director is not as it was before a rehearsal
        name: rehearsal_difference
        namespace: null
      - description: What a rehearsal of a failover breaks, or why it must not
        name: rehearsal_plan
        namespace: null
      - description: What a rehearsal of a failover has shown
        name: rehearsal_report
        namespace: null
    release_date: '2026-12-18'
  0.4.0:
    changes:
      breaking_changes:
      - eaccelerator role - ``auto`` refuses PHP 5.4, where closures crash workers,
        and versions of eAccelerator that are not known to work on the PHP. Set ``eaccelerator_provider``
        to ``native`` to go on all the same.
      - eaccelerator role - eAccelerator itself without ``check_mtime`` needs ``shm_only``
        or ``allowed_admin_path``. Old scripts were served from the disk even after
        a restart.
      - 'ha_web_virtual_services - port 443 is refused unless a site of ``nginx_sites``
        has ``tls``, or the service has a ``check``. Give a site ``tls``; write ``check:
        https`` if only the run knows the sites, or ``http: false`` for another daemon.'
      - 'php role - a size with a unit that PHP does not know is refused: PHP read
        ``memory_limit: 128MB`` as 128 bytes. Write ``128M``. So is an unknown level
        in ``error_reporting``.'
      bugfixes:
      - A service by firewall mark is reached at ``ha_web_vip`` without a declared
        virtual router.
      - A virtual router may list its own interface in ``track_interfaces``.
      - Interfaces are found where an address has a label, such as ``eth0:0``.
      - Remedies for IPv6 services, ports of real servers and the monitor's port no
        longer lead to the opposite error.
      - The monitor no longer reports a switchover as failed that has worked.
      - '``site`` prepares every host of the inventory that a service names as a real
        server, not only those of ``web``. To keep it away from one, write ``{address:
        ...}`` in place of its name.'
      - all playbooks - an inventory in which Ansible finds no host is an error that
        names the source and what is wrong with it. Every play was skipped, and the
        run ended well. So is a ``--limit`` that leaves out all hosts that a playbook
        is about.
      - 'apache role - a document root may be behind a link, such as ``current`` of
        Capistrano and Deployer: it was 403.'
      - apache role - addresses with a name that begins with a dot, such as ``/wiki/.NET``,
        reach the application unless there is such a file.
      - 'apache role - knows which requests came over TLS: ``%{HTTPS}`` in rewrite
        rules was always off, ``SERVER_PORT`` was 80, and redirects to a folder led
        to ``http``.'
      - 'apache role - loads all modules that Debian''s own Apache loads, so that
        ``Order``, ``Deny``, passwords and ``DEFLATE`` in an ``.htaccess`` work: they
        were an error 500. Folders are listed where ``Indexes`` asks for it, and a
        folder without an index is 403, not 404.'
      - audit playbook - says ``no answer`` of a unit about which systemd has said
        nothing, in place of calling it stopped.
      - audit playbook - shows what it has found before it writes a copy for the monitor's
        page, which may fail.
      - drain and restore playbooks, and the monitor's page - work on a director with
        a full disk, and say so where its file system takes nothing. They ended in
        a traceback.
      - drain playbook - changes no director where one of them has a read-only file
        system.
      - drain, restore playbooks - work when a director is off, unless it may still
        send to the server.
      - eaccelerator role - PHP-FPM of all web servers is no longer reloaded when
        another one enters or leaves.
      - 'eaccelerator role - a pool may let its application call ``opcache_reset()``,
        also the one that serves the control page: ``php_admin_value: {opcache.restrict_api:
        ''''}``.'
      - eaccelerator role - builds with gcc 14, and with autoconf 2.69 (``eaccelerator_native.autoconf``).
        A failed ``configure`` ends the build.
      - eaccelerator role - each build has its own cache on disk, which the role creates.
        Changed ``flags`` crashed every request. The first run restarts PHP; ``/var/cache/ha-web-eaccelerator/scripts``
        can then be removed.
      - eaccelerator role - figures of an opcode cache that is being emptied were
        an error 503 until no request used it any more.
      - eaccelerator role - of two PHPs on a node, one no longer removes the module
        of the other.
      - ensure module - ansible-core 2.22 no longer hides words such as ``file`` and
        ``root`` in all that a run says after the module's first task.
      - exporter role - the monitor's figures go on when a director's disk is full.
      - firewall role - lets directors synchronise connections where their first address
        is not the declared one, and tracks balanced traffic where ``ipvsadm_conntrack``
        asks for it.
      - 'ha_web_virtual_services - a port at which the web servers'' nginx speaks
        TLS is checked over HTTPS, so that ``ports: [80, 443]`` works as it stands.
        Before, it was checked in plain HTTP, and no server ever entered.'
      - handover role - a backup director can be a client of the virtual services,
        for scheduled tasks and monitoring.
      - ipvs module - a server behind NAT is found by its address and port alone,
        and a firewall mark's server with a port can be put back.
      - 'ipvs module - with ``state: present``, what is not said of a service or destination
        that exists stays as it is. Before, it got the defaults: a server more made
        ``wlc`` without persistence of a service.'
      - ipvs_info module and all that read the kernel's table - it is read until it
        holds still. While keepalived writes, the kernel leaves out services that
        nobody has touched.
      - 'ipvsadm role - a director without NAT no longer becomes a router. Directors
        that were deployed before keep ``net.ipv4.ip_forward=1`` in ``/etc/sysctl.d/60-ha-web-ipvs.conf``:
        remove the line if nobody uses them as a gateway.'
      - ipvsadm role - the entry point ``uninstall`` puts back the kernel's time-outs
        where ``ipvsadm_timeouts`` are set, and does not end there.
      - 'keepalived role - ``retries: 0`` of a service''s check, an expression ``}``
        and ``initial`` beyond 254 ended a run in the middle.'
      - 'keepalived role - a health check with a regular expression that ends in a
        repetition, such as ``alive: \d+``, could not pass where the answer ends there.
        One that ends in ``$`` never can, and is refused.'
      - keepalived role - a health check with several URLs asks for each of them every
        interval, in place of one after the other. With ``fast_recovery``, which the
        role set for them, keepalived asked a failed server again without a pause,
        thousands of times a second, after a reload or where another URL failed than
        before. A server that shows a wrong page leaves sooner.
      - keepalived role - a server stays drained when it is renamed, and when a director
        is replaced or added.
      - keepalived role - a server that died while keepalived was crashed stayed in
        the table.
      - keepalived role - scripts that hang no longer pile up with keepalived 2.2.
      - 'keepalived role - where endpoints or a sorry server of a service change,
        keepalived is restarted, VIPs first: a reload left services behind, or ended
        the process that checks servers.'
      - monitor role - charts end at the present. They lagged by up to 42 minutes,
        and were empty on a new cluster.
      - monitor role - restarts the front after nginx was upgraded.
      - monitor role - the first user's password is shown with ansible-core 2.22 as
        well.
      - nfs - the watcher no longer lets go of a share whose server takes some seconds
        to restart.
      - 'nfs role - locks stay with their holders when the NFS server restarts: the
        storage host delegates no files to clients any more (``fs.leases-enable``
        is 0).'
      - nginx no longer takes the ports of services that are not HTTP, such as 25.
      - 'nginx role - a download of more than a gigabyte from an application is no
        longer cut where the client is slow: nginx takes up to 16 GiB off the application
        at once.'
      - nginx role - a site with TLS alone, on 443, no longer opens port 80 as well.
      - nginx role - addresses with a name that begins with a dot, such as ``/wiki/.NET``,
        reach the application unless they are those of a hidden file.
      - nginx role - applications may send 32 KiB of headers, where more than 4 were
        answered with 502, and clients lines of 16 KiB, such as their cookies. Sizes
        that stand in ``nginx_raw`` or in the ``raw`` of a site are kept; those in
        files of your own in ``/etc/nginx/ha-web.d``, outside a ``server``, must move
        to ``nginx_raw``.
      - 'nginx role - files that an ``.htaccess`` or ``access`` of a virtual host
        protects are no longer shown: nginx did not ask Apache about a file that exists.
        ``nginx_apache_files: []`` has nginx serve all files, as before.'
      - 'php role - ``E_ALL & ~E_DEPRECATED``, ``none`` and the like work in ``php_value``
        and ``php_admin_value`` too: PHP took them for text, and reported no errors
        at all. ``php_settings`` may hold ``=``, ``;`` and brackets without quotes.
        A level of errors or a unit that PHP does not know, such as ``128MB``, is
        refused.'
      - php role - old sessions on shared storage are removed by a timer. One request
        in a thousand did it, and with thousands of sessions that took it many seconds.
        ``lifetime`` holds as before; where you leave it at 1440, sessions stay for
        a day after their last use.
      - 'php role - serves the next release within seconds after the link to it has
        changed: OPcache kept the old one until PHP-FPM was reloaded.'
      - playbooks - summaries, reports and the monitor's first password are shown
        line by line under Ansible's default output format.
      - 'real_server module - refuses to drain a server without which a service with
        a sorry server loses its quorum: keepalived would remove all others as well.'
      - site - refuses a VRID that others use before it changes anything. It had changed
        the web servers first.
      - site playbook - ``--tags validate`` asks no host; it gathered facts and looked
        who holds a VIP.
      - site playbook - a new machine in the place of a web server gets no request
        before it is deployed.
      - 'site playbook - a server that enters must answer the first page of its sites
        as the others do, else the run ends before the directors hear of it: visitors
        got 403 from a server without the application.'
      - site playbook - deploys everybody else when a node cannot be reached, and
        names those that are left. Nothing was deployed before.
      - site playbook - leaves a node as it is whose disk takes nothing, and reloads
        daemons after a clock was set back.
      - site playbook - puts back a web server that an update has left out of the
        pool because it was cut short.
      - site playbook - storage is closed to servers that leave after they have been
        drained, not before.
      - site playbook - takes back any weight that was set by hand, not only 0.
      - site playbook - two people who run it at the same time are told.
      - switchover playbook - works where the inventory has no group C(outside). It
        failed before anything was moved.
      - uninstall playbook - does not end at a file that a role names twice, such
        as eAccelerator's own ini file.
      - uninstall playbook - where it cannot go on, the services that it has stopped
        run again.
      - validate role - an inventory source that Ansible could not read is an error,
        also where others have hosts. Servers that it declares were taken for removed.
      major_changes:
      - 'The unit ``ha-web-keep`` runs on nodes that balance, serve or store. It puts
        back what other programs take away: VIPs that ``systemd-networkd`` removes
        whenever it is upgraded, packet rules that go with a ``flush ruleset``, routes
        that go with a cable, and kernel parameters that a hardened ``sysctl.d`` sets
        otherwise. See ``docs/networks.md``.'
      - adopt playbook - turns the ``keepalived.conf`` or ``ldirectord.cf`` of a running
        pair into an inventory, see ``docs/migrating.md``.
      - 'nginx, apache and php roles - ``/health`` no longer goes through the application''s
        virtual host and pool. An ``.htaccess``, a missing document root, or a pool
        whose workers all wait for a database made all servers fail their checks at
        once. ``nginx_health_pool: apache`` brings the old way back.'
      - 'site playbook - a web server whose daemons have something new to read leaves
        the pool, reads it, and comes back before the next one does. Before, PHP-FPM
        of all servers was reloaded at once, and all were cold together. ``-e batch=3``
        has three at once, ``ha_web_reload_in_turn: false`` all of them, as before.'
      - 'site playbook - directors read in one step what they must have in common:
        a new VRID, mode, version, interval, password, first address or director.
        Before, each read it in its turn, and two of them held all VIPs meanwhile.
        Where a run leaves out a director that would no longer hear the others, it
        refuses.'
      - site playbook - ends with an error where a virtual service has no server,
        and says what the servers answered.
      minor_changes:
      - A topology whose services name all their real servers by address needs no
        group ``web``.
      - An inventory may hold several clusters. Hosts with the same ``ha_web_vip``,
        or ``ha_web_cluster``, form one.
      - Inventories - a variable may look at other hosts by ``hostvars``.
      - 'Inventories - the controller looks up hosts that have a name and no address.
        ``real_servers`` and ``clients`` take groups, and several hosts with commas
        between. Real servers may be written as an address or with a port behind:
        ``web1:8080``. Words may be in capitals, forwarding may be ``masquerade``
        or ``gatewaying``, an address may have its prefix length, and ``ports`` may
        be a single one.'
      - Mail, DNS, FTP and other servers need no group ``web``. Services have the
        new keys ``http`` and ``passive_ports``, and FTP is persistent by default.
      - The collection needs ``ansible-core`` alone, so it installs without Galaxy.
        If your own playbooks use ``ansible.posix``, install it yourself.
      - The inventory takes names and ranges of ports, ``address:port``, ``ansible_ssh_host``,
        a group with a port or weight, and a check in one word.
      - The variables of all roles are checked before any host is contacted, together
        with the topology.
      - Validation warns of direct routing across networks, checks that a port will
        not answer, variables that nobody reads, and clusters that were merged or
        share a VRID. The summary ends with notes, such as on PHP sessions.
      - '``ha_web_failover_mail`` - who gets a mail when VIPs move.'
      - '``ha_web_keepalived_blocks`` - whole blocks for ``keepalived.conf``.'
      - '``ha_web_virtual_routers`` - ``peers`` that are not in the inventory, ``src``
        and ``metric`` of routes.'
      - '``site`` and ``validate`` check ``php_pools``, ``php_sessions``, ``apache_virtual_hosts``
        and ``nginx_sites`` before any host is asked, and warn of variables whose
        names are almost those of the collection.'
      - all roles - a daemon that has not read its files, because a run was cut short,
        reads them in the next run.
      - all_hosts filter - all hosts of the inventory, of which there must be some.
      - application - ``ha_web_applications`` declares what the web servers run. Sites,
        virtual hosts, shares and sessions follow from it, and ``site`` gives a new
        server the release that the others have.
      - 'audit playbook - compares all that the roles put on a node, with owner, group
        and mode: also packages, users, directories, programs, and the monitor''s
        users and secret. Run ``site`` once after the upgrade, then the audit.'
      - audit playbook, monitor role - name a disk that is full or takes nothing,
        also one for C(/var/log) alone.
      - deploy - the new playbook switches all web servers to a new release at one
        moment, or back. The monitor shows each server's release, and the audit finds
        one that differs.
      - documentation - the README is a quick start. ``docs/inventory.md`` is the
        manual of the inventory, with all keys; ``docs/limits.md`` says what is missing
        or not tested, ``docs/developing.md`` how to test and release.
      - eaccelerator role - ``debug`` of eAccelerator itself is 0 unless it is set.
      - eaccelerator role - the audit compares its files, and the settings that PHP
        serves with.
      - eaccelerator role - warns of directives and flags that the version of eAccelerator
        lacks.
      - ensure module - has steps for packages, users, groups and kernel parameters,
        reloads the units that read a file, and can report differences in place of
        mending them.
      - exporter role - the collector ``filesystem`` is always on.
      - exporter role - the new unit C(ha-web-disks) tells of file systems that have
        turned read-only.
      - 'ha_web_virtual_services - a service on port 443 without a check is refused
        where ``nginx_sites`` has no TLS there: browsers would meet plain HTTP.'
      - 'ipvs module - ``state: removed`` takes back what ``ipvs_info`` has read.'
      - ipvs module - takes ``tcpfin``, as ``ipvsadm`` and keepalived say it, for
        ``tcp_fin`` among the ``timeouts``.
      - ipvs module - takes the words of ``ipvsadm``, keepalived and ldirectord, such
        as ``masq`` and ``gate``, capitals, and IPv6 addresses in brackets.
      - ipvs module - tells all arguments that are no numbers at once.
      - keepalived role - ``ha-web-reset.service`` resets connections to a server
        that has died, so that clients ask again. They waited for their own time-out.
      - keepalived role - stops where a firewall keeps a director from hearing the
        others, before it takes the VIPs too.
      - monitor role - alerts come from what the monitor finds, in the words of its
        page. They keep their names, severities and labels, gain the label C(code),
        and may fire some seconds later. The series ``ha_web:*``, which the rules
        recorded for themselves, are gone.
      - monitor role - new alerts for a full disk, a read-only file system, a wrong
        clock, a certificate that has ended, a service below its quorum, and a monitor
        that is silent.
      - nfs - a share may lie on a filer, on GlusterFS or on CephFS (untried). It
        is mounted on trial before it is deployed.
      - nfs - a share that gets another server takes its files along. With ``nfs_copy=false``
        it is mounted as it is.
      - nfs role - leaves rpcbind and statd alone where a host mounts something of
        its own by NFSv3. Web servers that share a host name, and lease times that
        the kernel does not take, are refused.
      - 'nginx role - Apache serves the files on shared storage, so that nginx does
        not wait where the storage hangs. Apache gets nine tenths as many requests
        as it has workers, so that health checks find one free; more are answered
        with 502. ``nginx_shares: []`` and ``nginx_apache_connections: 0`` bring the
        old ways back.'
      - nginx role - the access log is buffered. A line appears up to a second after
        its request.
      - validate playbook - checks the inventory and shows the services that it declares,
        without asking any host.
      - validate, handover, keepalived roles - hosts may be in both groups, C(directors)
        and C(web). The smallest cluster has two hosts, and each of them serves alone
        when the other has failed.
      release_summary: Applications with releases and rollbacks, shares on filers
        and GlusterFS that move with their files, several clusters in one inventory,
        and web servers that reload one at a time. Read the porting guide before you
        upgrade.
      security_fixes:
      - 'apache role - PHP does not run among uploads: in ``/wp-content/uploads``,
        ``/sites/default/files`` and folders of shared storage. The key ``no_php``
        of a virtual host names others; ``[]`` lets scripts run everywhere, as before.'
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
    - description: Fail where a role would refuse the variables of a host
      name: declared
      namespace: ''
    - description: Build eAccelerator for a PHP 5 on the host
      name: eaccelerator_build
      namespace: ''
    - description: Read what a host exports and mounts by NFS, and what its kernel
        can
      name: nfs_info
      namespace: ''
    - description: One step of an application's release on a web server
      name: release
      namespace: ''
    - description: Which release all web servers shall have
      name: release_plan
      namespace: ''
    - description: Stop where a virtual service has no server, or does not answer
      name: serving
      namespace: ''
    - description: Try shares before they are mounted, and copy the files of those
        that move
      name: shares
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
      - description: All hosts of the inventory, of which there must be some
        name: all_hosts
        namespace: null
      - description: Applications with their defaults, users and shares
        name: applications
        namespace: null
      - description: What a director is to the others
        name: director
        namespace: null
      - description: Who may ask a node for its figures
        name: exporter_askers
        namespace: null
      - description: The exporters of a node
        name: exporter_daemons
        namespace: null
      - description: All that a role may change, by its steps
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
      - description: Who may log in to the monitor
        name: monitor_accounts
        namespace: null
      - description: The monitor's secret and first user, as kept or new
        name: monitor_credentials
        namespace: null
      - description: The files of a certificate that is given to the monitor
        name: monitor_given
        namespace: null
      - description: The certificates by which hosts of the monitor know each other
        name: monitor_trusted
        namespace: null
      - description: The hosts that have the same host name as one
        name: namesakes
        namespace: null
      - description: What a host needs to mount its shares
        name: nfs_client
        namespace: null
      - description: The exports that are declared no more, and can stay for a while
        name: nfs_former
        namespace: null
      - description: A host's part in the move of shares
        name: nfs_moves
        namespace: null
      - description: The kernel parameters for listening at addresses that another
          host holds
        name: nonlocal_bind
        namespace: null
      - description: Variables of the cluster in PHP's words
        name: php_cluster_settings
        namespace: null
      - description: Who runs the pools, without their directives, which may hold
          secrets
        name: php_identities
        namespace: null
      - description: The packages of PHP
        name: php_packages
        namespace: null
      - description: Settings of PHP as php.ini has them
        name: php_settings
        namespace: null
      - description: Text in the form that Ansible shows line by line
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
      - description: What has failed on which web servers
        name: release_problems
        namespace: null
      - description: Who takes the VIPs of a director that leaves
        name: successors
        namespace: null
      - description: The normalised topologies of all clusters of an inventory
        name: topologies
        namespace: null
      - description: The VIPs that a director holds
        name: vips_held
        namespace: null
      - description: Which VRIDs strangers use already
        name: vrid_errors
        namespace: null
      - description: Where a director speaks VRRP
        name: vrrp_places
        namespace: null
      - description: A variable of another role, with what applications add to it
        name: with_applications
        namespace: null
    release_date: '2026-12-25'
