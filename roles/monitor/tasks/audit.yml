# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Prepare the monitor's configuration
  ansible.builtin.import_tasks: configuration.yml

- name: Read the public keys of the monitor's hosts
  ansible.builtin.import_tasks: peers.yml

- name: Hash the monitor's passwords
  ansible.builtin.import_tasks: hash.yml

- name: Audit the monitor
  lvs.ha_web.ensure:
    steps: "{{ __monitor_steps.values() | flatten }}"
    audit:
      commands: "{{ [front, history] if __monitor_page else [front] }}"
      versions: "{{ [{'name': 'prometheus', 'command': 'prometheus --version'}] if __monitor_page else [] }}"
      certificates: ["{{ __monitor_folder }}/nginx.conf"]
  register: __monitor_audit
  no_log: true
  vars:
    front:
      subject: "{{ __monitor_folder }}/nginx.conf"
      words: refused by nginx
      command: "{{ __monitor_test }} {{ __monitor_folder }}/nginx.conf"
    history:
      subject: /etc/prometheus/prometheus.yml
      words: refused by Prometheus
      command: promtool check config /etc/prometheus/prometheus.yml
