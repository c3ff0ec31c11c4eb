# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
release_summary: >-
  A PHP site with its database, files, certificates and backups now runs on three hosts, any of which may die. Read the
  porting guide before you upgrade.
major_changes:
  - >-
    Database - with ``ha_web_database_vip``, the hosts of the group ``database`` run MariaDB with Galera, one writer at
    a time. An application gets a database with ``database: true``. See ``docs/database.md``.
  - >-
    Replicated storage - three hosts in the group ``replicated_storage`` keep three copies of all shares, by GlusterFS.
    They may be the web servers. See ``docs/storage.md``.
  - >-
    Certificates - with ``tls: acme`` and ``acme_agree_terms: true``, the web servers order certificates from Let's
    Encrypt or another CA, and renew them without the controller. See ``docs/certificates.md``.
  - >-
    Backups - with ``ha_web_backup``, restic backs up databases, shares and live releases each night, and a restore is
    proved each week. The playbook ``backups`` restores a database, a folder, or the whole site onto bare hosts. See
    ``docs/backups.md``.
  - >-
    Scheduled tasks - ``tasks`` of an application and ``ha_web_tasks`` start at most once in the cluster, and with its
    database also while a web server is away. ``workers`` run on all web servers. See ``docs/tasks.md``.
  - >-
    Kinds - beside ``wordpress`` there are ``laravel``, ``symfony``, ``mediawiki`` and ``dokuwiki``, and you can write
    your own. With ``administrator``, WordPress gets its database, ``wp-config.php``, salts and installation. See
    ``docs/kinds.md``.
  - >-
    Page cache - ``cache: true`` caches an application's pages for visitors who are not logged in. See
    ``docs/page-cache.md``.
minor_changes:
  - >-
    Applications have the new keys ``writable``, ``shared_files``, ``links``, ``each``, ``install``, ``settings``,
    ``secrets``, ``private``, ``access``, ``htaccess``, ``extensions``, ``upload_size``, ``revalidate``, ``title`` and
    ``url``, and the new playbooks ``maintenance``, ``run`` and ``clear_cache``.
  - >-
    Directors can hold a VIP alone, without services or web servers. A virtual router can have ``hosts`` of its own, and
    its VIPs take ``advertised``. A VRRP password, and a command's arguments in single quotes, may hold characters such
    as ``$`` and ``#``.
  - >-
    With several directors and direct routing or tunnels, a service without a server lets its first TCP clients wait for
    5 s before it refuses them.
  - >-
    ``make wordpress`` runs WordPress on three hosts on your own machine, and cuts the power of one.
  - >-
    The manual's contents are in ``docs/README.md``. It has a tutorial, and one for moving a WordPress. Layouts,
    services, health checks and virtual routers have moved from ``docs/inventory.md`` to pages of their own.
  - >-
    adopt playbook - each line of each director's file is carried over, has no effect, or is named with its file and
    line. Includes, parameters and conditions are read. Where keepalived or ldirectord have other defaults than the
    collection, the inventory writes theirs out.
  - >-
    apache role - a rule of ``access`` takes ``users`` with passwords. The entry point ``htaccess`` warns of
    ``.htaccess`` files that deny access and have no effect.
  - >-
    ensure module - ``changes`` lists the changed steps in words, and an error names its step.
  - >-
    monitor role - shows each site's requests, errors, response times and release, from the new log
    ``/var/log/nginx/ha-web-requests.log``; also the hosts of every tier, stopped units, and all new parts of the
    cluster. Consequences stand below their cause. ``monitor_mail`` gets one mail for each cause. ``docs/monitor.md``
    lists the new alerts; the old ones keep their names and labels.
  - >-
    nginx role - with ``nginx_trusted_proxies``, nginx's own redirects to a path are relative, and HSTS goes by the
    proxy's ``X-Forwarded-Proto``.
  - >-
    php role - ``opcache.revalidate_path`` is off for applications, unless ``php_settings`` has it.
  - >-
    rehearse_failover playbook - ``rehearse_node`` breaks any host that has a stand-in.
  - >-
    rolling_update playbook - ``tier`` also takes ``servers``, ``routers``, ``storage``, ``replicated_storage`` and
    ``database``.
  - >-
    site playbook - needs far fewer calls of SSH, and tries a host that does not answer only once.
  - >-
    site, deploy, rolling_update, rehearse_failover and uninstall playbooks - a second concurrent run stops before it
    changes anything.
  - >-
    validate role - names each single point of failure, as ``site`` and the monitor do. It warns of sites that are valid
    and would not work, of directors that seem to be in different networks, and of variables that are meant for another
    project's role. If such a role reads one on the same hosts, set it in that role's play.
