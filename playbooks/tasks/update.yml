# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# What rolling_update.yml does to a host.
---
- name: Upgrade update_packages
  ansible.builtin.apt:
    name: "{{ lookup('lvs.ha_web.argument', 'update_packages') }}"
    state: latest
    only_upgrade: true
    update_cache: true
    install_recommends: false
  when: lookup('lvs.ha_web.argument', 'update_packages') | length > 0

- name: Run update_tasks
  ansible.builtin.include_tasks: "{{ update_tasks | lvs.ha_web.controller_path }}"
  when: update_tasks is defined

- name: Upgrade all packages
  ansible.builtin.include_tasks: upgrade_all.yml
  when: lookup('lvs.ha_web.argument', 'update_all') and __next_debian is not defined

- name: Upgrade to the next Debian
  ansible.builtin.include_tasks: next_debian/install.yml
  when: __next_debian is defined and not ansible_check_mode

- name: Reboot the host
  ansible.builtin.include_tasks: reboot.yml
  when: __update_reboot != 'never' and not ansible_check_mode
  vars:
    __update_reboot: "{{ 'needed' if __next_debian is defined else lookup('lvs.ha_web.argument', 'update_reboot')
      or ('needed' if lookup('lvs.ha_web.argument', 'update_all') else 'never') }}"

- name: Load the monitor's secret
  ansible.builtin.include_role:
    name: lvs.ha_web.monitor
    tasks_from: secret
  when: "'exporter' in __update_roles and update_roles is not defined"

- name: Apply the roles
  ansible.builtin.include_role:
    name: "{{ update_role }}"
    # A role may build on what the one before has found.
    public: true
  loop: "{{ lookup('lvs.ha_web.argument', 'update_roles') if update_roles is defined
    else __update_roles | map('regex_replace', '^', 'lvs.ha_web.') }}"
  loop_control:
    loop_var: update_role

- name: Flush handlers
  ansible.builtin.meta: flush_handlers

- name: Wait until the host's data has caught up
  ansible.builtin.include_tasks: wait_for_redundancy.yml

# Health checks do not test the applications.
- name: Check the applications on the host
  ansible.builtin.include_role:
    name: lvs.ha_web.application
    tasks_from: check_pages
  when: (lookup('lvs.ha_web.argument', 'update_all') or __next_debian is defined) and not ansible_check_mode
    and ha_web_topology.applications | length > 0 and inventory_hostname in ha_web_topology.groups.web
