# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Build the report
  ansible.builtin.set_fact:
    __rehearse_seen: "{{ __rehearse_plan | lvs.ha_web.rehearsal_report(ha_web_probe_samples, seen) }}"
  vars:
    report: "{{ __rehearse_watched.results | selectattr('stdout', 'defined') }}"
    seen:
      killed: "{{ __rehearse_killed }}"
      restored: "{{ __rehearse_restored }}"
      offsets: "{{ dict(__rehearse_clocks.results | map(attribute='item') | zip(__rehearse_clocks.results)) }}"
      watched: "{{ dict(report | map(attribute='item') | zip(report | map(attribute='stdout'))) }}"
      words: "{{ __rehearse_words }}"
      trouble: "{{ __rehearse_trouble }}"

- name: Name the report files
  ansible.builtin.set_fact:
    __rehearse_file: "{{ __rehearse_out }}/{{ begun }}-{{ __rehearse_plan.node }}-{{ __rehearse_plan.kill }}"
  vars:
    begun: "{{ __rehearse_seen.report.begun_at | regex_replace('[.][0-9]+|[:-]', '') }}"

- name: Write the report files
  ansible.builtin.copy:
    content: "{{ item.content }}"
    dest: "{{ __rehearse_file }}.{{ item.name }}"
    mode: "0644"
  delegate_to: localhost
  become: false
  loop:
    - {name: json, content: "{{ __rehearse_seen.report | to_nice_json }}\n"}
    - {name: html, content: "{{ __rehearse_seen.page }}"}
    - {name: samples.jsonl, content: "{{ ha_web_probe_samples }}"}
  loop_control:
    label: "{{ item.name }}"

- name: Show the report
  ansible.builtin.debug:
    msg: "{{ report | lvs.ha_web.readable }}"
  vars:
    report: "{{ __rehearse_seen.table }}\nreport    {{ __rehearse_file }}.html"
