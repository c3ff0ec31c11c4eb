# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
__keepalived_steps:
  install:
    - apt: {name: "{{ ['keepalived', 'nftables'] if __keepalived_director else ['keepalived'] }}"}
    - user: {name: "{{ __keepalived_script_user }}"}
    - file: {path: /etc/systemd/system/keepalived.service.d, state: directory}
    # Operators write into the track files by replacing them.
    - group: {name: ha-web-operators}
      when: &director "{{ __keepalived_director }}"
    - file: {path: "{item}", state: directory}
      when: *director
      each:
        - "{{ __keepalived_track_folder | dirname }}"
        - "{{ __keepalived_track_folder }}"
        - "{{ __keepalived_track_folder }}/servers"
    - file: {path: "{item}", state: directory, group: ha-web-operators, mode: "0775"}
      each: "{{ __keepalived_self.track_files | map('dirname') | unique }}"
    - template: {src: unit.conf.j2, dest: /etc/systemd/system/keepalived.service.d/ha-web.conf}
    - template: {src: reset.service.j2, dest: /etc/systemd/system/ha-web-reset.service}
      restarts: ha-web-reset
      present: *director
    - template: {src: vrrp-guard.service.j2, dest: /etc/systemd/system/ha-web-vrrp-guard.service}
      present: *director
    # keepalived tracks no file whose folder is missing at its start.
    - template: {src: tmpfiles.conf.j2, dest: "{{ __keepalived_tmpfiles }}"}
      present: *director
    # What the Graphic Monitor reads of keepalived.
    - group: {name: "{{ __keepalived_readers }}"}
      when: &monitored "{{ __keepalived_monitored }}"
    - template: {src: "shown.{item}.j2", dest: "/etc/systemd/system/ha-web-keepalived-shown.{item}"}
      each: [path, service]
      restarts: ha-web-keepalived-shown.path
      present: *monitored
    - file: {path: "{{ __keepalived_shown }}", state: absent}
      when: "{{ not __keepalived_monitored }}"
    - systemd_service: {name: ha-web-keepalived-shown.path, state: started, enabled: true}
      present: *monitored
  configure:
    - template:
        src: keepalived.conf.j2
        dest: /etc/keepalived/keepalived.conf
        mode: "0640"
        # As the first process of a namespace: keepalived 2.2.7 takes any other parent than its own for dead and ends
        # itself once it has looked at a script that another user runs.
        validate: unshare --pid --fork keepalived --config-test --use-file %s
      secret: "{{ __keepalived_has_password }}"
      read_by: keepalived
  run:
    # A director with new VRRP settings starts together with the others.
    - systemd_service:
        {name: keepalived, state: "{{ none if __keepalived_vrrp_changed else 'started' }}", enabled: true}
    - systemd_service: {name: ha-web-reset, state: started, enabled: true}
      program: /usr/local/bin/ha-web
      present: *director
    - systemd_service: {name: ha-web-vrrp-guard, enabled: true}
      present: *director
__keepalived_role:
  name: keepalived
  owns: "{{ [__keepalived_track_folder, __keepalived_said, __keepalived_crashed, __keepalived_guard_order,
    __keepalived_shown, __keepalived_fifos.vrrp, __keepalived_fifos.lvs]
    + __keepalived_self.own_routers | map(attribute='mute_file') | map('dirname') | unique }}"
  # keepalived 2.3 writes it.
  replaces: [/etc/iproute2/rt_addrprotos.d/keepalived.conf]
  directories: [/etc/iproute2/rt_addrprotos.d]

# In site a director waits for no other, so one on which nothing differs can leave out the rest of the role.
__keepalived_comparable: "{{ __keepalived_director and __keepalived_in_site | default(false)
  and __keepalived_known.stdout_lines | length > 0 and not keepalived_restart | bool }}"
__keepalived_differs: "{{ __keepalived_compared.changes is truthy or __keepalived_tracked.diff.after is truthy
  or __keepalived_runs.stdout_lines != ['running'] }}"
__keepalived_self: "{{ lookup('lvs.ha_web.role', 'keepalived') }}"
__keepalived_address: "{{ ha_web_topology.nodes[inventory_hostname].address }}"
__keepalived_director: "{{ inventory_hostname in ha_web_topology.groups.directors }}"
__keepalived_monitored: "{{ __keepalived_director and ha_web_topology.monitor.enabled }}"
__keepalived_peers: "{{ __keepalived_self.peers }}"
__keepalived_has_password: "{{ ha_web_topology.virtual_routers | map(attribute='authentication') is any }}"
__keepalived_places: "{{ lookup('lvs.ha_web.role', 'keepalived', heard=[]) }}"
# A director that is a real server too has the VIPs on lo as well.
__keepalived_held: >-
  {{ __keepalived_addresses.stdout | regex_findall('(?m)^[0-9]+: (?!lo )[^ ]+ +inet6? ([^/ ]+)')
  | intersect(__keepalived_self.vips) }}

