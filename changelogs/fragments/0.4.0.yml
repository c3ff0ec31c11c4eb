# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
release_summary: >-
  Applications with releases and rollbacks, shares on filers and GlusterFS that move with their files, several clusters
  in one inventory, and web servers that reload one at a time. Read the porting guide before you upgrade.
breaking_changes:
  - "ha_web_virtual_services - port 443 is refused unless a site of ``nginx_sites`` has ``tls``, or the service has a
    ``check``. Give a site ``tls``; write ``check: https`` if only the run knows the sites, or ``http: false`` for
    another daemon."
  - "php role - a size with a unit that PHP does not know is refused: PHP read ``memory_limit: 128MB`` as 128 bytes.
    Write ``128M``. So is an unknown level in ``error_reporting``."
