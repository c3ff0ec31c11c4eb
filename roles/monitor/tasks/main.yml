# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Check the monitor's prerequisites
  ansible.builtin.import_tasks: preflight.yml

- name: Install the command ha-web
  ansible.builtin.import_role:
    name: lvs.ha_web.node

- name: Install the monitor's packages and TLS files
  lvs.ha_web.ensure:
    role: "{{ __monitor_role }}"
    steps: "{{ __monitor_steps.install }}"

- name: Disable the nginx package's own service
  ansible.builtin.include_tasks: disable_nginx.yml
  when: "'nginx' not in packages_installed and not ansible_check_mode"

- name: Provide a self-signed certificate
  ansible.builtin.import_tasks: certificate.yml
  when: monitor_certificate | length == 0

- name: Read the public keys of the monitor's hosts
  ansible.builtin.import_tasks: peers.yml

- name: Stop Prometheus on a host that no longer serves the page
  ansible.builtin.include_tasks: stop_prometheus.yml
  when: not __monitor_page

- name: Hash the monitor's passwords
  ansible.builtin.import_tasks: hash.yml
  when: not ansible_check_mode or 'openssl' in packages_installed

- name: Configure and start the monitor, its nginx and Prometheus
  lvs.ha_web.ensure:
    role: "{{ __monitor_role }}"
    steps: "{{ __monitor_steps.run + ([] if __monitor_new_password else __monitor_steps.users) }}"

# Debian's package restarts only its own unit.
- name: Check whether the monitor's nginx runs a replaced binary
  lvs.ha_web.sh:
    cmd: readlink /proc/$(systemctl show --property=MainPID --value ha-web-monitor-front)/exe || true
  register: __monitor_front_program

- name: Restart the monitor's nginx
  ansible.builtin.systemd_service:
    name: ha-web-monitor-front
    state: restarted
  when: "'(deleted)' in __monitor_front_program.stdout"

- name: Verify the monitor
  ansible.builtin.import_tasks: verify.yml

# Last, and shown at once: nobody knows the first user's password if the run ends in between.
- name: Write the monitor's first user
  lvs.ha_web.ensure:
    role: "{{ __monitor_role }}"
    steps: "{{ __monitor_steps.users }}"
  when: __monitor_new_password

- name: Show the first user's password
  ansible.builtin.include_tasks: password.yml
  when:
    - inventory_hostname == __monitor_first and __monitor_new_password
    - __monitor_pages | intersect(ansible_play_hosts) | length > 0
