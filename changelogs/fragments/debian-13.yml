---
minor_changes:
  - >-
    rolling_update - ``-e tier=all -e update_debian=13`` upgrades a serving cluster from Debian 12 to 13, host by host.
    See ``docs/debian-13.md``.
  - >-
    php - after a change of PHP's version, ``rolling_update`` stops the former PHP-FPM and removes the role's files from
    it. ``site`` refuses the change while the former one runs.
