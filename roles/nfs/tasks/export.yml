# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Refuse an unsuitable host or invalid NFS server settings
  lvs.ha_web.fail:
    msg: "{{ checks | selectattr('failed') | map(attribute='message') | join('\n') }}"
  when: checks | map(attribute='failed') is any
  vars:
    checks:
      - failed: "{{ 'nfsd' not in __nfs_host.kernel }}"
        message: >-
          The kernel {{ ansible_facts['kernel'] }} of {{ inventory_hostname }} has no NFS server (nfsd). Install the
          full kernel of the distribution and boot it; in a container load the module on its host.
      # They would move below the root of the shares.
      - failed: "{{ __nfs_host.foreign | length > 0 }}"
        message: >-
          {{ inventory_hostname }} has NFS exports that this role does not manage:
          {{ __nfs_host.foreign | join('; ') }}. Declare them in ha_web_shares, or use another host.
      - failed: "{{ __nfs_clients | join is search('[*?/@]') }}"
        message: nfs_exports has wildcards, networks or netgroups as clients. Write single addresses.
      - failed: "{{ nfs_grace_time | int < nfs_lease_time | int }}"
        message: >-
          nfs_grace_time {{ nfs_grace_time }} is less than nfs_lease_time: clients that are still in their lease would
          lose their locks. Make it {{ nfs_lease_time }} or more.
      # The kernel would ignore them.
      - failed: "{{ nfs_lease_time | int < 10 or nfs_grace_time | int > 3600 }}"
        message: >-
          nfs_lease_time and nfs_grace_time must be 10 to 3600 seconds, and are {{ nfs_lease_time }} and
          {{ nfs_grace_time }}.

- name: Install, configure and start the NFS server
  lvs.ha_web.ensure:
    role: "{{ __nfs_role }}"
    steps: "{{ __nfs_steps.server }}"

- name: Install ha-web-keep, which restores flushed kernel settings
  ansible.builtin.include_role:
    name: lvs.ha_web.packages
    tasks_from: keep
  when: packages_kept is not defined
