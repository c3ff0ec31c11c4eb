---
major_changes:
  - Where the database or storage is replicated, a host with a failing disk, a bad link, no memory, or a mount or PHP
    pool that hangs is put into quarantine, and returns by itself. If you have a firewall of your own, let pings and UDP
    port 336 pass between the hosts. ``ha_web_quarantine`` turns it off. See ``docs/sick-hosts.md``.
minor_changes:
  - "``rehearse_failover`` rehearses a lossy link with ``rehearse_kill=loss``."
bugfixes:
  - A host that was restored from a snapshot served old files, and brought deleted ones back. It now stays out until
    ``site`` has refilled it. Snapshots from before this release are not recognised.
  - A cut link between two members gave the database two writers, and a member that returned over it could stop the
    others.
  - glusterfs role - After a brick was added, a host's self-heal daemon could drop a volume unnoticed. It is now
    restarted.
