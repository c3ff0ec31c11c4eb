# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
bugfixes:
  - >-
    mariadb role - the check of new settings no longer removes the folder in which Ansible runs its modules. Over SSH
    that is the home folder of the login user. No release had this fault.
  - rehearse_failover - directors with different locales are no longer refused for IPVS tables that differ.
