# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
acme_agree_terms: false
acme_directory: https://acme-v02.api.letsencrypt.org/directory
acme_email: ""
acme_external_account: {}
acme_challenge: http
acme_dns_hook: ""
acme_environment: {}
acme_key_generation: 1
acme_interval: 900
