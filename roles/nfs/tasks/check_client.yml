# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Check for the file systems and keys that the shares need
  lvs.ha_web.assert:
    that: (unknown + keyless) | length == 0
    fail_msg: "{{ of_kernel if unknown else of_keys }}"
  vars:
    unknown: "{{ __nfs_client.types | difference(__nfs_host.kernel) }}"
    keyless: "{{ __nfs_client.keyed | map(attribute='name') | reject('in', nfs_secrets) }}"
    of_kernel: >-
      The kernel {{ ansible_facts['kernel'] }} of {{ inventory_hostname }} cannot mount {{ unknown | join(', ') }}.
      Install the full kernel of the distribution and boot it; in a container load the module (nfsv4, nfsv3, fuse or
      ceph) on its host.
    of_keys: >-
      nfs_secrets has no key for {{ keyless | join(', ') }}. Add the output of ceph auth get-key under the share's
      name.
