# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
# Makes the group ha_web_returned of the web servers that are missing after a release, if each was lost during a step
# and answers again. Ansible can only forget all failures at once, so any other failure leaves them to site.yml.
- name: Wait for the lost servers
  run_once: true
  when: missing | reject('in', __application_lost | default([])) | length == 0
  vars:
    missing: "{{ ha_web_topology.groups.web | reject('in', ansible_play_hosts) }}"
  block:
    - name: Wait for the connection, at most return_timeout
      ansible.builtin.wait_for_connection:
        timeout: "{{ lookup('lvs.ha_web.argument', 'return_timeout') }}"
      delegate_to: "{{ item }}"
      loop: "{{ missing }}"
      register: deploy_waited
      # One that stays away has failed the run already. The others must go on to say NOT DONE.
      ignore_errors: true

    - name: Group the servers that have returned
      ansible.builtin.add_host:
        name: "{{ item }}"
        groups: [ha_web_returned]
        deploy_has_left: "{{ item in __application_left }}"
      loop: "{{ missing }}"
      changed_when: false
      when: deploy_waited is succeeded
