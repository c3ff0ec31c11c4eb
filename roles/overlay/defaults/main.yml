# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
overlay_max_round_trip: 5
overlay_connection_rate: 2000
