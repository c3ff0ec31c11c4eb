# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
exporter_collectors:
  - cpu
  - diskstats
  - filefd
  - filesystem
  - loadavg
  - meminfo
  - netdev
  - sockstat
  - stat
  - textfile
  - timex
  - uname
  - vmstat
exporter_peer_secret: ""
exporter_clients: []
