# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
# Of a host, in four parts; the filter lvs.ha_web.rehearsal_plan reads it.
__rehearse_read: |
  systemctl is-active keepalived || true
  echo =
  systemd-detect-virt --container || true
  echo =
  ip -json address
  echo =
  ipvsadm --save --numeric | sort

# On directors and the host that is broken; gone with the next boot.
__rehearse_folder: /run/ha-web-rehearsal
__rehearse_watch: ha-web-rehearsal-watch

__rehearse_older_node: "{{ lookup('lvs.ha_web.argument', 'rehearse_node') or '' }}"
__rehearse_node: "{{ (lookup('lvs.ha_web.argument', 'node', of='rehearse_failover') or __rehearse_older_node) | trim }}"
__rehearse_hosts: "{{ (ha_web_topology.groups.directors + [__rehearse_node] | select('in', ha_web_topology.groups.all))
  | unique }}"
__rehearse_options:
  kill: "{{ lookup('lvs.ha_web.argument', 'rehearse_kill') or ('interface' if __rehearse_node else 'keepalived') }}"
  node: "{{ __rehearse_node }}"
  older_node: "{{ __rehearse_older_node | trim }}"
  director: "{{ lookup('lvs.ha_web.argument', 'rehearse_director') or '' }}"
  service: "{{ lookup('lvs.ha_web.argument', 'rehearse_service') or '' }}"
  probe: "{{ lookup('lvs.ha_web.argument', 'rehearse_probe') or '' }}"
  path: "{{ lookup('lvs.ha_web.argument', 'rehearse_path') }}"
  host: "{{ lookup('lvs.ha_web.argument', 'rehearse_host') or '' }}"
  rate: "{{ lookup('lvs.ha_web.argument', 'rehearse_rate') }}"
  timeout: "{{ lookup('lvs.ha_web.argument', 'rehearse_timeout') }}"
  tolerance: "{{ lookup('lvs.ha_web.argument', 'rehearse_tolerance') }}"
  baseline_s: "{{ lookup('lvs.ha_web.argument', 'rehearse_baseline_s') }}"
  settle_s: "{{ lookup('lvs.ha_web.argument', 'rehearse_settle_s') }}"
  down_s: "{{ lookup('lvs.ha_web.argument', 'rehearse_down_s') }}"
  return_s: "{{ lookup('lvs.ha_web.argument', 'rehearse_return_s') }}"
  limit: "{{ ansible_limit | default('') }}"
__rehearse_confirmed: "{{ lookup('lvs.ha_web.argument', 'rehearse_confirm') }}"

# Of a command with its task; what was asserted speaks for itself.
__rehearse_failed: "{{ ansible_failed_task.name ~ ': ' ~ ansible_failed_result.msg ~ ' ' ~ ansible_failed_result.stderr
  if ansible_failed_result.stderr is defined
  else ansible_failed_result.invocation.reason | default(ansible_failed_result.msg)
  | default(ansible_failed_task.name) }}"

__rehearse_here: "{{ '.' | lvs.ha_web.controller_path }}"
__rehearse_out: "{{ lookup('lvs.ha_web.argument', 'rehearse_out') | lvs.ha_web.controller_path }}"
