# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
DOCUMENTATION:
  name: files_below
  short_description: Checksums of the files in a directory on the controller (deprecated)
  version_added: 0.3.0
  author: The lvs.ha_web authors (@lvs)
  description: Includes subdirectories, except Python's caches.
  options:
    _input: {description: The directory., type: path, required: true}

EXAMPLES: |
  checksums: "{{ (role_path ~ '/files/page') | lvs.ha_web.files_below }}"

RETURN:
  _value: {description: The SHA-256 of each file by relative path; empty if the directory is missing., type: dict}
