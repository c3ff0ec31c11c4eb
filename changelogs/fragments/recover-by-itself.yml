# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
breaking_changes:
  - Logs are bounded by size, also those of applications. Each source gets 2% of its disk, at most 1 GiB, and what is
    beyond that is removed within a minute after ``site``. Copy the logs that you must keep before you upgrade.
  - The playbook ``site`` fails if a daemon of the cluster does not stay up. Such a run was green before. Mend what the
    journal in the message shows.
bugfixes:
  - Every daemon of the cluster is restarted however often it ends, also those of NFS and Prometheus. A child that the
    kernel kills for its memory no longer stops its unit.
  - The monitor and ``ha-web status`` report a daemon that is restarted time after time.
  - The unit ``ha-web-keep`` also repairs changed kernel parameters such as ``ip_forward`` and ``rp_filter``,
    flushed routing tables and rules, and a flushed table of nftables. It repeats a repair that has failed, and mends
    the overlay first. It restarts a keepalived whose IPVS table was cleared.
  - Files that a full disk has left half made on replicated storage heal when there is room again. They gave
    ``Stale file handle``, and blocked updates.
  - A folder that several hosts have created in the same moment is healed, if the copies that lose hold no file.
  - A self-heal daemon of GlusterFS that had lost the PID file of a volume never served that volume again.
  - A reload of PHP-FPM that took more than about six seconds, as it does while a long request runs, put the host into
    quarantine. That cut the request off from database and shares, and could fail ``site``.
  - On Debian 13 the quarantine service had no priority, so a host could be taken out for mere overload.
  - The first ``site`` could fail with "not in 'Peer in Cluster' state", as it made volumes while the hosts still
    connected.
  - The watcher of a member ended if it met a statement with binary data, such as a session's, as the writer changed.
    Clients of a writer whose watcher had ended waited for their answers until their own timeout.
  - A client of the database that was lost just before an answer kept its locks for a quarter of an hour, and so could
    shut a visitor out of a session. They are now free after 15 s.
  - The playbook ``status`` failed where a busy host took more than 10 s to report. It now waits 30 s.
  - While the CA is out of reach, ``ha-web-acme`` starts fewer programs in each round.
