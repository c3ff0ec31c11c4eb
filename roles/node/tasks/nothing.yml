# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# For the plays of site, which set __prepared. A task that is skipped would still take time, and a line for each host.
---
- name: Nothing is left to do
  block: []
