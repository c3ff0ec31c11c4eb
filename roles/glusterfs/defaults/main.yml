# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
glusterfs_root: /srv/ha-web/bricks
glusterfs_disk_reserve: 5
glusterfs_heal_timeout: 3600
glusterfs_new_shares: false
