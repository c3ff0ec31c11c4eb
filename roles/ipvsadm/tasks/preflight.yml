# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Read all keepalived configuration files
  lvs.ha_web.sh:
    cmd: >-
      test ! -d /etc/keepalived ||
      find -L /etc/keepalived -name '*.conf' -type f -exec awk '{ print FILENAME ":" FNR ":" $0 }' {} +
  register: __ipvsadm_keepalived
  # They may hold passwords.
  no_log: true
  when: ipvsadm_manage | bool

- name: Compute the IPVS configuration
  ansible.builtin.set_fact:
    __ipvsadm_config: "{{ lookup('lvs.ha_web.role', 'ipvsadm', keepalived=__ipvsadm_keepalived.stdout | default('')) }}"

- name: Check that the static services are valid and not managed by keepalived
  lvs.ha_web.assert:
    that: not __ipvsadm_config.errors
    fail_msg: "{{ __ipvsadm_config.errors }}"

# Those that cannot be loaded go to stderr.
- name: List the IPVS modules that are not loaded
  lvs.ha_web.sh:
    cmd: |
      for module in {{ __ipvsadm_config.modules | join(' ') }}; do
        test ! -d /sys/module/$module || continue
        echo $module
        ! command -v modprobe >/dev/null || modprobe --dry-run $module 2>/dev/null || echo $module >&2
      done
  register: __ipvsadm_unloaded

- name: Check that the kernel supports IPVS
  lvs.ha_web.assert:
    that: __ipvsadm_unloaded.stderr_lines | length == 0
    fail_msg: >-
      The kernel {{ ansible_facts['kernel'] }} of {{ inventory_hostname }} cannot load
      {{ __ipvsadm_unloaded.stderr_lines | join(', ') }}.
      On a physical or virtual machine: install a kernel of the distribution, such as
      linux-image-amd64 or linux-image-cloud-amd64, and boot it. In a container: load the modules on the host, or start
      the container privileged with /lib/modules mounted.
