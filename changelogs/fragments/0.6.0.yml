# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
release_summary: |
  To upgrade, make a backup, and then:

  1. In a firewall of your own, let pings, UDP 336, TCP and UDP 337, TCP 8850 and TCP 24099 pass between the hosts.
  2. Behind a CDN, list it in ``nginx_trusted_proxies``. Otherwise its headers are dropped, and its visitors share the
     new limit on logins.
  3. Run ``site`` with all hosts up. It restarts the database's members, Apache and workers in turn, while the site
     serves.
  4. Set ``ha_web_update_window``, or update by ``rolling_update``: unattended-upgrades now leaves the cluster's daemons
     alone.

  The porting guide below has what only some sites need.

  This release runs on rented hosts, installs plugins from WordPress' dashboard, sends mail through a provider, updates
  itself, and takes sick hosts out.
minor_changes:
  - monitor role - the first screen shows backups, certificates and updates, and each host with its jobs.
  - The playbook ``audit`` asks each host once about the files and units of all roles, which makes it faster.
