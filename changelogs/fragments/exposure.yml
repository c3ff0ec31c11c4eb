---
security_fixes:
  - >-
    apache - in an application's virtual host only scripts that root owns run. An uploaded script ran if a link in the
    release led to it, such as Laravel's ``public/storage``.
  - >-
    apache, nginx - an ``.htaccess`` that denies access applies in an application's ``shared`` and ``local`` folders.
    DokuWiki's pages and MediaWiki's deleted files were public. If such a file has no effect, ``site`` and ``deploy``
    warn, and name the setting that protects the folder.
  - >-
    php - ``/run/php`` belongs to root. ``www-data`` could replace the pid file and the sockets that root creates there.
breaking_changes:
  - >-
    apache - in an application's virtual host, scripts that root does not own get 403, also below ``aliases``. Give them
    to root, or set ``no_php: []``.
  - >-
    apache - in an application's ``shared``, ``local`` and ``no_php`` folders, the access directives of an ``.htaccess``
    apply even with ``allow_override: None``, and its other directives are ignored even with ``All``. If rewrite rules
    there may protect files, the run warns. ``no_php: []`` applies them again. Such a file can override a
    ``<Directory>`` in ``raw``, so protect a site with ``access`` or ``<Location>``.
  - >-
    nginx - ``/health`` is public even where ``raw`` protects the site, and its pool no longer gets the request's
    method, arguments, headers or body. ``ssl_verify_client on`` and ``ssl_reject_handshake on`` are refused for a site
    that the directors check over TLS, where every check failed.
  - >-
    php - a ``path`` of local sessions is refused if a pool can write to a folder above it. Root would follow a link
    there.
minor_changes:
  - >-
    apache - the entry point ``htaccess`` warns of ``.htaccess`` files that deny access and have no effect.
bugfixes:
  - >-
    nginx, apache - passwords, access rules, limits, redirects, rewrite rules and error pages of a site no longer apply
    to ``/health``. They took every server out of the pool, or kept a broken one in.
