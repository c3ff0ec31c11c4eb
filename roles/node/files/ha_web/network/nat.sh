#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# ha-web nat start|stop|status TABLE_ADDRESS_PROTOCOL_PORT_GATEWAY
# What is sent from there goes through the gateway; protocol (a number) and port may be 0, which is any.
# shellcheck disable=SC2086,SC2154 # rules and routes are lists of words; the settings assign variables
set -eu
export LC_ALL=C

# Whom the host answers directly: directors, which ask it for its health, and those that speak to it without a VIP.
# shellcheck source=/dev/null
. /etc/ha-web/nat.conf

action=$1
IFS=_
set -- $2
unset IFS
table=$1 address=$2 protocol=$3 port=$4 gateway=$5

case $address in
*:*) family=-6 ;;
*) family=-4 ;;
esac
what="lookup $table priority $table"
[ "$port" = 0 ] || what="sport $port $what"
[ "$protocol" = 0 ] || what="ipproto $protocol $what"

# A daemon of UDP that is bound to no address sends before it knows its own: the route decides about that.
rules() {
    echo "from $address $what"
    [ "$family $protocol" != "-4 17" ] || [ "$port" = 0 ] || echo "from 0.0.0.0/32 $what"
}

directly() {
    for one in $direct; do
        case $one in
        *:*) [ $family = -4 ] || echo "$one" ;;
        *) [ $family = -6 ] || echo "$one" ;;
        esac
    done
}

case $action in
start)
    ip $family route replace default via "$gateway" table "$table"
    # Also a reload, which leaves in place what stays.
    ip $family route show table "$table" | sed --quiet 's/^throw \([^ ]*\).*/\1/p' | while read -r one; do
        directly | grep -qxF "$one" || ip $family route delete throw "$one" table "$table" 2>/dev/null || :
    done
    for one in $(directly); do
        ip $family route replace throw "$one" table "$table"
    done
    rules | while read -r rule; do
        if ip $family rule add $rule 2>&1 | grep -v 'File exists'; then exit 1; fi
    done
    ;;
stop)
    rules | while read -r rule; do
        ip $family rule delete $rule 2>/dev/null || :
    done
    ip $family rule list lookup "$table" | grep -q . || ip $family route flush table "$table" 2>/dev/null || :
    ;;
status)
    rules | while read -r rule; do
        ip $family rule list $rule | grep -q .
    done
    ip $family route show table "$table" default via "$gateway" | grep -q .
    for one in $(directly); do
        ip $family route show table "$table" type throw "$one" | grep -q .
    done
    ;;
esac
