# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Initialise the rehearsal's state
  ansible.builtin.set_fact:
    __rehearse_broken: false
    __rehearse_trouble: []
    __rehearse_restored: {}
    __rehearse_words: {}

- name: Compare the clocks
  lvs.ha_web.clock_offset:
  delegate_to: "{{ item }}"
  loop: "{{ __rehearse_plan.hosts + [__rehearse_plan.probe] }}"
  register: __rehearse_clocks

# It tells to the microsecond when the VIP came and went, and ends by itself. A real server's loopback does not count.
- name: Watch the addresses of the hosts  # noqa: risky-shell-pipe
  ansible.builtin.shell:
    cmd: |
      set -e
      if systemctl is-active --quiet ha-web-rehearsal-down; then
        echo "An earlier rehearsal still disturbs a link here. That ends by itself." >&2
        exit 1
      fi
      systemctl stop {{ __rehearse_watch }} 2>/dev/null || true
      rm -rf {{ __rehearse_folder }}
      mkdir -m 0700 {{ __rehearse_folder }}
      systemd-run --quiet --collect --unit={{ __rehearse_watch }} --setenv=TZ=UTC \
        --property=RuntimeMaxSec={{ __rehearse_plan.life_s }} \
        sh -c 'ip -ts -o monitor address | grep --line-buffered --invert-match ": lo " >{{ __rehearse_folder }}/watch'
  delegate_to: "{{ item }}"
  loop: "{{ __rehearse_plan.hosts }}"
  changed_when: true

- name: Start the probe
  ansible.builtin.include_tasks: ../probe_start.yml
  vars:
    ha_web_probe_host: "{{ __rehearse_plan.probe }}"
    ha_web_probe_address: "{{ __rehearse_plan.entrance }}"
    ha_web_probe_port: "{{ __rehearse_plan.port }}"
    ha_web_probe_path: "{{ __rehearse_plan.path }}"
    ha_web_probe_name: "{{ __rehearse_plan.host }}"
    ha_web_probe_rate: "{{ __rehearse_plan.rate }}"
    ha_web_probe_timeout: "{{ __rehearse_plan.timeout }}"
    ha_web_probe_seconds: "{{ __rehearse_plan.life_s }}"
