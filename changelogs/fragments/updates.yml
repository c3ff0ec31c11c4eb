---
major_changes:
  - With ``ha_web_update_window`` the hosts install Debian's updates and reboot, one at a time and without a controller.
    Without it, pending security updates and reboots are findings. See ``docs/updates.md``.
minor_changes:
  - needrestart no longer restarts the cluster's daemons, and unattended-upgrades neither upgrades them nor reboots.
    They could do so on all hosts at once. Set ``ha_web_update_window``, or use ``rolling_update``.
  - rolling_update playbook - ``tier=all`` takes each host once, ``update_all`` upgrades all packages, and
    ``update_reboot`` reboots.
