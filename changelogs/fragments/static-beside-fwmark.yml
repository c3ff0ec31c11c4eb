# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
bugfixes:
  - ipvsadm - ``ipvsadm_manage`` no longer fails on a director that has a virtual service with a firewall mark.
