# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
minor_changes:
  - >-
    site, deploy, rolling_update, rehearse_failover and uninstall playbooks - a second concurrent run stops before it
    changes anything. The claim of a dead run expires.
  - >-
    application role - when a ``shared`` or ``local`` folder moves, ``application_copy`` copies its files or uses the
    new folder as it is.
breaking_changes:
  - >-
    application role - a change that would leave a folder's files behind is refused: from ``local`` to ``shared`` or
    back, another path, another ``name`` or ``public``. The site showed an empty folder. Add ``-e
    application_copy=true``. ``deploy`` refuses such a change, and one of ``public``, until ``site`` has run.
  - >-
    nfs role - another ``path`` or ``ha_web_storage_root`` for a share that has files is refused while the new folder is
    empty. Copy the files, or add ``-e nfs_copy=false``.
  - >-
    application role - a new path in ``files``, ``shared`` or ``local`` is refused where it would replace files that
    were added to the release or edited by hand. They were deleted.
  - >-
    php role - changing the user of a pool with sessions on a disk or share is refused; rename the pool too. The new
    user could not read the sessions, so visitors got errors.
security_fixes:
  - >-
    application role - a file removed from ``files``, or a folder removed from ``local`` or ``shared``, is removed from
    all releases. Files that you removed before this version stay in the live release until the next ``deploy``.
  - >-
    application role - root follows no symlink in a ``local`` folder. Through one, PHP could gain ownership of any
    folder on the server if ``local`` later named a folder inside an earlier one.
bugfixes:
  - >-
    site playbook - adding a port or HTTPS to a serving cluster no longer ends the run with a server out of the pool.
    Servers also leave the pool for their reload when a service or a director is new, or a service is renamed.
  - >-
    site playbook - nginx keeps a port until the directors no longer send to it: when a service changes to NAT or to
    another port of its servers, and when a server leaves one of its services.
  - >-
    keepalived role - changing the port of all servers of a service no longer takes it down until the first health
    check.
  - >-
    keepalived role - a drained server stays out of a service that is added or renamed.
  - >-
    site playbook - a share that is no longer declared stays mounted until all web servers have been reloaded.
  - >-
    application role - deletes only its own releases, and refuses a folder that another tool has made.
  - >-
    application role - shipped files never overwrite those in a shared folder. A share that is not mounted or cannot be
    listed stops ``once`` and the filling of its folder.
  - >-
    application role - ``once`` keeps other runs out until it ends, also when its own run is killed.
  - >-
    application role - when an application's PHP user changes, ``files`` and ``local`` folders change owner with each
    server's reload. The old user lost access on all servers at once.
  - >-
    application role - the archive for a new server is streamed. With ``become`` it took eight times its size in memory.
  - >-
    site playbook - a PHP pool with a different user no longer fails the run if applications keep sessions on the
    storage host. Their share gets mode 0751. A share that you declare without it is refused before anything is changed.
  - >-
    realserver role - removing a VIP, a tunnel or a NAT route no longer fails now and then with ``Job canceled``, or
    leaves it in the kernel.
