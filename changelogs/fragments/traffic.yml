---
major_changes:
  - nginx serves an application's public uploads from the host's own brick, or from a cache. A file that is overwritten,
    deleted or newly protected can be served for up to 5 s more. ``fast_uploads`` turns this off, or on in spite of
    ``allow_override``. If you filter packets yourself, open TCP port 24099 between the hosts of replicated storage.
minor_changes:
  - An edit in WordPress purges the page cache of all servers. Other applications touch ``${HA_WEB_PURGE}``.
  - The page cache ignores tracking cookies and campaign parameters, and PHP does not see them in requests whose page
    could be stored. ``ignored_cookies`` and ``ignored_parameters`` name more. Of many visitors who miss a page, one
    fetches it.
  - PHP's sessions can be kept in the cluster's database, with the ``store`` of ``php_sessions``.
  - PHP's workers, OPcache and MariaDB's connections are sized by host and applications. Hosts with little memory get
    fewer than 16 workers unless you set ``max_children``. The monitor reports a full OPcache.
  - Apache has 300 threads in one process, of which a third is kept for shared files. The first run of ``site`` restarts
    it on each drained server, and mounts uploads on GlusterFS anew.
  - The database frees the locks of a client whose host has been silent for 15 s.
bugfixes:
  - Requests for which Apache has no worker wait in a queue. They got 502, as did parts of a large gallery.
  - Health checks get the processor before pages, so that overload does not eject servers. nginx runs with the nice
    value -5; PHP's pools, tasks and workers with 5.
  - Simultaneous first uploads of a month succeed in WordPress, which gets the must-use plugin "Shared uploads".
    On replicated storage they could leave the month's folder in split brain.
