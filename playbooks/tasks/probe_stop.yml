# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# Ends what probe_start.yml has begun. Without a probe it does nothing.
#
# Sets ha_web_probe_samples, a text for the filter lvs.ha_web.probe_reading, which is empty where nothing was measured,
# and ha_web_probe_expired: whether the probe had ended by itself, so that the samples do not tell of all that was done.
---
- name: Reset the probe's result
  ansible.builtin.set_fact:
    ha_web_probe_samples: ""
    ha_web_probe_expired: false
  run_once: true

- name: Stop the probe
  when: ha_web_probe is defined
  # Ansible wants a name also where nothing is done.
  delegate_to: "{{ ha_web_probe.host | default(inventory_hostname) }}"
  run_once: true
  block:
    - name: Stop sending requests, and wait for the last response
      ansible.builtin.shell:
        cmd: |
          test ! -e {{ ha_web_probe.samples }}.ended || echo expired
          touch {{ ha_web_probe.folder }}/stop
          timeout 60 sh -c 'until test -e {{ ha_web_probe.samples }}.ended; do sleep 0.1; done'
          cat {{ ha_web_probe.samples }}.ended >&2
      register: __probe_ended
      changed_when: true

    - name: Read the samples
      ansible.builtin.slurp:
        src: "{{ ha_web_probe.samples }}"
      register: __probe_samples

    - name: Record the samples
      ansible.builtin.set_fact:
        ha_web_probe_samples: "{{ __probe_samples.content | b64decode }}"
        ha_web_probe_expired: "{{ __probe_ended.stdout == 'expired' }}"

    - name: Remove the samples from the probe host
      ansible.builtin.file:
        path: "{{ ha_web_probe.folder }}"
        state: absent
