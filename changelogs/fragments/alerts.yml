# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
minor_changes:
  - >-
    monitor role - ``monitor_webhook`` posts alerts to Slack, Mattermost, Discord, ntfy or a receiver of JSON.
    ``monitor_heartbeat`` requests an outside URL as long as visitors get their pages. ``ha-web test-alert`` tries
    them, and mail.
  - >-
    monitor role - faults that last are sent again, critical ones every four hours and warnings daily.
    ``monitor_reminder: false`` turns that off.
  - >-
    monitor role - ``monitor_mail`` takes ``user``, ``password``, ``tls`` and ``ca``. A ``relay`` that has a name, and
    port 587 or 465, now needs TLS with a valid certificate. ``validate`` warns if there is no relay.
bugfixes:
  - monitor role - mail greets its relay with a full name, also on a host that has none.