breaking_changes:
  - >-
    A director that is also a real server drains itself when it shuts down. It tells the other directors at TCP port
    8849: allow that in a firewall of your own.
  - >-
    A group ``database`` without ``ha_web_database_vip`` is left alone, with a warning. Set that variable to ``false``
    to end the warning.
  - >-
    In the short form, a site with ``tls`` adds its port to the virtual service.
  - >-
    Hosts outside the Debian family are refused before anything is changed. Ubuntu and other derivatives get a warning.
  - >-
    Tasks and plays have new names, and many messages are reworded. Adjust ``--start-at-task`` and scripts that match
    the output. When a role refuses its input, a ``rescue`` finds the text in
    ``ansible_failed_result.invocation.reason``, no longer in ``msg``.
  - >-
    ``scheduler_flags`` and the ``role`` of a monitor's user count in any case. ``SH-PORT`` and ``Operator`` were
    accepted and ignored; they take effect with the next run.
  - >-
    apache role - in an application's virtual host, scripts that root does not own get 403, also below ``aliases``. Give
    them to root, or set ``no_php: []``.
  - >-
    apache role - in an application's ``shared``, ``local`` and ``no_php`` folders, the access directives of an
    ``.htaccess`` apply even with ``allow_override: None``, and its other directives are ignored even with ``All``. If
    rewrite rules there may protect files, the run warns. ``no_php: []`` applies them again. Such a file can override a
    ``<Directory>`` in ``raw``, so protect a site with ``access`` or ``<Location>``.
  - >-
    application role - ``site`` and ``deploy`` request each application at the VIP, and fail if it answers with a server
    error.
  - >-
    application role - the kind ``wordpress`` runs ``wp-cron.php`` each minute. If you have a cron job for that, remove
    it, or write ``tasks: [{name: cron, enabled: false}]``.
  - >-
    application role - the kind ``wordpress`` installs the PHP extensions that WordPress recommends, and takes uploads
    of 64 MiB unless ``ha_web_upload_size`` is set. PHP's limit rises for all sites, nginx's only for that one. A script
    that you edit by hand takes up to two seconds to show (``revalidate``).
  - >-
    application role - a change that would leave a folder's files behind is refused: from ``local`` to ``shared`` or
    back, another path, another ``name`` or ``public``. Add ``-e application_copy=true`` to copy them, or ``false`` to
    use the new folder as it is. ``deploy`` refuses such a change, and one of ``public``, until ``site`` has run.
  - >-
    application role - a new path in ``files``, ``shared`` or ``local`` is refused where it would replace files that
    were added to the release or edited by hand. So is a folder in ``/srv/applications`` that another tool has made.
  - >-
    application role - if you have a cache such as ``var/cache`` in ``local``, move it to ``writable``.
  - >-
    application role - paths with ``export-ignore`` are left out of a git source. Remove the attribute from what the
    site needs.
  - >-
    application role - a source is refused if it holds more than 4 GiB, more than 250,000 files and folders, or a
    pointer of Git LFS in the place of a file.
  - >-
    application role - in a git URL with a password or a port, write an ``@`` in the path as ``%40``. A URL with
    credentials needs git 2.31 on the controller.
  - >-
    ensure module - with ``each``, only ``{item}`` and ``{item[key]}`` are replaced, now also in lists and mappings.
    Doubled braces are no longer halved: if you doubled them, undo that.
  - >-
    nfs role - on GlusterFS, what was written under a lock could be lost, and a mount could hang. Such shares are now
    mounted with ``direct-io-mode=enable``. On your volumes, set the options that ``site`` warns of, and
    ``client.event-threads`` to 32.
  - >-
    nfs role - another ``path`` or ``ha_web_storage_root`` for a share that has files is refused while the new folder is
    empty. Copy the files, or add ``-e nfs_copy=false``.
  - >-
    nfs role - a move of a share that 0.4.0 has left unfinished is not resumed. Empty the new share first.
  - >-
    nginx role - ``/health`` is public even where ``raw`` protects the site, and its pool no longer gets the request's
    method, arguments, headers or body. ``ssl_verify_client on`` and ``ssl_reject_handshake on`` are refused for a site
    that the directors check over TLS, where every check failed.
  - >-
    nginx role - at the ports that redirect to HTTPS, a route for ``/.well-known/acme-challenge`` now holds; a file in
    the site's root still comes first. Passwords and ``deny`` in ``nginx_raw`` no longer apply to challenges there, and
    folders below that path are no longer served.
  - >-
    nginx role - ``nginx_apache_files`` is undefined unless you set it. Without it nginx is configured as before.
  - >-
    php role - changing the user of a pool with sessions on a disk or share is refused; rename the pool too.
  - >-
    php role - a ``path`` of local sessions is refused if a pool can write to a folder above it.
  - >-
    php role - where pools have different users, the share of the applications' sessions gets mode 0751. If you declare
    that share yourself, give it this mode, or it is refused.
  - >-
    php role - web servers with a share on GlusterFS have no slow log, unless a pool sets ``slow_log_timeout``. On
    Debian 12 that log deadlocked requests that waited for a session.
  - >-
    php role - without ``php_version`` it keeps the version that is installed, if there is only one. After an upgrade of
    Debian, remove the old PHP-FPM or set ``php_version``.
  - >-
    php, apache and nginx roles - in a playbook of your own, each role reloads its daemon when it ends, not at the end
    of the play. ``site`` still reloads them together.
