# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
minor_changes:
  - >-
    ha_web_applications - ``user: true`` gives an application a user of its own, with its pool, sessions, shares and
    folders. ``site`` adds, changes or removes it on a serving site. Once an application has one, only nginx, Apache and
    root reach the sockets in ``/run/php``.
security_fixes:
  - >-
    nginx role - its workers, which hold the keys of TLS, run as ``ha-web-nginx`` and no longer as PHP's ``www-data``.
    They keep the group ``www-data``. Give that group access to files that they serve and that only the user
    ``www-data`` could read, and give ``ha-web-nginx`` the folders of caches that you declare in ``raw``. The page cache
    begins empty in ``/var/cache/ha-web-nginx``; remove ``/var/cache/nginx``.
  - >-
    application role - other users can no longer read ``local`` and ``writable`` folders, which hold logs and cached
    secrets. Apache reads the public ones by its new group ``ha-web-httpd``, whose number 60999 must be free.
