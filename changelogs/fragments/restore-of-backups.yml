---
minor_changes:
  - >-
    backup - a repository at ``ssh:USER@HOST:PATH`` is append-only: root on a host cannot delete its backups. The
    tutorial uses it. ``backups -e prune_now=true`` removes old ones with your own login. With ``sftp:`` the hosts can
    still delete them. To change that, install ``rclone`` and ``restic`` on the server, give the hosts' key the forced
    command of ``docs/backups.md``, write ``ssh:`` for ``sftp:``, and run ``site``. The backups stay.
  - backup - a restore first says which backup it takes, what it replaces, and what newer data that drops.
  - backup - the first backup is made at once. One that fails, is partial or loses its host is repeated.
breaking_changes:
  - >-
    backup - a restore takes another site's backup only by its ID, and ``restore_site`` stops if the newest backup is
    not complete. The error names the IDs for ``restore_from``. Hosts on which ``site`` has run are a site of their own.
bugfixes:
  - backup - a release during a backup no longer makes it partial, or gives it a dump of a migration under way.
  - backup - what a failed restore had backed up first could be taken for the newest backup.
  - backup - a verification passed newer partial backups over.
  - backup - a file that a restore replaces gets the present time, so that nginx and browsers do not keep the former.
  - >-
    A restore and ``database_import`` left the former data in caches. They now empty the page cache, OPcache and APCu,
    and run an application's new command ``flush``, which for WordPress empties the object cache.
  - backup - on Debian 12 an error sometimes lacked the reason that ssh had given.
