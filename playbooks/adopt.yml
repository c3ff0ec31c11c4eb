# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# What it does and takes: docs/playbooks.md.
---
- name: Check the arguments
  ansible.builtin.import_playbook: plays/arguments.yml
  vars: {__playbook: adopt}

- name: Read the existing directors
  hosts: all
  gather_subset: ["!all", "!min", network]
  any_errors_fatal: true
  tasks:
    - name: Check that write_to names a new file
      lvs.ha_web.assert:
        that: write_to | string | basename != '' and target is not link_exists
        fail_msg: "{{ target }} exists already, or is a folder. Name another file: -e write_to=inventories/site.yml"
      run_once: true
      vars:
        target: "{{ lookup('lvs.ha_web.argument', 'write_to') | lvs.ha_web.controller_path }}"

    - name: Read the configuration of keepalived or ldirectord
      lvs.ha_web.director_info:
        paths: "{{ [read_from] + read_from.split() if read_from is defined else usual }}"
      register: adopt_read
      # no_log would hide the error, so the next task reports it.
      failed_when: false
      no_log: true
      vars:
        usual: [/etc/keepalived/keepalived.conf, /etc/ha.d/ldirectord.cf, /etc/ldirectord.cf]

    - name: Check that a configuration was found
      lvs.ha_web.assert:
        that: adopt_read.director.configurations | default([]) | length > 0
        fail_msg: "{{ inventory_hostname }}: {{ adopt_read.msg | default(missing) }}"
      vars:
        missing: >-
          {{ read_from ~ ' is missing or empty' if read_from is defined
          else 'there is no configuration of keepalived or ldirectord' }}. Name its file: -e read_from=...

    - name: Record the director's addresses
      ansible.builtin.set_fact:
        adopt_addresses: "{{ [ansible_facts.default_ipv4.address | default(''),
          ansible_facts.default_ipv6.address | default('')] | select }}"

- name: Generate the inventory
  hosts: all
  gather_facts: false
  run_once: true
  become: false
  vars:
    adopt_file: "{{ lookup('lvs.ha_web.argument', 'write_to') | lvs.ha_web.controller_path }}"
    directors: "{{ ansible_play_hosts }}"
    found: "{{ directors | map('extract', hostvars, ['adopt_read', 'director']) }}"
    addresses: "{{ directors | map('extract', hostvars, 'adopt_addresses') }}"
  tasks:
    - name: Convert the configurations
      ansible.builtin.set_fact:
        adopted: "{{ dict(directors | zip(found)) | lvs.ha_web.adopted(dict(directors | zip(addresses))) }}"
      no_log: true

    - name: Create the inventory's folder
      ansible.builtin.file:
        path: "{{ adopt_file | dirname }}"
        state: directory
        mode: "0755"
      delegate_to: localhost
      when: adopt_file | dirname is not directory

    - name: Write the inventory
      ansible.builtin.copy:
        content: "{{ adopted.text }}"
        dest: "{{ adopt_file }}"
        mode: "0600"
        force: false
      delegate_to: localhost
      register: adopt_written
      # no_log would hide the error, so the next task reports it.
      failed_when: false
      no_log: true

    - name: Check that the inventory was written
      lvs.ha_web.assert:
        that: adopt_written is changed
        fail_msg: "{{ adopt_file }} was not written: {{ adopt_written.msg | default('it exists already') }}"

    - name: Show the next steps
      ansible.builtin.debug:
        msg: "{{ report | lvs.ha_web.readable }}"
      vars:
        done: "{{ 'would be written' if ansible_check_mode else 'is written' }}"
        report: |
          {{ adopt_file }} {{ done }}. Not carried over as it was: {{ adopted.left | length }}
          {% for one in adopted.left %}
            {{ one }}
          {% endfor %}
          {{ 'Look through it' if adopted.valid else 'Correct what site would refuse'
          }}, then: ansible-playbook -i {{ adopt_file | quote }} lvs.ha_web.site --check --diff
