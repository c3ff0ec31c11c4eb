# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
__mail_steps:
  - file: {path: /etc/postfix, state: directory}
  - template: {src: login.j2, dest: /etc/postfix/ha-web-login, mode: "0600"}
    secret: true
    read_by: ha-web-mail
  - copy: {content: "{{ __mail_config.ca }}", dest: /etc/postfix/ha-web-ca.pem}
    when: "{{ __mail_config.ca | length > 0 }}"
    read_by: ha-web-mail
  - template: {src: "{item}.j2", dest: "/etc/postfix/ha-web-{item}"}
    each: [from, deferrals]
    read_by: ha-web-mail
  # Before the package, which would otherwise configure a server for the internet.
  - template: {src: "{item}.j2", dest: "/etc/postfix/{item}"}
    each: [main.cf, master.cf]
    read_by: ha-web-mail
  - apt: {name: [postfix, libsasl2-modules, ca-certificates]}
  # The package's units differ by release, and Debian 12's does not restart Postfix.
  - systemd_service: {name: postfix, masked: true}
  - template: {src: "{item}.j2", dest: "/etc/systemd/system/{item}"}
    each: [ha-web-mail.service, ha-web-mail-queue.timer]
    restarts: [ha-web-mail, ha-web-mail-queue.timer]
  - template: {src: ha-web-mail-queue.service.j2, dest: /etc/systemd/system/ha-web-mail-queue.service}
  - systemd_service: {name: "{item}", state: started, enabled: true}
    each: [ha-web-mail, ha-web-mail-queue.timer]
__mail_role:
  name: mail
  owns:
    - /etc/postfix/ha-web-*
    - /var/lib/prometheus/node-exporter/ha_web_mail_queue.prom
    - /var/lib/ha-web/metrics/ha_web_mail_queue.prom
  users: [postfix]
  groups: [postfix, postdrop]

__mail_config: "{{ lookup('lvs.ha_web.role', 'mail') }}"
__mail_record: /var/lib/ha-web/found/mail
