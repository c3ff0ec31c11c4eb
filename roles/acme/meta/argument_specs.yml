# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
argument_specs:
  main:
    short_description: Certificates for nginx that the web servers order and renew by themselves
    version_added: 0.5.0
    description:
      - "The role P(lvs.ha_web.nginx#role) applies it where a site or an application has C(tls: acme)."
      - Each server name gets a certificate of its own. One web server orders it, and the others take it from that one.
    options:
      acme_agree_terms:
        description: Whether you agree to the CA's terms of service. Nothing is ordered without it.
        type: bool
        default: false
      acme_directory:
        description: The URL of the CA's directory. The default is that of Let's Encrypt.
        type: str
        default: https://acme-v02.api.letsencrypt.org/directory
      acme_email:
        description: The mail address of the account. Some CAs want one.
        type: str
        default: ""
      acme_external_account:
        description: C(key_id) and C(key), if the CA requires an external account binding (EAB).
        type: dict
        default: {}
      acme_challenge:
        description: How the CA validates names, V(http) or V(dns). Wildcards always use V(dns).
        type: str
        default: http
      acme_dns_hook:
        description: The program that sets and removes the TXT records of V(dns), as the text of a script, or as an
          absolute path on the web servers.
        type: str
        default: ""
      acme_environment:
        description: Environment variables of orders, such as the hook's secrets or C(https_proxy).
        type: dict
        default: {}
      acme_key_generation:
        description: Raise it to replace the account and the certificates' key.
        type: int
        default: 1
      acme_interval:
        description: Seconds between the turns of two servers. It must divide a minute, or be minutes that divide an
          hour. Shorten it only for certificates that last less than a day.
        type: int
        default: 900
  uninstall:
    short_description: Uninstall the role
    version_added: 0.5.0
    description:
      - Removes the timer, the program, the keys and the certificates. It revokes nothing.
    options: {}
