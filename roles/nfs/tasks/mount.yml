# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: See what the host lacks
  ansible.builtin.import_tasks: needs.yml

- name: Stop where another client has the same host name
  ansible.builtin.assert:
    that: namesakes | length == 0
    fail_msg: >-
      {{ inventory_hostname }} and {{ namesakes | join(' and ') }} call themselves {{ ansible_facts['nodename'] }}. The
      NFS server would take them for one, and drop the locks of each when the other comes. Give each a name of its own
      with hostnamectl.
    quiet: true
  vars:
    namesakes: "{{ hostvars | lvs.ha_web.namesakes(inventory_hostname, ansible_play_hosts_all) }}"

- name: Try what is new
  ansible.builtin.import_tasks: try.yml
  when: __nfs_client.external | length > 0 or __nfs_host.sources | difference(declared) | length > 0
  vars:
    __nfs_on_trial: "{{ __nfs_client.mounts }}"
    declared: "{{ nfs_mounts | map(attribute='source') }}"

- name: Take the files along where a share moves
  ansible.builtin.include_tasks: move.yml
  when: nfs_copy | bool and __nfs_tried.moving | default([]) | length > 0

- name: End an unfinished copy on shares that are taken as they are
  lvs.ha_web.shares:
    mounts: "{{ __nfs_client.mounts | selectattr('name', 'in', __nfs_tried.moving) }}"
    secrets: "{{ nfs_secrets }}"
    state: abandoned
  when: not nfs_copy | bool and __nfs_tried.moving | default([]) | length > 0

- name: Keep the watcher from mounting again what is about to go
  ansible.builtin.systemd_service:
    name: ha-web-storage
    state: stopped
  when: __nfs_obsolete | length > 0

- name: Install the clients, and run the watcher that mounts the shares
  lvs.ha_web.ensure:
    role: "{{ __nfs_role }}"
    steps: "{{ __nfs_client_steps }}"
    reload: false
  register: __nfs_mounted

- name: Mount anew what is mounted otherwise than declared
  lvs.ha_web.ensure:
    steps:
      - systemd_service: {name: "{item}", state: stopped}
        each: "{{ __nfs_mounted.unread }}"
      - systemd_service: {name: ha-web-storage, state: restarted}
  when: __nfs_mounted.unread | length > 0

# A server that is down is no reason to leave a web server as it is.
- name: See whether all shares are there
  ansible.builtin.command:
    argv: [systemctl, show, --property=StatusText, --value, ha-web-storage]
  register: __nfs_status
  changed_when: false

- name: Say what is missing
  ansible.builtin.debug:
    msg: "{{ inventory_hostname }} goes on without storage: {{ __nfs_status.stdout }}"
  when: not ansible_check_mode and __nfs_status.stdout != __nfs_all_there
