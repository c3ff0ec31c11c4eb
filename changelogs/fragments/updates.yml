---
minor_changes:
  - rolling_update playbook - ``tier=all`` takes each host once, ``update_all`` upgrades all packages, and
    ``update_reboot`` reboots.
