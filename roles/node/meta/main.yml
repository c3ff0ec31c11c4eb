# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
galaxy_info:
  author: The lvs.ha_web authors
  description: Internal. Installs the command ha-web
  license: GPL-3.0-or-later
  min_ansible_version: "2.19"
  platforms:
    - name: Debian
      versions: [bookworm, trixie]
# Otherwise the tags of the first role that wants it would decide for all others.
allow_duplicates: true
dependencies: []
