---
security_fixes:
  - Database dumps, archives of backups, copies of scripts and the folders of backup plugins get 403 on all sites.
  - Uploaded HTML is a download, and scripts in uploaded SVG and XML do not run.
  - In an application, the denials of an ``.htaccess`` hold in every folder below the document root. Among uploads,
    rewrite rules that guard a folder close it, and no ``.htaccess`` cancels the rules of the document root.
  - Only ``nginx_trusted_proxies`` can send ``Forwarded``, ``X-Forwarded-Host``, ``X-Original-URL``,
    ``CF-Connecting-IP`` and their like. A stranger could put links of their own into cached pages.
  - Caches serve an expired page only while the application fails. A withdrawn page could stay for ever.
  - With ``cache``, the kind ``wordpress`` obeys ``DONOTCACHEPAGE``, defines ``WP_CACHE``, and stores no page under
    WooCommerce's geolocation or known plugins that restrict access by address.
minor_changes:
  - The keys ``vary_headers`` and ``vary_cookies`` of an application give each value a cached page of its own.
  - The search for ``.htaccess`` files also names what rewrite rules guard. With the monitor it runs every five minutes,
    and raises the alert ``HaWebHtaccessIgnored``.
breaking_changes:
  - To go on serving a dump, or HTML from a folder of uploads, list its path in ``published`` of the application or the
    virtual host.
  - If a site behind a CDN reads headers such as ``CF-Connecting-IP`` or ``CF-Visitor``, list the CDN in
    ``nginx_trusted_proxies``.
