#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# ha-web tunnel start|stop|status DEVICE_VIP_PORT
# Takes packets for the VIP out of the tunnel that ends at the device; the port is that of GUE, or 0.
# shellcheck disable=SC2086,SC2154 # rules and routes are lists of words; the settings assign variables
set -eu

# shellcheck source=/dev/null
. /etc/ha-web/tunnel.conf

action=$1
IFS=_
set -- $2
unset IFS
device=$1 vip=$2 port=$3

# What the server announces to clients: a whole packet must fit into the tunnel.
case $vip in
*:*) family=-6 mss=$mss_ipv6 ;;
*) family=-4 mss=$mss_ipv4 ;;
esac
case $device in
tunl0) module=ipip outer=-4 gue=fou ;;
sit0) module=sit outer=-4 gue=fou ;;
gre0) module=ip_gre ;;
ip6tnl0) module=ip6_tunnel outer=-6 gue=fou6 ;;
ip6gre0) module=ip6_gre ;;
esac
rule="from $vip lookup $table priority $table"

# Of a table, as they are now, in words that can be given back.
routes() {
    ip $family -o route show table "$1" 2>/dev/null | grep -vE '^fe80:| dev lo ' |
        sed -E 's/\\/ /g; s/ (linkdown|dead|expires [0-9]+sec)//g; s/ advmss [0-9]+//; s/ +$//' | sort
}

heard() {
    ip $outer fou show | grep -qw "port $port"
}

case $action in
start)
    modprobe $module
    if [ "$port" != 0 ]; then
        modprobe $gue
        heard || ip $outer fou add port "$port" gue
    fi
    # It takes IPv6 alone, unless told otherwise.
    [ "$device" != ip6tnl0 ] || ip -6 tunnel change ip6tnl0 mode any
    # The client's address is not one that answers would go to through the device. Loose, as the kernel takes the
    # greater of all and the device's own: 0 would not do beside a 1. And loose needs an address there, any.
    sysctl --quiet --write "net.ipv4.conf.$device.rp_filter=2"
    ip link set "$device" up
    ip address replace "$vip" dev "$device"
    routes main | while read -r route; do
        ip $family route replace $route table $table advmss $mss
    done
    ip $family rule list $rule | grep -q . || ip $family rule add $rule
    ;;
stop)
    ip $family rule delete $rule 2>/dev/null || :
    ip $family rule list lookup $table | grep -q . || ip $family route flush table $table 2>/dev/null || :
    ip address delete "$vip" dev "$device" 2>/dev/null || :
    ip -o address show dev "$device" scope global | grep -q . || ip link set "$device" down
    [ "$port" = 0 ] || ip $outer fou del port "$port" 2>/dev/null || :
    ;;
status)
    [ "$port" = 0 ] || heard
    ip -o address show dev "$device" to "$vip" up | grep -q .
    [ "$(cat "/proc/sys/net/ipv4/conf/$device/rp_filter")" = 2 ]
    ip $family rule list $rule | grep -q .
    [ "$(routes main)" = "$(routes $table)" ]
    ! ip $family -o route show table $table | grep -qv " advmss $mss "
    ;;
esac
