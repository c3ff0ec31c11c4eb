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

__rehearse_node: "{{ rehearse_node | default('', true) | trim }}"
__rehearse_hosts: "{{ (ha_web_topology.groups.directors + [__rehearse_node] | select('in', ha_web_topology.groups.all))
  | unique }}"
__rehearse_options:
  kill: "{{ rehearse_kill | default('interface' if __rehearse_node else 'keepalived') }}"
  node: "{{ __rehearse_node }}"
  director: "{{ rehearse_director | default('') }}"
  service: "{{ rehearse_service | default('') }}"
  probe: "{{ rehearse_probe | default('') }}"
  path: "{{ rehearse_path | default('/') }}"
  host: "{{ rehearse_host | default('') }}"
  rate: "{{ rehearse_rate | default(100) }}"
  timeout: "{{ rehearse_timeout | default(0.8) }}"
  tolerance: "{{ rehearse_tolerance | default(0.25) }}"
  baseline_s: "{{ rehearse_baseline_s | default(5) }}"
  settle_s: "{{ rehearse_settle_s | default(2) }}"
  down_s: "{{ rehearse_down_s | default(10) }}"
  return_s: "{{ rehearse_return_s | default(600) }}"
  limit: "{{ ansible_limit | default('') }}"
__rehearse_confirmed: "{{ rehearse_confirm | default(false) | bool }}"

# Of a command with its task; what was asserted speaks for itself.
__rehearse_failed: "{{ ansible_failed_task.name ~ ': ' ~ ansible_failed_result.msg ~ ' ' ~ ansible_failed_result.stderr
  if ansible_failed_result.stderr is defined
  else ansible_failed_result.invocation.reason | default(ansible_failed_result.msg)
  | default(ansible_failed_task.name) }}"

__rehearse_here: "{{ '.' | lvs.ha_web.controller_path }}"
__rehearse_out: "{{ rehearse_out | default('ha-web-rehearsal', true) | lvs.ha_web.controller_path }}"
