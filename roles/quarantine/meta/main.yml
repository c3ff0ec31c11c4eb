# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
galaxy_info:
  author: The lvs.ha_web authors
  description: Takes a sick or outdated host out of service
  license: GPL-3.0-or-later
  min_ansible_version: "2.19"
  platforms:
    - name: Debian
      versions: [bookworm, trixie]
dependencies:
  - role: lvs.ha_web.validate
  - role: lvs.ha_web.packages
