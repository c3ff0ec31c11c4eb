---
major_changes:
  - With ``dashboard_installs``, WordPress installs and updates plugins, themes, languages and itself from its
    dashboard, by WP-CLI and automatically. Each change is a release, which ``deploy`` keeps. See ``docs/dashboard.md``.
  - A web server that has missed a release or a switch of maintenance fetches it from another, and returns to the pool
    by itself. If you have a firewall of your own, let TCP and UDP port 337 pass between the web servers.
minor_changes:
  - The playbook ``releases`` lists the releases that the servers have kept.
  - A release is refused if a page of ``warm`` is empty or breaks off, and was whole before.
bugfixes:
  - All servers requested the pages of ``warm`` at once, so a plugin could migrate the database several times. One
    server now goes first, and a refused release says that the database may have changed.
