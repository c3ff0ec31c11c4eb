---
minor_changes:
  - backup - A web server with a healed copy of a replicated share backs that up from its own disk, not through the
    mount.
  - backup - Restores and verifications read whole packs, with far fewer requests. Files pass through
    ``/var/lib/ha-web-backup``, where the largest must fit with 512 MiB to spare.
  - backup - ``ha-web-backup repair`` repairs a repository whose storage has lost or changed data.
bugfixes:
  - backup - A backup that a reboot or its time-out stops unlocks the repository, if that answers within 5 s.
    The next one waited for 30 minutes.
  - backup - After damaged data had been found, the next backups succeeded and were unreadable too. They now fail
    until the repository is repaired.
  - backup - With restic 0.18 an S3 bucket that does not exist is created, as with 0.14.
  - backup - Snapshots of failed attempts are removed, so they are not restic's ``latest``.
