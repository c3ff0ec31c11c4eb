# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
argument_specs:
  main:
    short_description: Replicated storage by GlusterFS
    version_added: 0.5.0
    description:
      - Runs GlusterFS from Debian's packages on the three hosts of the group C(replicated_storage), with a volume of
        three copies for each share. Only the shares' clients can connect.
      - Replaces a host or a disk that is lost. Bricks restart one host at a time, and only when all files are healed.
        No brick is ever deleted. See C(docs/storage.md).
    options:
      glusterfs_root:
        description:
          - The folder that has a host's bricks, on ext4 or XFS. Best on a disk of its own.
          - To move the bricks, change it for one host in each run.
        type: str
        default: /srv/ha-web/bricks
      glusterfs_disk_reserve:
        description:
          - The percentage of the disk that GlusterFS leaves free, from 1 to 50. All three disks fill at the same time,
            and the database may be on them.
        type: int
        default: 5
      glusterfs_heal_timeout:
        description: Seconds that a run waits until all copies are equal. Healing goes on afterwards.
        type: int
        default: 3600
      glusterfs_new_shares:
        description: Whether shares may begin empty although the cluster seems to have had their files. For C(-e).
        version_added: 0.6.0
        type: bool
        default: false
  uninstall:
    short_description: Uninstall GlusterFS, and keep the bricks
    version_added: 0.5.0
    description:
      - Removes units, packet filter and packages. The bricks stay, and the volumes' definitions in
        C(/var/lib/glusterd.uninstalled). The next deployment serves them again.
    options: {}
