# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Load the configuration and the keys
  ansible.builtin.import_tasks: load.yml

# Before the timer can see new names or keys: the CA's challenge fails until all servers have them.
- name: Keep the timer from ordering new certificates during the run
  ansible.builtin.shell:
    cmd: umask 077 && mkdir -p {{ __acme_deploying | dirname }} && touch {{ __acme_deploying }}
  changed_when: false

- name: Install the command ha-web
  ansible.builtin.import_role:
    name: lvs.ha_web.node

- name: Install the keys and the units that renew certificates
  lvs.ha_web.ensure:
    role: "{{ __acme_role }}"
    steps: "{{ __acme_steps }}"

# So a new server has the certificates before nginx starts.
- name: Give each name the cluster's certificate, or a stand-in
  ansible.builtin.command:
    argv: ["{{ __acme_command }}", prepare]
    stdin: "{{ __acme_keys.certificates | to_json }}"
  register: __acme_prepared
  changed_when: __acme_prepared.stdout | length > 0
  # The next task shows its error, which no_log would hide.
  failed_when: false
  when: not ansible_check_mode
  no_log: true

- name: Check that each name has a certificate file
  lvs.ha_web.assert:
    that: __acme_prepared.rc | default(0) == 0
    fail_msg: "{{ __acme_prepared.stderr | default('') }}"

- name: Start the timer that renews certificates
  lvs.ha_web.ensure:
    role: "{{ __acme_role }}"
    steps: "{{ __acme_timer_steps }}"
