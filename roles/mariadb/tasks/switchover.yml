# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Read the state of all members
  ansible.builtin.import_tasks: inspect.yml

- name: Choose the next writer
  ansible.builtin.set_fact:
    __mariadb_move: "{{ lookup('lvs.ha_web.role', 'mariadb', results=__mariadb_results, present=ansible_play_hosts,
      to=__mariadb_wanted) }}"

- name: Check that the writer can move
  lvs.ha_web.assert:
    that: not __mariadb_move.errors
    fail_msg: "{{ __mariadb_move.errors }}"
  when: __mariadb_leads
  any_errors_fatal: true

- name: Move the VIP
  when: __mariadb_move.target != __mariadb_plan.writer and not ansible_check_mode
  block:
    - name: Put the other members on standby
      ansible.builtin.command: &standby
        argv: [runuser, --user=mysql, touch, "{{ __mariadb_paths.standby }}"]
      changed_when: true
      when: __mariadb_state.serving and inventory_hostname not in [__mariadb_move.target, __mariadb_plan.writer]

    - name: Wait until they are on standby
      ansible.builtin.wait_for:
        path: "{{ __mariadb_paths.track_file }}"
        search_regex: "1"
        timeout: 5
      when: __mariadb_state.serving and inventory_hostname not in [__mariadb_move.target, __mariadb_plan.writer]

    - name: Put the writer on standby
      ansible.builtin.command: *standby
      changed_when: true
      when: inventory_hostname == __mariadb_plan.writer

    - name: Wait until the new writer has the VIP
      ansible.builtin.command:
        argv: [timeout, "5", sh, -c, "until ip -oneline address show to {{ mariadb_vip }} | grep .; do sleep 0.1; done"]
      changed_when: false
      # The check below fails, after the standby has ended.
      failed_when: false
      register: __mariadb_taken
      when: inventory_hostname == __mariadb_move.target

    - name: End the standby
      ansible.builtin.file:
        path: "{{ __mariadb_paths.standby }}"
        state: absent

    - name: Check that the VIP has moved
      lvs.ha_web.assert:
        that: __mariadb_taken.rc == 0
        fail_msg: "{{ inventory_hostname }} did not take the VIP, so another member does. Check keepalived there."
      when: inventory_hostname == __mariadb_move.target

- name: Show the writer
  ansible.builtin.debug:
    msg: "writer: {{ __mariadb_move.target }}, before: {{ __mariadb_plan.writer }}"
  when: __mariadb_leads
