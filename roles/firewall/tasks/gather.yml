# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
# Ports that were open stay open until tasks_from close: directors may still send to them.
# sudo drops SSH_CONNECTION, but its parent processes have it. Without nft the kernel cannot be tested yet.
- name: Read the SSH connection, the current ruleset and the kernel's nftables support
  lvs.ha_web.sh:
    cmd: |
      process=$$
      while test "${process:-0}" -gt 1; do
        found=$(sed --null-data --quiet 's/^SSH_CONNECTION=//p' /proc/$process/environ 2>/dev/null)
        test -z "$found" || break
        process=$(sed --quiet 's/^PPid:[[:space:]]*//p' /proc/$process/status)
      done
      echo "$found"
      test ! -e {{ __firewall_file }} || cat {{ __firewall_file }} || exit
      ! command -v nft >/dev/null || nft --check add table inet ha_web
  register: __firewall_host
  failed_when: false
