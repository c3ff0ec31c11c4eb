# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
# Ansible itself may come over that interface: so the host takes it up again without being asked, and goes down only
# when this task has been answered. Static routes and addresses of IPv6 go with a link, and not all hosts bring them
# back.
- name: Take the interface down in one second, for down_s seconds
  ansible.builtin.shell:
    cmd: |
      set -e
      cd {{ __rehearse_folder }}
      kept=/proc/sys/net/ipv6/conf/{{ device }}/keep_addr_on_down
      for kind in boot static dhcp; do
        for family in 4 6; do
          ip -$family route save dev {{ device }} proto $kind >routes$family.$kind || true
        done
      done
      cat >restore <<END
      cd {{ __rehearse_folder }}
      ip link set dev {{ device }} up
      test -e up || date +%s.%N >up
      for kind in boot static dhcp; do
        for family in 4 6; do
          ip -\$family route restore <routes\$family.\$kind || true
        done
      done
      test ! -e $kept || echo $(cat $kept 2>/dev/null || true) >$kept
      END
      test ! -e $kept || echo 1 >$kept
      # One unit, so that up follows down however slow the host is, and however the unit ends.
      systemd-run --quiet --collect --unit=ha-web-rehearsal-down \
        --property='ExecStopPost=/bin/sh {{ __rehearse_folder }}/restore' \
        sh -c 'sleep 1; date +%s.%N >{{ __rehearse_folder }}/down; ip link set dev {{ device }} down
          sleep {{ __rehearse_plan.down_s }}'
  vars:
    device: "{{ __rehearse_plan.device | quote }}"
  delegate_to: "{{ __rehearse_plan.node }}"
  changed_when: true
