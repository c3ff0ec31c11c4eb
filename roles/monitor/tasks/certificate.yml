# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
# With a new key, when its names change or its timer has not renewed it.
- name: Create or renew the monitor's self-signed certificate
  lvs.ha_web.sh:
    cmd: |
      cd {{ __monitor_tls }} && test -s key.pem && test certificate.pem -nt request.conf &&
        openssl x509 -in certificate.pem -noout -checkend {{ 30 * 86400 }} >/dev/null && exit
      echo made
      {{ ansible_check_mode | ternary('exit', 'umask 077') }}
      rm -f certificate.pem && openssl req -x509 -config request.conf -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 \
        -noenc -days {{ __monitor_certificate_days }} -keyout key.pem -out new.pem && mv new.pem certificate.pem
  register: __monitor_certified
  changed_when: __monitor_certified.stdout == 'made'
