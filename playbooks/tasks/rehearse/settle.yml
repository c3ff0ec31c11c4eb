# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# Waits for the requests of __rehearse_more_s seconds from now on, and until none of the last __rehearse_quiet_s failed.
---
- name: Count the requests so far
  ansible.builtin.command:
    argv: [sh, -c, 'wc -l <{{ ha_web_probe.samples }}']
  register: __rehearse_counted
  changed_when: false

- name: Wait for a run of successful requests
  ansible.builtin.command:
    argv: [timeout, "{{ 30 + (__rehearse_more_s | float) | int }}", sh, -c, "{{ wait }}"]
  vars:
    rate: "{{ __rehearse_plan.rate }}"
    wanted: "{{ __rehearse_counted.stdout | int + (__rehearse_more_s | float * rate) | int }}"
    quiet: "{{ (__rehearse_quiet_s | float * rate) | int }}"
    wait: |
      until awk '
        !/"error":"",/ && NR > 1 { last = NR; failed = $0 }
        END { if (failed) print failed; exit NR < {{ wanted }} || NR - last < {{ quiet }} }
      ' {{ ha_web_probe.samples }} >{{ ha_web_probe.folder }}/failed; do sleep 0.5; done
  register: __rehearse_quiet
  changed_when: false
  failed_when: false

- name: Read the last failed request
  ansible.builtin.shell:
    cmd: if test -e {{ ha_web_probe.samples }}.ended; then echo ended; else cat {{ ha_web_probe.folder }}/failed; fi
  register: __rehearse_failure
  changed_when: false
  when: __rehearse_quiet.rc != 0

- name: Fail if the probe has ended
  lvs.ha_web.fail:
    msg: >-
      The probe ended before the rehearsal: it lasts {{ __rehearse_plan.life_s }} s at most. If this controller
      is so slow, raise rehearse_return_s.
  when: __rehearse_failure.stdout | default('') == 'ended'

- name: Check that requests succeed
  lvs.ha_web.assert:
    that: __rehearse_quiet.rc == 0
    fail_msg: >-
      Requests to {{ __rehearse_plan.url }} {{ 'go on failing' if __rehearse_broken
      else 'failed before anything was broken, and nothing was' }}. The last of them:
      {{ __rehearse_failure.stdout | default('none was recorded', true) }}
