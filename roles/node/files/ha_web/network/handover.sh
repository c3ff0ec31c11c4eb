#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# ha-web handover start|stop|status
# shellcheck disable=SC2086,SC2154 # rules and routes are lists of words; the settings assign variables
set -eu

# Of each family what is taken: every packet for a VIP that comes from outside. The host's own requests go out to the
# holder, as everybody's do.
# shellcheck source=/dev/null
. /etc/ha-web/handover.conf
rule="not iif lo lookup $table priority $table"

# Also a reload, which leaves in place what stays.
start() {
    # Where release 0.3 had them.
    ip "$1" route flush table local protocol $table 2>/dev/null || :
    for vip in $3; do
        ip "$1" route replace local "$vip" dev lo table $table
    done
    ip "$1" route show table $table 2>/dev/null | while read -r _ vip _; do
        case " $3 " in *" $vip "*) ;; *) ip "$1" route delete local "$vip" dev lo table $table ;; esac
    done
    if [ -z "$3" ]; then
        ip "$1" rule delete $rule 2>/dev/null || :
    else
        ip "$1" rule list priority $table lookup $table | grep -q . || ip "$1" rule add $rule
    fi
}

stop() {
    ip "$1" rule delete $rule 2>/dev/null || :
    ip "$1" route flush table $table 2>/dev/null || :
    # Added first, it is there to be deleted.
    nft "table $2 ha_web_handover; delete table $2 ha_web_handover"
}

status() {
    [ -n "$3" ] || return 0
    nft list chain "$2" ha_web_handover untracked | grep -q notrack
    ip "$1" rule list priority $table | grep -q .
    for vip in $3; do
        ip "$1" route show table $table type local | grep -qw "$vip"
    done
}

[ "$1" != start ] || nft --file /etc/ha-web/handover.nft
"$1" -4 ip "$ipv4"
"$1" -6 ip6 "$ipv6"
