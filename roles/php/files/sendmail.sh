#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
if test -e /var/lib/ha-web-copy; then
  echo 'sendmail: no mail is sent, because this cluster is a copy.' >&2
  exit 77
fi
# The envelope's sender is that of -f, or else of the header From, or else the user. msmtp takes only one of these ways.
set -- --file=/etc/ha-web-sendmail.conf "$@"
for argument; do
  case $argument in -f* | --from*) exec /usr/bin/msmtp "$@" ;; esac
done
headers=
while IFS= read -r line || test -n "$line"; do
  headers="$headers$line
"
  case $line in
    [Ff][Rr][Oo][Mm]:*) set -- --read-envelope-from "$@" && break ;;
    '' | [[:space:]]) break ;;
  esac
done
{ printf %s "$headers" && cat; } | /usr/bin/msmtp "$@"
