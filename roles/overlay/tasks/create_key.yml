# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Check that the kernel has WireGuard and VXLAN
  lvs.ha_web.sh:
    cmd: unshare --net sh -ec 'ip link add one type wireguard; ip link add two type vxlan id 1 dstport 1 gbp' 2>&1
  register: __overlay_kernel
  failed_when: false

- name: Refuse a kernel without them
  lvs.ha_web.assert:
    that: __overlay_kernel.rc == 0
    fail_msg: >-
      The kernel of {{ inventory_hostname }} cannot create WireGuard and VXLAN interfaces: {{ __overlay_kernel.stdout }}
      Rent a virtual machine that runs Debian's kernel, not a container.

- name: Create the host's private key
  lvs.ha_web.sh:
    cmd: |
      {{ ansible_check_mode | ternary('exit', 'umask 077') }}
      cd {{ __overlay_keys }} && key=$(wg genkey) && echo "$key" >private.key && sync private.key .
  changed_when: true
  when: not __overlay_state.key

- name: Read the public keys
  ansible.builtin.import_tasks: inspect.yml
