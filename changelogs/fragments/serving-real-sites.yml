---
minor_changes:
  - Applications and kinds can have ``rewrites``, and patterns such as ``*.yml`` in ``private``.
  - Applications may call ``opcache_invalidate()`` and OPcache's other functions while all pools have one user.
    ``opcache_api`` allows or forbids it for one. The memory for interned strings grows with the OPcache.
  - nginx knows the types of ``.mjs``, ``.webmanifest``, ``.ttf``, ``.vtt`` and others, and compresses modules,
    WebAssembly and the scripts that Apache serves.
bugfixes:
  - Downloads from PHP keep their ``Content-Length``, so that clients notice one that is cut short.
  - Server-sent events from PHP arrive while the script runs.
  - A path in ``hold`` also holds the pages that a front controller answers.
  - From its next restart, Apache no longer logs each ignored directive of an ``.htaccess`` for each request.
