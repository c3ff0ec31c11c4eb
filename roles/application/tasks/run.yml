# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Read the releases on all web servers
  ansible.builtin.import_tasks: inspect.yml

- name: Run the command on servers that have the newest release
  vars:
    chosen: "{{ __application_hosts | select('in', __application_run.servers) }}"
    newest: "{{ __application_answers | lvs.ha_web.up_to_date(application_names[0]) | select('in', chosen) }}"
  when: inventory_hostname in (chosen if __application_run.everywhere else (newest or chosen)[:1])
  block:
    - name: Fail if the server has missed a release
      lvs.ha_web.fail:
        msg: "{{ inventory_hostname }} has missed a release. Run lvs.ha_web.site --tags application first."
      when: inventory_hostname not in newest

    - name: Run the command
      lvs.ha_web.live_release:
        operation: "{{ __application_run.operation }}"
        applications: "{{ __application_config.chosen }}"
        command: "{{ __application_run.command }}"
        timeout: "{{ __application_run.timeout }}"
      register: __application_output

- name: Show its output
  ansible.builtin.debug:
    msg: "{{ __application_output.applications[0].output | lvs.ha_web.readable }}"
  when: __application_output is not skipped
