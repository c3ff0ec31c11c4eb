# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# Has a host outside ask a service steadily, in the background, until probe_stop.yml ends it or ha_web_probe_seconds
# have passed, whatever becomes of the play. Without a host it says so and does nothing.
#
#   ha_web_probe_host      the host that asks, none where it is empty
#   ha_web_probe_address   whom it asks
#   ha_web_probe_port      80
#   ha_web_probe_path      /
#   ha_web_probe_name      the request's Host, the address where it is empty
#   ha_web_probe_rate      requests a second, 100
#   ha_web_probe_timeout   seconds, below 1, after which one has failed, 0.8
#   ha_web_probe_seconds   the most it may take, 900
#
# Sets ha_web_probe, which has the path of the samples so far as .samples on the host .host.
---
- name: Report that no probe runs
  ansible.builtin.debug:
    msg: "Nothing is measured: there is no host outside of the cluster (group outside)."
  when: ha_web_probe_host | length == 0
  run_once: true

- name: Start the probe
  when: ha_web_probe_host | length > 0
  # Ansible wants a name also where nothing is done.
  delegate_to: "{{ ha_web_probe_host or inventory_hostname }}"
  run_once: true
  block:
    - name: Create a directory for the samples
      ansible.builtin.tempfile:
        state: directory
        prefix: ha-web-probe.
      register: __probe_folder

    - name: Start sending requests in the background
      lvs.ha_web.http_probe:
        address: "{{ ha_web_probe_address }}"
        port: "{{ ha_web_probe_port | default(80) }}"
        path: "{{ ha_web_probe_path | default('/', true) }}"
        host: "{{ ha_web_probe_name | default('') }}"
        rate: "{{ ha_web_probe_rate | default(100) }}"
        timeout: "{{ ha_web_probe_timeout | default(0.8) }}"
        seconds: "{{ ha_web_probe_seconds | default(900) }}"
        dest: "{{ __probe_folder.path }}/samples"
        stop_file: "{{ __probe_folder.path }}/stop"

    - name: Wait for the probe's first requests
      ansible.builtin.shell:
        cmd: |
          timeout 60 sh -c 'until test -s {{ samples }} || test -e {{ samples }}.ended; do sleep 0.1; done'
          ! test -s {{ samples }}.ended || { cat {{ samples }}.ended >&2; exit 1; }
          test -s {{ samples }}
      vars:
        samples: "{{ __probe_folder.path }}/samples"
      changed_when: false

    - name: Record the probe's location
      ansible.builtin.set_fact:
        ha_web_probe:
          host: "{{ ha_web_probe_host }}"
          folder: "{{ __probe_folder.path }}"
          samples: "{{ __probe_folder.path }}/samples"
