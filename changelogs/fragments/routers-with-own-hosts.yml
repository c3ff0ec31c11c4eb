# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
minor_changes:
  - >-
    A virtual router can have hosts of its own, by the key ``hosts`` in ``ha_web_virtual_routers``, also beside the
    short form. On hosts that are no directors, keepalived runs without IPVS.
