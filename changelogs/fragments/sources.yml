# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
bugfixes:
  - >-
    apache_configuration filter - returns ``virtual_hosts[].endpoint`` again, as in 0.3.0.
  - >-
    nfs - a move copies subfolders called ``lost+found``, ``.snap``, ``#recycle`` and the like, and those that contain a
    file ``.ha-web-move``. They were skipped silently.
  - >-
    nfs - on the new share, a move deletes and overwrites only what it has copied itself. A share that went into use
    after an abandoned move could lose its uploads to a later move. An unfinished copy made by 0.4.0 is not resumed;
    empty the new share first.
  - >-
    application - no file of a release has a time in the future. OPcache did not cache the files of a zip that was just
    made east of Greenwich.
  - >-
    application - the controller's memory no longer grows with the size of a file, and hard links in a tar archive no
    longer take quadratic time.
  - >-
    adopt - a relative ``write_to`` starts where you run Ansible. It started inside the collection, and could replace
    one of its playbooks.
  - >-
    audit - a relative ``audit_json`` starts where you run Ansible, not inside the collection.
  - >-
    rehearse_failover - ``rehearse_out`` may begin with ``~``, and a folder that exists keeps its mode.
    ``rehearse_power_off`` and ``rehearse_power_on`` run where you run Ansible.
security_fixes:
  - >-
    application - credentials in a git URL appear in no message and on no command line.
  - >-
    adopt - ldirectord's ``passwd`` and ``secret`` are reported without their values.
  - >-
    Inventory errors show the keys of a misplaced list or mapping without its values, and a command without its
    arguments. An application that was nested in a list had all its ``files`` printed.
breaking_changes:
  - >-
    application - paths with ``export-ignore`` are left out of a git source. Remove the attribute from what the site
    needs.
  - >-
    application - a source is refused if it holds more than 4 GiB, more than 250,000 files and folders, or a pointer of
    Git LFS in the place of a file.
  - >-
    application - in a git URL with a password or a port, write an ``@`` in the path as ``%40``. A URL with credentials
    needs git 2.31 on the controller.