deprecated_features:
  - >-
    The filters ``apache_configuration``, ``apache_errors``, ``eaccelerator_configuration``, ``eaccelerator_errors``,
    ``files_below``, ``firewall_errors``, ``firewall_ruleset``, ``ipvsadm_errors``, ``monitor_configuration``,
    ``monitor_errors``, ``nginx_certificates``, ``nginx_configuration``, ``nginx_errors``, ``php_errors`` and
    ``php_pools`` are no longer used by the roles. They keep working, but get no new options. Use the playbook
    ``validate`` to check variables.
security_fixes:
  - >-
    Secrets no longer appear in messages: credentials in a git URL, which were on a command line too, ldirectord's
    ``passwd`` and ``secret`` in the report of ``adopt``, and values or arguments in errors of the inventory.
  - >-
    apache role - in an application's virtual host only scripts that root owns run. An uploaded script ran if a link in
    the release led to it, such as Laravel's ``public/storage``.
  - >-
    apache role - in an application's virtual host, a rule of ``access`` for ``/admin`` also holds for
    ``/index.php/admin``.
  - >-
    apache and nginx roles - an ``.htaccess`` that denies access applies in an application's ``shared`` and ``local``
    folders. DokuWiki's pages and MediaWiki's deleted files were public.
  - >-
    application role - a file removed from ``files``, or a folder removed from ``local`` or ``shared``, is removed from
    all releases. Files that you removed before this version stay in the live release until the next ``deploy``.
  - >-
    application role - root follows no symlink in a ``local`` folder. Through one, PHP could gain ownership of any
    folder on the server if ``local`` later named a folder inside an earlier one.
  - >-
    monitor role - its nginx runs as ``ha-web-monitor-front``. PHP on the same host could read the hashes of its
    passwords, and act as an operator without a login. If you have given ``www-data`` rights for
    ``monitor_pam_service``, give them to the new user.
  - >-
    nginx role - ``cache`` no longer stores what Apache's ``access`` allows only some addresses to see.
  - >-
    php role - ``/run/php`` belongs to root. ``www-data`` could replace the pid file and the sockets that root creates
    there.
