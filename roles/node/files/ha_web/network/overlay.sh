#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# ha-web overlay start|stop|status
# shellcheck disable=SC2154 # the settings assign variables
set -eu
shopt -s nullglob
# shellcheck source=/dev/null
. /etc/ha-web/overlay.conf
# Of the rules that send replies to their entrance. Each peer has a table: this number, and its own.
priority=213 tables=2130000
everybody=00:00:00:00:00:00
# An entrance forwards the servers' replies, which come from the VIP that it has too.
parameters=(forwarding=1 accept_local=1 rp_filter=2)
# So that ha-web-keep watches them.
parameters_file=/run/sysctl.d/60-ha-web-overlay-interface.conf

mac() { printf '02:68:77:00:%02x:%02x' $(($1 >> 8)) $(($1 & 255)); }

# Each line has: number, key, endpoint, address in WireGuard, address.
peers() {
    for file in "$keys"/*.peer; do
        file=${file##*/}
        echo "${file%.peer} $(<"$keys/$file")"
    done
}

# The kernel makes its two routes only for an address that is new.
give_address() {
    local first=0 part
    for part in ${2//./ }; do first=$((first << 8 | part)); done
    first=$((first >> (32 - prefix) << (32 - prefix)))
    first=$((first >> 24)).$((first >> 16 & 255)).$((first >> 8 & 255)).$((first & 255))
    ip -batch - <<END
address replace $2/$prefix dev $1
link set $1 mtu $3 up
route replace local $2 dev $1 proto kernel src $2
route replace $first/$prefix dev $1 proto kernel src $2
END
}

devices() {
    [ -e "/sys/class/net/$tunnel" ] || ip link add "$tunnel" type wireguard
    wg set "$tunnel" listen-port "$port" private-key "$keys/private.key"
    give_address "$tunnel" "$tunnel_address" 1440
    # With gbp a packet keeps its mark from host to host.
    if [ ! -e "/sys/class/net/$interface" ]; then
        ip link add "$interface" address "$(mac "$number")" \
            type vxlan id 1 local "$tunnel_address" dstport "$vxlan_port" nolearning gbp
        # The synchronisation of connections is still bound to the former interface.
        ! systemctl is-active --quiet keepalived || systemctl restart --no-block keepalived
    fi
    for one in "${parameters[@]}"; do echo "${one#*=}" >"/proc/sys/net/ipv4/conf/$interface/${one%=*}"; done
    mkdir -p "${parameters_file%/*}"
    printf "net.ipv4.conf.$interface.%s\n" "${parameters[@]}" >"$parameters_file"
    give_address "$interface" "$address" "$mtu"
}

add_peer() {
    local table=$((tables + $1))
    wg set "$tunnel" peer "$2" endpoint "$3:$port" allowed-ips "$4/32" persistent-keepalive 25
    bridge fdb append $everybody dev "$interface" dst "$4"
    bridge fdb replace "$(mac "$1")" dev "$interface" dst "$4"
    ip route replace default via "$5" dev "$interface" table $table
    ip rule list priority $priority | grep -qw $table ||
        ip rule add priority $priority from "$vip" fwmark "$1/$host_mask" lookup $table
}

# Removes the rules of all but these peers.
remove_rules() {
    ip rule list priority $priority | grep -oP "from $vip .* lookup \K\d+" | while read -r table; do
        [[ $'\n'$1 == *$'\n'"$((table - tables)) "* ]] && continue
        ip rule delete priority $priority lookup "$table"
        ip route flush table "$table" 2>/dev/null || :
    done
}

# Also a reload, which leaves in place what stays.
start() {
    nft --file /etc/ha-web/overlay.nft
    devices
    peers | while read -ra peer; do add_peer "${peer[@]}"; done
    known=$(peers)
    # A key without addresses may be a peer's next one.
    wg show "$tunnel" allowed-ips | while read -r key addresses; do
        [[ $known == *" $key "* ]] || { [ "$addresses" = '(none)' ] && renewing; } || wg set "$tunnel" peer "$key" remove
    done
    bridge fdb show dev "$interface" | grep ' dst ' | while read -r card _ to _; do
        [[ $known == *" $to "* ]] || bridge fdb delete "$card" dev "$interface" dst "$to"
    done
    remove_rules "$known"
}

renewing() { [ -e /run/ha-web-overlay-key ]; }

stop() {
    rm -f "$parameters_file"
    remove_rules ''
    for device in "$interface" "$tunnel"; do [ ! -e "/sys/class/net/$device" ] || ip link delete "$device"; done
    nft 'table inet ha_web_overlay; delete table inet ha_web_overlay'
}

status() {
    nft list chain inet ha_web_overlay enter | grep -q drop
    [ "$(wg show "$tunnel" public-key) $(wg show "$tunnel" listen-port)" = "$(wg pubkey <"$keys/private.key") $port" ]
    [ "$(<"/sys/class/net/$interface/mtu")" = "$mtu" ]
    for one in "${parameters[@]}"; do [ "$(<"/proc/sys/net/ipv4/conf/$interface/${one%=*}")" = "${one#*=}" ]; done
    routes=$(ip -4 route show table all) rules=$(ip rule list priority $priority)
    allowed=$(wg show "$tunnel" allowed-ips) cards=$(bridge fdb show dev "$interface")
    [[ $routes == *"/$prefix dev $tunnel "* && $routes == *"/$prefix dev $interface "* ]]
    [[ $routes == *"local $tunnel_address dev $tunnel "* && $routes == *"local $address dev $interface "* ]]
    [ "$(grep -c /32 <<<"$allowed")" = "$(peers | wc -l)" ]
    peers | while read -r peer key _ to via; do
        [[ $allowed == *"$key"$'\t'"$to/32"* && $cards == *"$everybody dst $to "* ]]
        [[ $routes == *"via $via dev $interface table $((tables + peer))"* && $rules == *" $((tables + peer))"* ]]
    done
}

"$1"
