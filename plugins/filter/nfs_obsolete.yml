# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
DOCUMENTATION:
  name: nfs_obsolete
  short_description: The mount units that go now
  version_added: 0.5.0
  author: The lvs.ha_web authors (@lvs)
  description: Internal to the role C(nfs); it may change in any release.
  positional: declared, later
  options:
    _input:
      description: RV(lvs.ha_web.nfs_info#module:units).
      type: list
      required: true
    declared:
      description: The units of C(nfs_mounts).
      type: list
      required: true
    later:
      description: Whether those stay for now that are not in the way of a declared one.
      type: bool
      required: true

EXAMPLES: |
  result: "{{ nfs.units | lvs.ha_web.nfs_obsolete(units, true) }}"

RETURN:
  _value:
    description: Those of the input.
    type: list
