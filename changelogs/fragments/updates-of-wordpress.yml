---
major_changes:
  - WordPress gets its minor releases by itself. The service ``ha-web-releases`` fetches them from wordpress.org as
    root, and makes a release on all web servers. PHP gets no right to install code. ``security_releases`` turns that
    off.
minor_changes:
  - The command ``ha-web status`` shows pending updates of WordPress, its plugins and its themes. A security release
    that is not installed is the alert ``HaWebWordpressOutdated``, and a wordpress.org that cannot be asked
    ``HaWebWordpressUnknown``.
  - A source with the live version of WordPress or a later one replaces an update from the dashboard without a question.
breaking_changes:
  - The web servers of a WordPress ask wordpress.org each hour, and install its minor releases. To keep its version as
    it is, give the application ``security_releases`` with ``false`` before you run ``site``. For a site without a way
    out, set ``WP_HTTP_BLOCK_EXTERNAL``.
  - The playbook ``deploy`` stops at a source whose WordPress is an earlier minor release than the live one, unless
    ``dashboard_changes`` is ``prefer_source`` or ``discard``. For a WordPress, it and ``rollback`` need at least half
    of the web servers.
bugfixes:
  - With ``dashboard_installs``, an automatic update of WordPress that was refused once, as during a deploy, was never
    tried again.
  - An update of WordPress from the dashboard dropped the owner's ``.htaccess``, ``.htpasswd`` and ``.user.ini`` in
    ``wp-admin`` and ``wp-includes``.
