#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# A host changes its key without the controller's timing: its peers follow as soon as it greets them with the new one.
#   ha-web overlay-key prepare            makes the next key, and prints its public half
#   ha-web overlay-key expect NUMBER KEY  on each peer; it follows in the background
#   ha-web overlay-key switch
# shellcheck disable=SC2154 # the settings assign variables
set -eu
umask 077
# shellcheck source=/dev/null
. /etc/ha-web/overlay.conf
unit=ha-web-overlay-key

put_in_place() { sync "$1" && mv "$1" "$2" && sync "$keys"; }

case $1 in
prepare)
    wg genkey | cat >"$keys/next.key"
    wg pubkey <"$keys/next.key"
    ;;
expect)
    systemctl stop $unit 2>/dev/null || :
    systemd-run --quiet --collect --unit=$unit --nice=-10 -p RuntimeDirectory=$unit -p RuntimeMaxSec=20min \
        -p "ExecStartPre=/usr/bin/wg set $tunnel peer $3" "$0" follow "$2" "$3"
    ;;
follow)
    read -r old endpoint to address <"$keys/$2.peer"
    until [[ $(wg show "$tunnel" latest-handshakes) == *"$3"$'\t'[1-9]* ]]; do sleep 0.1; done
    wg set "$tunnel" peer "$3" allowed-ips "$to/32" persistent-keepalive 25 peer "$old" remove
    echo "$3 $endpoint $to $address" >"$keys/$2.next"
    put_in_place "$keys/$2.next" "$keys/$2.peer"
    ;;
switch)
    [ "$(find "$keys/next.key" -mmin -10)" ] || { echo 'The peers may have stopped waiting. Run it again.' >&2 && exit 1; }
    put_in_place "$keys/next.key" "$keys/private.key"
    wg set "$tunnel" private-key "$keys/private.key"
    ;;
esac
