# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Look for another mail server
  lvs.ha_web.sh:
    cmd: |
      test ! -e {{ __mail_record }} || exit 0
      if test -e /usr/sbin/sendmail; then
        dpkg-query --search /usr/sbin/sendmail | cut -d: -f1 | grep . || echo /usr/sbin/sendmail
      elif test -e /etc/postfix/main.cf; then
        echo /etc/postfix
      elif ss --no-header --listening --numeric --tcp 'sport = 25' | grep --quiet .; then
        echo a program at port 25
      fi
  register: __mail_other

- name: Check that Postfix replaces no other mail server
  lvs.ha_web.assert:
    that: __mail_other.stdout | length == 0
    fail_msg: >-
      {{ inventory_hostname }} has a mail server of its own: {{ __mail_other.stdout | trim }}. The mail queue would
      replace it, so nothing was changed. If it is unused, purge it. Otherwise write ha_web_mail_relay: localhost for
      this host, and let that server send to your provider.
