# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
major_changes:
  - "acme role - with C(tls: acme) on a site or an application, and C(acme_agree_terms: true), the web servers order
    certificates from Let's Encrypt or another CA and renew them without the controller. Wildcards need
    C(acme_dns_hook)."
minor_changes:
  - monitor role - the alerts C(HaWebCertificateNotRenewed), C(HaWebCertificateMissing) and C(HaWebCertificateNotLoaded)
    tell of certificates by ACME, with the cause.
