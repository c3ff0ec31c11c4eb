#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# uacme calls this for each challenge that the CA offers: hook METHOD TYPE NAME TOKEN VALUE
test "$2" = "$HA_WEB_CHALLENGE" || exit 1
# nginx answers those of HTTP by itself.
test "$2" = dns-01 || exit 0
# Its output may hold secrets, and uacme's is shown by the monitor.
systemd-cat --identifier=ha-web-acme-hook "$HA_WEB_DNS_HOOK" "$@" && exit
status=$?
test "$1" != begin || echo "the DNS hook has exited with $status"
exit $status
