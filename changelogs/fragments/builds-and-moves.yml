---
minor_changes:
  - An application's ``build`` runs Composer, npm or any command once for a git source. It runs on the controller under
    bubblewrap, with ``build_env`` and without the operator's files, keys and environment.
  - The controller names what a source brings from another host that will not work, also with ``--check``. For WordPress
    these are lost constants, drop-ins, hosters' plugins, rules in ``.htaccess``, backups and plugins' folders.
bugfixes:
  - A first release whose ``.user.ini`` loads a script of another host is refused. It went live with status 500.
