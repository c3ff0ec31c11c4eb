#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# ha-web keep parameters|watch|end
# What the cluster has put into the kernel of this host stays there, whatever others do: firewalls that begin with
# `flush ruleset`, services of the network that start anew, cables, and files of sysctl.d that come later.
set -u
# Else systemctl writes to the journal itself, and on a busy host it is gone before journald has seen its unit.
export SYSTEMD_LOG_TARGET=console

units='ha-web-firewall.service ha-web-handover.service ha-web-nat@*.service ha-web-tunnel@*.service ha-web-vip@*.service
    ha-web-database-filter.service ha-web-glusterfs-filter.service ha-web-overlay.service'
networks=/run/systemd/network
daemon=/run/systemd/networkd.conf.d/ha-web.conf

parameters() {
    # Of several files the last one holds, and hosts are often hardened by a 99-*.conf.
    set -- /etc/sysctl.d/60-ha-web-*.conf
    [ ! -e "$1" ] || /lib/systemd/systemd-sysctl "$@"
}

# Whenever it starts, which each of its upgrades makes it do, systemd-networkd removes what it has not set itself.
networkd() {
    local file
    sed -n 's/^NETWORK_FILE=//p' /run/systemd/netif/links/* 2>/dev/null | while read -r file; do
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
    firewall) nft list table inet ha_web ;;
    *-filter) nft list table inet "ha_web_${kind%-filter}" ;;
    vip@*) ip -oneline address show dev lo to "$one" | grep . ;;
    # A rehearsal takes it down on purpose.
    overlay) "${0%/*}/overlay.sh" status || systemctl is-active ha-web-rehearsal-down ;;
    # The unit of an earlier release has no settings.
    *) [ ! -e "/etc/ha-web/$script.conf" ] || "${0%/*}/$script.sh" status "$one" ;;
    esac >/dev/null 2>&1
}

look() {
    parameters
    networkd
    # shellcheck disable=SC2086 # patterns for systemctl
    systemctl list-units --plain --no-legend --state=active $units | while read -r unit _; do
        in_force "$unit" && continue
        echo "$unit was not in force any more"
        # A run may be stopping it just now, and a reload would cancel that.
        systemctl reload --job-mode=fail "$unit"
    done
}

# SECONDS jumps with the clock.
tick() { IFS=. read -r now _ </proc/uptime; }

case $1 in
parameters) parameters ;;
watch)
    systemd=$NOTIFY_SOCKET
    unset NOTIFY_SOCKET
    {
        echo begin
        ip monitor link address route rule &
        ! command -v nft >/dev/null || nft monitor tables &
        wait
    } | while read -rt 60 line || (($? > 128)); do
        tick
        ((now < ${alive:-0})) || { NOTIFY_SOCKET=$systemd systemd-notify WATCHDOG=1 && alive=$((now + 50)); }
        # What is added takes nothing away. Two programs keep their own tables.
        case $line in *ha_web_quarantine* | *ha_web_reset*) continue ;; esac
        case $line in *begin* | *Deleted* | *delete* | *'state UP'*) ;; *) continue ;; esac
        # A change comes in many lines: the look comes when they pause, or after 2 s.
        until=$((now + 2))
        while ((now < until)) && read -rt 0.2 _; do tick; done
        look
    done
    ;;
end) rm -f $networks/*.d/ha-web.conf $daemon ;;
esac
