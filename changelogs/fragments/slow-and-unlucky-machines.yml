# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
minor_changes:
  - >-
    keepalived role - directors get ``ha-web-vrrp-guard.service``. It runs only while VRRP settings change, and after a
    run that died in such a change.
bugfixes:
  - >-
    keepalived role - a change of VRRP settings that took the controller over a minute left two masters, and ended the
    run with an error about ``ha-web-speak.timer``. The change has no time limit now. If the controller dies, a backup
    stays muted while the master has the old settings, and takes over if the master fails.
  - >-
    keepalived role - a backup that does not receive the master's new adverts is stopped, and no longer becomes a second
    master.
  - >-
    keepalived role - after an interrupted run, a run with ``--limit`` could apply new VRRP settings on one director
    only. This is now refused.
  - >-
    keepalived role - writes ``keepalived.conf`` again where it was deleted under a running keepalived.
  - >-
    ensure - a power loss during or just after a run could leave configuration files empty. Files are on the disk before
    a unit is enabled, started or reloaded. So are track files, kernel parameters and the records for ``uninstall``.
  - >-
    Under a umask of 077 on a node, ``/etc/ansible`` and ``/var/lib/ha-web`` were made with mode 0700. New folders get
    0755. Those that exist are left as they are; ``chmod 755`` them.
  - >-
    rehearse_failover and switchover - the run reports if the measurement ends before a slow controller has finished. An
    interface that a rehearsal takes down comes up again, however slow the director is.
  - >-
    On a busy host, modules could miss the output of a program. A drain then failed with ``Expecting value``.
