# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
monitor_users: []
monitor_names: []
monitor_certificate: ""
monitor_key: ""
monitor_pam_service: ""
monitor_retention: 15d
monitor_retention_size: 1GB
monitor_alertmanagers: []
monitor_mail: ""
monitor_webhook: ""
monitor_reminder: {critical: 4h, warning: 24h}
monitor_heartbeat: ""
