# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
# Internal. The timer alone would leave the old expiry date of a renewed certificate for up to an hour.
- name: Refresh the certificates' expiry metrics
  lvs.ha_web.sh:
    cmd: if systemctl is-active --quiet ha-web-certificates.timer; then systemctl start ha-web-certificates; fi
