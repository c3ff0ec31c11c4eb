# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
major_changes:
  - Applications have kinds, which are files that you can copy - ``wordpress``, ``laravel``, ``symfony``,
    ``mediawiki`` and ``dokuwiki``.
    With ``administrator``, WordPress gets its database, ``wp-config.php``, salts and installation.
  - "``cache: true`` caches an application's pages for visitors who are not logged in."
minor_changes:
  - Applications have the new keys ``writable``, ``shared_files``, ``links``, ``each``, ``install``, ``settings``,
    ``secrets``, ``private``, ``access``, ``htaccess``, ``extensions``, ``upload_size``, ``title`` and ``url``.
    If you have a cache such as ``var/cache`` in ``local``, move it to ``writable``.
  - New playbooks ``maintenance``, ``run`` and ``clear_cache``.
  - "``site`` and ``deploy`` request each application at the VIP, and fail if it answers with a server error."
  - The kind ``wordpress`` installs the PHP extensions that WordPress recommends, and takes uploads of 64 MiB unless
    ``ha_web_upload_size`` is set. PHP's limit rises for all sites, nginx's only for that one. A script that you edit
    by hand takes up to two seconds to show (``revalidate``).
  - apache - a rule of ``access`` takes ``users`` with passwords.
  - php - ``opcache.revalidate_path`` is off for applications, unless ``php_settings`` has it.
  - In the short form, a site with ``tls`` adds its port to the virtual service.
bugfixes:
  - Applications get paths with ``%2F``, which Apache answered with 404.
  - A file of a share that is not mounted gets 503, not 404.
  - nfs - all shares of a lost server are unmounted together. Each further share used to add five seconds.
security_fixes:
  - nginx's ``cache`` no longer stores what Apache's ``access`` allows only some addresses to see.
  - In an application's virtual host, a rule of ``access`` for ``/admin`` also holds for ``/index.php/admin``.
