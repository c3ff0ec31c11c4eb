# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
minor_changes:
  - rolling_update playbook - ``tier`` also takes ``servers``, ``routers`` and ``storage``.
  - >-
    Tasks and plays have new names, and many messages are reworded. Adjust ``--start-at-task`` and scripts that match
    the output.
  - >-
    php, apache and nginx roles - in a playbook of your own, each role reloads its daemon when it ends, not at the end
    of the play. ``site`` still reloads them together, after all three have accepted their configuration.
  - nginx role - ``nginx_apache_files`` is undefined unless you set it. Without it nginx is configured as before.
deprecated_features:
  - >-
    The filters ``apache_configuration``, ``apache_errors``, ``eaccelerator_configuration``, ``eaccelerator_errors``,
    ``files_below``, ``firewall_errors``, ``firewall_ruleset``, ``ipvsadm_errors``, ``monitor_configuration``,
    ``monitor_errors``, ``nginx_certificates``, ``nginx_configuration``, ``nginx_errors``, ``php_errors`` and
    ``php_pools`` are no longer used by the roles. They keep working, but get no new options. Use the playbook
    ``validate`` to check variables.
bugfixes:
  - nginx role - an empty ``certificate`` or ``key`` gets an error with a remedy, not a traceback.
  - monitor role - a user's ``role`` counts in any case. ``Operator`` was accepted and gave no rights.
  - monitor role - a service with a range of addresses among its ``endpoints`` no longer ends the run with a traceback.
  - >-
    ``scheduler_flags`` count in any case. ``SH-PORT`` was accepted and ignored; it takes effect with the next run.
  - audit and adopt playbooks - a check's ``regex`` with quotes or backslashes is read correctly.
