# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
minor_changes:
  - monitor role - a stopped unit of a tier, such as C(nfs-server) on a storage host, is the finding C(unit_down) and
    the alert C(HaWebUnitDown). Nodes report their units as the metric C(ha_web_unit_state).
  - monitor role - the page shows the hosts of every tier, also dedicated monitor hosts and real servers outside the
    group C(web). Some findings are reworded; their codes, alerts and labels are the same.
