# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
major_changes:
  - >-
    Three hosts in the group ``replicated_storage`` keep three copies of all shares, by GlusterFS. They may be the web
    servers, so that three hosts carry a whole site. See ``docs/storage.md``.
minor_changes:
  - >-
    ``validate``, the summary of ``site`` and the monitor name each single point of failure. The monitor also says when
    the next loss can be one too many.
  - rehearse_failover - ``rehearse_node`` breaks any host that has a stand-in.
  - >-
    A director that is also a real server drains itself when it shuts down. It tells the other directors at TCP port
    8849, which a firewall of your own must allow between them.
bugfixes:
  - >-
    On GlusterFS, what was written under a lock could be lost, such as updates of PHP's sessions. Shares of that type
    are now mounted with ``direct-io-mode=enable``, and ``site`` warns with the options that their volumes need.
  - >-
    On Debian 12, PHP's slow log deadlocked requests that waited over 5 s for a session on GlusterFS. Web servers with
    such a share now have no slow log, unless a pool sets ``slow_log_timeout``.
  - >-
    A GlusterFS mount can hang when processes that wait for a lock are killed. On volumes that you manage yourself, set
    ``client.event-threads`` to 32.
  - A share on GlusterFS could not be mounted while its first server was silent.
  - Several slow mounts could keep the storage watcher from starting, which ended the run.
  - A director that is also a real server could reset connections when it took the VIP before its nginx listened.
  - >-
    A director that had been cut off could refuse clients on its return. With several directors and direct routing or
    tunnels, a service without a server now lets its first TCP clients wait for 5 s before it refuses them.
  - rehearse_failover - it refused directors that are also real servers.
