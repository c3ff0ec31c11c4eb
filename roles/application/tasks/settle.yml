# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# On a server whose daemons have just been reloaded, before it returns to the pool.
---
- name: Remove files and links that are no longer declared, and update owners
  lvs.ha_web.release:
    step: settle
    applications: "{{ __application_config.chosen }}"
