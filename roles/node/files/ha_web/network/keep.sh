#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# ha-web keep parameters|watch|end
# What the cluster has put into the kernel of this host stays there, whatever others do: firewalls that begin with
# `flush ruleset`, services of the network that start anew, cables, and files of sysctl.d that come later.
set -u
shopt -s nullglob
# Else systemctl writes to the journal itself, and on a busy host it is gone before journald has seen its unit.
export SYSTEMD_LOG_TARGET=console

units=(ha-web-{firewall,handover,'nat@*','tunnel@*','vip@*','*-filter',overlay}.service)
# The values of kernel parameters, by their files.
declare -A wanted=()
networks=/run/systemd/network
daemon=/run/systemd/networkd.conf.d/ha-web.conf

parameters() {
    # Of several files the last one holds, and hosts are often hardened by a 99-*.conf.
    set -- /{etc,run}/sysctl.d/60-ha-web-*.conf
    (($# == 0)) || /lib/systemd/systemd-sysctl "$@"
}

# Whenever it starts, which each of its upgrades makes it do, systemd-networkd removes what it has not set itself.
networkd() {
    local file
    sed -n 's/^NETWORK_FILE=//p' /run/systemd/netif/links/* </dev/null 2>/dev/null | while read -r file; do
        write "$daemon" ManageForeignRoutes=no ManageForeignRoutingPolicyRules=no
        # Only where there are VIPs: an address of DHCP then stays when its lease has ended. With "static" those of IPv6
        # would go, which are deprecated, so that nobody speaks from them.
        [ ! -e /etc/keepalived/keepalived.conf ] || grep -qs '^KeepConfiguration=' "$file" ||
            write "$networks/${file##*/}.d/ha-web.conf" KeepConfiguration=yes
    done
}

write() {
    local file=$1
    shift
    [ -e "$file" ] || { mkdir -p "${file%/*}" && printf '%s\n' '[Network]' "$@" >"$file"; }
}

in_force() {
    local kind=${1#ha-web-}
    kind=${kind%.service}
    local one=${kind#*@} script=${kind%%@*}
    case $kind in
    # A table that is flushed is still there, and so is its policy.
    firewall) nft list chain inet ha_web input | grep iif ;;
    *-filter) nft list table inet "ha_web_${kind%-filter}" | grep dport ;;
    vip@*) ip -oneline address show dev lo to "$one" | grep . ;;
    # A rehearsal takes it down on purpose.
    overlay) "${0%/*}/overlay.sh" status || systemctl is-active ha-web-rehearsal-down ;;
    # The unit of an earlier release has no settings.
    *) [ ! -e "/etc/ha-web/$script.conf" ] || "${0%/*}/$script.sh" status "$one" ;;
    esac >/dev/null 2>&1
}

# `ip rule flush` takes it too, and no service of the network brings it back.
main_rule() {
    local family rules
    for family in -4 -6; do
        rules=$(ip $family rule list 2>/dev/null) || continue
        [[ $rules == *'lookup main'* ]] || ip $family rule add priority 32766 lookup main
    done
}

# Fails if a repair does, as while the host's own network is down.
look() {
    local unit result=0
    read_parameters
    parameters_hold || parameters
    main_rule
    for unit in $(systemctl list-units --plain --no-legend --state=active "${units[@]}" | overlay_first); do
        in_force "$unit" && continue
        echo "$unit was not in force any more"
        # A run may be stopping it just now, and a reload would cancel that.
        systemctl reload --job-mode=fail "$unit" || result=1
    done
    networkd
    read_parameters
    parameters_hold && return $result
}

# Without it no visitor is served.
overlay_first() { awk '/overlay/ { print $1; next } { others = others " " $1 } END { print others }'; }

# Of the kernel's news. Also a route that is added: ours may need it, or be its copy.
matters() {
    case $1 in
    # Two programs keep their own tables.
    *ha_web_quarantine* | *ha_web_reset*) false ;;
    begin | *Deleted* | '[LINK]'* | '[NETCONF]'* | delete\ table* | delete\ rule*ha_web*) ;;
    '[ROUTE]'*) [[ $1 != *'table local'* ]] ;;
    *) false ;;
    esac
}

read_parameters() {
    local file name value
    wanted=()
    for file in /{etc,run}/sysctl.d/60-ha-web-*.conf; do
        while IFS='= ' read -r name value; do
            # In a name dots and slashes have changed places.
            name=${name//\//|} && name=${name//.//} && name=/proc/sys/${name//|/.}
            [[ ! -f $name ]] || wanted[$name]=${value//[[:space:]]/}
        done <"$file"
    done
}

# The kernel announces only few changes of parameters. This starts no process, so it can run each second.
parameters_hold() {
    local name value
    for name in "${!wanted[@]}"; do
        read -r value <"$name" && [[ ${value//[[:space:]]/} == "${wanted[$name]}" ]] || return
    done
}

# keepalived does not notice `ipvsadm --clear`, and a reload adds nothing. It may empty the table itself for a moment.
refill_ipvs() {
    local file checker='' lines
    for file in /run/{,keepalived/}checkers.pid; do [[ ! -f $file ]] || read -r checker <"$file"; done
    [[ $checker && -f /proc/net/ip_vs ]] || return 0
    mapfile -n 4 lines </proc/net/ip_vs
    if ((${#lines[@]} > 3)); then
        filled_by=$checker empty=0
    elif [[ $checker == "${filled_by:-}" ]] && ((++empty == 2)); then
        grep -q '^virtual_server ' /etc/keepalived/keepalived.conf && systemctl is-active --quiet keepalived || return 0
        echo 'The table of IPVS was cleared'
        systemctl restart --no-block --job-mode=fail keepalived
    fi
}

# SECONDS jumps with the clock.
tick() { IFS=. read -r now _ </proc/uptime; }

case $1 in
parameters) parameters ;;
watch)
    systemd=$NOTIFY_SOCKET
    unset NOTIFY_SOCKET
    # After a look that has failed the next is due, each time later.
    due='' pause=1
    {
        echo begin
        ip monitor label link address route rule netconf &
        # The nft of Debian 13 does not understand `monitor destroy`.
        for what in tables rules; do ! command -v nft >/dev/null || nft monitor "$what" & done
        wait
    } | while read -rt 1 line || (($? > 128)); do
        tick
        if ((now >= ${alive:-0})); then
            NOTIFY_SOCKET=$systemd systemd-notify WATCHDOG=1 && alive=$((now + 50))
            # A run may have added some.
            read_parameters
        fi
        if ! matters "$line"; then
            ((now > ${polled:-0})) || continue
            polled=$now
            refill_ipvs
            if [[ $due ]]; then ((now >= due)) || continue; else parameters_hold && continue; fi
        fi
        # A change comes in many lines: the look comes when they pause, or after 2 s.
        until=$((now + 2))
        while ((now < until)) && read -rt 0.1 _; do tick; done
        if look; then due='' pause=1; else due=$((now + pause)) pause=$((pause < 30 ? 2 * pause : 60)); fi
    done
    ;;
end) rm -f $networks/*.d/ha-web.conf $daemon ;;
esac
