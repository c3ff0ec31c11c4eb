# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Read keepalived's current configuration
  ansible.builtin.shell:
    cmd: >-
      test ! -d /etc/keepalived ||
      find -L /etc/keepalived -name '*.conf' -type f -exec awk '{ print FILENAME ":" FNR ":" $0 }' {} +
  register: __keepalived_former
  changed_when: false
  check_mode: false
  # It may hold passwords.
  no_log: true
  when: __keepalived_undeclared.leave | length > 0

- name: Read drains and live weights
  lvs.ha_web.track_files:
    virtual_services: "{{ ha_web_topology.virtual_services }}"
  register: __keepalived_weighed
  check_mode: true
  changed_when: false
  when: __keepalived_undeclared.enter | length > 0

- name: Add the servers that take over
  lvs.ha_web.ipvs:
    services: "{{ __keepalived_pool.enter }}"
    allow: [add, update]
  when: __keepalived_pool.enter | length > 0

- name: Set the weight of leaving servers to 0
  lvs.ha_web.ipvs:
    state: drained
    services: "{{ __keepalived_pool.leave }}"
  when: __keepalived_pool.leave | length > 0

# Clients that keep a connection would otherwise use it until it is cut. A reload has the old processes finish the
# requests they have, and close idle connections.
- name: Close idle connections on leaving servers
  ansible.builtin.shell:
    # The module would start it where it does not run.
    cmd: if systemctl is-active --quiet {{ item.1 }}; then systemctl reload {{ item.1 }} && echo reloaded; fi
  delegate_to: "{{ item.0 }}"
  loop: "{{ __keepalived_leaving_hosts
    | reject('in', ha_web_unreachable | default([])) | product(keepalived_drain_reload) }}"
  loop_control:
    label: "{{ item | join(' ') }}"
  register: __keepalived_reloaded
  changed_when: __keepalived_reloaded.stdout | default('') == 'reloaded'
  # A server that is gone has no connections.
  failed_when: false
  ignore_unreachable: true
  # Without it one host that cannot be reached ends the play for all.
  ignore_errors: true
  when: keepalived_drain_timeout | int > 0

- name: Wait for the connections of leaving servers to end
  lvs.ha_web.ipvs:
    state: drained
    services: "{{ __keepalived_pool.leave }}"
    drain_timeout: "{{ keepalived_drain_timeout }}"
  when: __keepalived_pool.leave | length > 0
