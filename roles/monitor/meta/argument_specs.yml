# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
argument_specs:
  main:
    short_description: The monitor, a page that shows the whole cluster and manages it
    version_added: 0.3.0
    description:
      - Serves a page over HTTPS on which logged-in users see the state of every node, drain servers and move VIPs.
      - The page runs on the hosts of the group C(monitor), or else on the directors. Any other director runs only the
        service, which carries out the page's actions there.
    options:
      monitor_users:
        description:
          - Who may log in, a list of mappings with C(name), C(role), which is C(operator) or C(viewer), and
            C(password) or C(password_hash).
          - Without any, the first run creates the operator C(admin) and shows its generated password once.
        type: list
        elements: dict
        default: []
      monitor_names:
        description: DNS names under which browsers open the page, beside addresses and the host's own name.
        type: list
        elements: str
        default: []
      monitor_certificate:
        description: Certificate of the page, with its chain, in PEM or as a path on the controller. Without it
          each host creates a self-signed one.
        type: str
        default: ""
      monitor_key:
        description: The key of O(monitor_certificate), in PEM or as a path on the controller.
        type: str
        default: ""
      monitor_pam_service:
        description: A file in C(/etc/pam.d) on the nodes that decides who may log in, in place of passwords of
          O(monitor_users), which then only assigns roles.
        type: str
        default: ""
      monitor_retention:
        description: How long Prometheus keeps metrics.
        type: str
        default: 15d
      monitor_retention_size:
        description: How much disk space the metrics may take. The oldest are deleted first.
        type: str
        default: 1GB
      monitor_alertmanagers:
        description: Where Prometheus sends its alerts, C(HOST:PORT) of Alertmanagers of your own.
        type: list
        elements: str
        default: []
      monitor_mail:
        description:
          - Who gets a mail when a fault lasts, and when it is over. An address such as C(ops@example.org), or a list.
          - Or a mapping with C(to), and optionally C(from). Mail goes through C(ha_web_mail_relay), or else the host's
            own mail server. C(relay) names another one, with C(port), C(user), C(password), C(tls) and C(ca).
        type: raw
        default: ""
        version_added: 0.5.0
      monitor_webhook:
        description:
          - A secret URL that gets the same messages as O(monitor_mail).
          - Or a mapping with C(url), and optionally a bearer C(token) and C(format), which is C(slack), C(discord),
            C(ntfy) or C(json).
        type: raw
        default: ""
        version_added: 0.6.0
      monitor_reminder:
        description: How often mail and webhook remind of faults that last, such as C(30m), C(4h) or C(1d), or C(false).
          One value, or one for each severity.
        type: raw
        default: {critical: 4h, warning: 24h}
        version_added: 0.6.0
      monitor_heartbeat:
        description:
          - A secret URL outside the cluster that is requested as long as visitors get their pages.
          - Or a mapping with C(url), and optionally a bearer C(token), C(interval) (60 seconds) and C(pages), the URLs
            that must work. By default that is one page of each application.
        type: raw
        default: ""
        version_added: 0.6.0
  secret:
    short_description: Load the monitor's secret, and derive that of the web servers
    version_added: 0.3.0
    description:
      - To be run before the role P(lvs.ha_web.exporter#role) is applied to web servers. It contacts the hosts of the
        role C(monitor), also where they are not in the play, and writes nothing.
    options: {}
  uninstall:
    short_description: Uninstall the monitor
    version_added: 0.3.0
    description:
      - Removes the service, its nginx, the page, history, action log, users, secret and certificates.
    options: {}
