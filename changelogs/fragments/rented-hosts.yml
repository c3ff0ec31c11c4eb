---
major_changes:
  - The cluster runs on rented hosts. ``ha_web_overlay`` connects them by WireGuard and makes each director an entrance,
    and ``ha_web_floating_address`` moves an address at Hetzner Cloud, DigitalOcean, AWS, or by hooks. No real provider
    has been tried. See ``docs/rented-hosts.md``.
minor_changes:
  - Replicated storage can begin with one host, and grow to three.
  - Where MariaDB has an AppArmor profile, the roles add their paths to ``/etc/apparmor.d/local/mariadbd``.
bugfixes:
  - Large uploads of WordPress to replicated storage could time out, because PHP wrote them 8 KiB at a time.
  - The summary promises no failover time for a lone host, or for hosts that seem to be in different networks.
  - After the monitor or another role had been removed, a web server that lost its storage could stay in the pool.