__keepalived_script_user: keepalived_script
__keepalived_readers: ha-web-exporter
__keepalived_track_folder: "{{ ha_web_topology.standby_file | dirname | dirname }}"
__keepalived_fifos: {vrrp: /run/ha-web/vrrp.fifo, lvs: /run/ha-web/lvs.fifo}
__keepalived_tmpfiles: /etc/tmpfiles.d/ha-web-keepalived.conf
# There while the guard is at work.
__keepalived_guard_order: /var/lib/ha-web/vrrp-guard.json
__keepalived_shown: /var/lib/ha-web/keepalived.conf.shown
# Below every other director, and yet a backup. Where none takes VIPs from one of lower priority, a standby is a fault.
__keepalived_standby_weight: -253
__keepalived_checkers:
  http: HTTP_GET
  https: SSL_GET
  tcp: TCP_CHECK
  udp: UDP_CHECK
  ping: PING_CHECK
  smtp: SMTP_CHECK
  dns: DNS_CHECK
  misc: MISC_CHECK
  file: FILE_CHECK
  bfd: BFD_CHECK

# The services that have a server with any weight, one a line, and a word where it is on standby or muted.
__keepalived_state_command:
  - sh
  - -c
  - >-
    systemctl is-active --quiet keepalived &&
    { ! grep --quiet --no-messages --line-regexp '[123]' {{ ha_web_topology.standby_file }} || echo standby; } &&
    {{ 'ipvsadm --save --numeric' if __keepalived_director else 'true' }} |
    awk '$1 == "-a" && !/ -w 0( |$)/ { print $2, $3 }' | sort --unique
__keepalived_readiness: "{{ lookup('lvs.ha_web.role', 'keepalived', states=__keepalived_seen.results | default([]),
  peers=__keepalived_peers).readiness }}"

# What changes places in the table: at first by the topology alone, then also by what keepalived has managed.
__keepalived_services: "{{ __keepalived_table.services | default([]) }}"
__keepalived_undeclared: "{{ __keepalived_services | lvs.ha_web.pool_changes(ha_web_topology.virtual_services) }}"
__keepalived_pool: "{{ __keepalived_services | lvs.ha_web.pool_changes(ha_web_topology.virtual_services,
  __keepalived_former.stdout | default(none), __keepalived_weighed.orders | default({}) | list) }}"
__keepalived_leaving_hosts: "{{ lookup('lvs.ha_web.role', 'keepalived',
  leaving=__keepalived_pool.leave).leaving_hosts }}"

# The settings for which a plain reload is not enough: as the running keepalived has read them, and as the file has
# them. Directors apply new VRRP settings together: tasks/apply_vrrp_changes.yml.
__keepalived_said: /run/ha-web-keepalived.said
__keepalived_crashed: /run/ha-web-keepalived.crashed
__keepalived_says: "awk {{ lookup('ansible.builtin.file', 'said.awk') | quote }} /etc/keepalived/keepalived.conf | sort"
__keepalived_has_read: >-
  test "$(stat --format=%Y /etc/keepalived/keepalived.conf)" -le
  "$(systemctl show --property=StateChangeTimestamp --value --timestamp=unix keepalived | tr --delete @)"
__keepalived_vrrp_changed: "{{ __keepalived_peers | length > 0 and not ansible_check_mode
  and 'anew' in __keepalived_runs.stdout_lines | default([]) }}"
__keepalived_wants_restart: "{{ 'running' in __keepalived_runs.stdout_lines and (keepalived_restart | bool
  or __keepalived_runs.stdout_lines | intersect(['replaced', 'restart']) | length > 0) }}"
# Directors that would not apply them together with this one: those of another batch, or not in this run.
__keepalived_absent: "{{ __keepalived_peers
  | difference((__keepalived_in_site | default(false)) | ternary(ansible_play_hosts, ansible_play_batch)) }}"
__keepalived_batch: "{{ ansible_play_batch | select('in', ha_web_topology.groups.directors) }}"
# The director that goes on sending adverts meanwhile: the one with most VIPs, or the first by priority.
__keepalived_master: "{{ (__keepalived_batch | map('extract', hostvars) | sort(attribute='__keepalived_rank')
  | last).inventory_hostname }}"

# Virtual routers with hosts of their own: the cluster's hosts that are at work together, and what changes on any.
__keepalived_hosts: "{{ ansible_play_batch | select('in', ha_web_topology.groups.all) }}"
__keepalived_hostvars: "{{ __keepalived_hosts | map('extract', hostvars) }}"
__keepalived_changing: "{{ __keepalived_hostvars | map(attribute='__keepalived_changes.changing', default=[])
  | flatten | unique }}"

# Directors that remain when those of this run are uninstalled.
__keepalived_staying: "{{ ha_web_topology.directors | map(attribute='name') | difference(ansible_play_hosts_all) }}"