bugfixes:
  - drain, rolling_update - with DR or TUN, a connection that the server had closed could end a drain with
    ``NOT drained``. Connections that were silent for half of ``drain_timeout`` are now reported as idle.
  - >-
    A power loss during or just after a run no longer leaves configuration files empty.
  - >-
    Under a umask of 077 on a node, ``/etc/ansible`` and ``/var/lib/ha-web`` were made with mode 0700. New folders get
    0755. Those that exist are left as they are; ``chmod 755`` them.
  - >-
    A relative ``write_to`` of ``adopt`` or ``audit_json`` of ``audit`` starts where you run Ansible. It started inside
    the collection, and could replace one of its playbooks. ``rehearse_power_off`` and ``rehearse_power_on`` run there
    too.
  - >-
    Drains, the removal of a VIP, the storage watcher and ``ha-web-notify`` no longer fail now and then on a slow or
    busy host.
  - >-
    adopt playbook - an adopted director and its hand-made peer were both master if the router had several VIPs, or a
    password in strict mode. A script keeps its user, the key of ``auth_type AH`` is no longer sent as a password, and
    keywords that keepalived 2 does not know are left out.
  - >-
    apache_configuration filter - returns ``virtual_hosts[].endpoint`` again, as in 0.3.0.
  - >-
    application role - deletes only its own releases, and overwrites no file in a shared folder. ``once`` does not run
    without its shares, and keeps other runs out until it ends.
  - >-
    application role - paths with ``%2F`` reach the application, OPcache caches files whose time was in the future, and
    large sources need little memory. A new PHP user no longer locks the old one out on all servers at once.
  - >-
    audit playbook - a router that tracks something with a positive weight is no finding while all is well. A check's
    ``regex`` with quotes or backslashes is read correctly, also by ``adopt``.
  - >-
    handover role - a director that is also a real server answers its own requests to the VIP. They timed out whenever
    IPVS chose another server.
  - >-
    http_probe module - with a timeout of a second or more, a standstill of the probe between connection and request no
    longer counts as a failed request.
  - >-
    ipvsadm role - no longer fails beside a service with a firewall mark, or without ``/etc/modules-load.d``.
  - >-
    keepalived role - a slow or interrupted change of VRRP settings, or a backup that does not receive the new adverts,
    no longer leaves two masters.
  - >-
    keepalived role - a drained server stays out of a service that is added or renamed. Turning ``ha_web_sync_daemon``
    off stops the daemon, by a restart of one director at a time. keepalived 2.3 accepts commands in ``/bin`` and
    ``/sbin`` that run as root.
  - >-
    monitor role - a range of addresses among a service's ``endpoints`` no longer ends the run.
  - >-
    nfs role - a move no longer skips subfolders called ``lost+found``, ``.snap``, ``#recycle`` and the like, or those
    with a file ``.ha-web-move``. On the new share it deletes and overwrites only what it has copied itself; after an
    abandoned move it could lose uploads.
  - >-
    nfs role - shares mount from nfs-utils 3.1, and from a GlusterFS whose first server is silent. All shares of a lost
    server are unmounted together, and their files get 503, not 404. A request that has a file open then fails too.
  - >-
    nginx role - a request from one of ``nginx_trusted_proxies`` with ``X-Forwarded-Proto: https`` is no longer
    redirected without end, and ``cache`` keeps that proxy's HTTP and HTTPS visitors apart.
  - >-
    nginx and apache roles - passwords, access rules, limits, redirects, rewrite rules and error pages of a site no
    longer apply to ``/health``. They took every server out of the pool, or kept a broken one in.
  - >-
    rehearse_failover playbook - no longer refuses directors that are also real servers, or that have different locales.
  - >-
    site playbook - adding a port or HTTPS no longer leaves a server out of the pool, and a new port of all servers no
    longer takes a service down until the first check. Ports and shares stay until nothing uses them. A director that is
    also a real server no longer resets connections before its nginx listens.
  - >-
    uninstall playbook - no longer purges packages that a host had before by a recommendation, such as ``psmisc`` and
    ``systemd-cryptsetup``. On hosts that 0.4.0 or earlier has deployed it still can, so read ``--check`` first.
