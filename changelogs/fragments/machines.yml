# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
bugfixes:
  - >-
    mariadb role - the check of new settings no longer removes the folder in which Ansible runs its modules. Over SSH
    that is the home folder of the login user. No release had this fault.
  - >-
    uninstall - it no longer purges packages that a host had before by a recommendation, such as ``psmisc`` and
    ``systemd-cryptsetup``. On hosts that 0.4.0 or earlier has deployed it still can, so read ``--check`` first.
  - uninstall - a unit of a purged package no longer stays failed.
  - nfs role - clients can mount the shares of a server with nfs-utils 3.1, and check mode passes without rpcbind.
  - ipvsadm role - it no longer fails on a host without ``/etc/modules-load.d``.
  - exporter role - ``ha-web-notify`` no longer ends when its host is overloaded.
  - rehearse_failover - directors with different locales are no longer refused for IPVS tables that differ.
