# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
galaxy_info:
  author: The lvs.ha_web authors
  description: The arbitrator of a Galera cluster, which votes and stores nothing
  license: GPL-3.0-or-later
  min_ansible_version: "2.19"
  platforms:
    - name: Debian
      versions: [bookworm, trixie]
dependencies:
  # Without a cluster the role has what it is told.
  - role: lvs.ha_web.validate
    when: "'directors' in groups"
  - role: lvs.ha_web.packages
