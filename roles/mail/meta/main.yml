# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
galaxy_info:
  author: The lvs.ha_web authors
  description: Queues outgoing mail for a relay with TLS and a login
  license: GPL-3.0-or-later
  min_ansible_version: "2.19"
  platforms:
    - name: Debian
      versions: [bookworm, trixie]
dependencies:
  - role: lvs.ha_web.validate
  - role: lvs.ha_web.packages
