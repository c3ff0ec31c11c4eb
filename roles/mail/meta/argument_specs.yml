# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
argument_specs:
  main:
    short_description: Queue outgoing mail for a relay with TLS and a login
    version_added: 0.6.0
    description:
      - Installs Postfix as a null client for C(ha_web_mail_relay). Apply it before the roles php and monitor.
    options: {}
  uninstall:
    short_description: Uninstall the role and restore the node's previous state
    version_added: 0.6.0
    description:
      - Removes Postfix and the password. While mail is in the queue it warns, and removes nothing.
    options: {}
