# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
argument_specs:
  main:
    short_description: Publish a node's metrics on its management address
    version_added: 0.3.0
    description:
      - Runs Prometheus' node exporter on every node, the nginx and Apache exporters on web servers, and readers of
        keepalived's state and the IPVS table on directors. Web servers with OPcache also publish its metrics.
      - The metrics are meant for the hosts of the monitor and the directors only, see the role
        P(lvs.ha_web.firewall#role).
      - With C(ha_web_monitor=false) in the inventory, the role removes the exporters.
    options:
      exporter_collectors:
        description:
          - The node exporter's collectors. C(filesystem), C(loadavg), C(netdev), C(textfile) and C(time) are always
            enabled, and C(ipvs) on directors, because the monitor needs them.
        type: list
        elements: str
        default:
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
      exporter_peer_secret:
        description:
          - The secret that signs the monitor's requests to clear the opcode cache. At least 32 hexadecimal
            digits, the same on all web servers. The role P(lvs.ha_web.monitor#role) sets it.
          - Without it, a web server only publishes metrics.
        type: str
        default: ""
      exporter_clients:
        description:
          - Addresses or networks that may read the metrics beside the monitor, such as a Prometheus of your own.
          - Where the firewall is on, name them in C(firewall_allow) too.
        type: list
        elements: str
        default: []
        version_added: 0.7.0
  audit:
    short_description: Audit the exporters
    version_added: 0.3.0
    description: For the playbook C(lvs.ha_web.audit).
    options: {}
  uninstall:
    short_description: Uninstall the exporters
    version_added: 0.3.0
    description: Removes exporters and readers, with their packages and users.
    options: {}
