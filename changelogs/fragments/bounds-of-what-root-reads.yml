---
security_fixes:
  - >-
    Releases from the dashboard - a path that is more than 40 levels deep is refused, and folders count towards the
    limits. One deep name blocked all later releases. Trees of any depth are now removed and handed over.
  - >-
    The release service gives a caller no process before it has shown the key, so local users cannot keep the other
    servers out. A heartbeat that is sent again is ignored.
  - >-
    A page of ``warm`` is read up to 8 MiB, and for two minutes in all. Of a command's output only the last MiB is kept,
    and root itself ends a command that outlasts ``once_timeout``.
  - >-
    A local user could end the service of the quarantine by the name of a socket, and PHP could end
    ``ha-web-local-reads`` by an ``.htaccess`` with long runs of blanks.
  - >-
    A line of a task's output that begins with ``<0>`` no longer becomes an emergency message in the journal.
bugfixes:
  - >-
    A message that cannot be read no longer ends the services of releases, quarantine, floating address or the page
    cache's lock. A web server that could not list its applications ended the release service of all others.
  - >-
    Reports of other hosts, orders of updates, hooks, and the answers of providers, certificate authorities and
    receivers of alerts have a limit of total time, so one that never ends holds up nothing.
  - >-
    The move of a share stops with the name of a folder that is more than 200 levels deep, not with a traceback.
