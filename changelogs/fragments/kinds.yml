---
minor_changes:
  - New kinds of applications are ``bedrock``, ``wordpress-multisite`` and ``drupal``.
  - A kind can build on another by ``based_on`` and ``moved``. In ``files`` and ``links``, ``null`` takes
    away one of the kind's.
  - WordPress' plugins can write ``wp-content/cache``, ``updraft``, ``wflogs`` and other usual folders, without a
    further share. They become links, and are filled once with what the source has there. Those that an application
    names itself stay as they are.
  - In ``files`` and ``settings``, ``${HA_WEB_HOST}`` is the host of ``url``.
bugfixes:
  - Audit and backups no longer complain of ``MEMORY`` tables, such as that of Wordfence.
  - WordPress showed empty pages after a release, if its theme was in a second folder of themes. Options that have the
    path of a release are now read with that of the running one.
  - Cron and the upgrade of the database reach all sites of a WordPress network, not only the first.
