# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
# A host in quarantine is left out like a dead one. So is one from a snapshot, unless the run updates_all.
- name: Read whether the host is in quarantine
  lvs.ha_web.sh:
    cmd: cat /run/ha-web-quarantine/standing.json 2>/dev/null || echo {}
  register: ha_web_reached

- name: Judge the host
  vars:
    standing: "{{ {'cause': '', 'outdated_hosts': []} | combine(ha_web_reached.stdout | from_json) }}"
    restored: "{{ inventory_hostname in standing.outdated_hosts }}"
    watched: "{{ inventory_hostname in ha_web_topology.quarantine }}"
  when: standing.cause is truthy or standing.outdated_hosts is truthy
  block:
    - name: Check that at most one host comes from a snapshot
      lvs.ha_web.assert:
        that: standing.outdated_hosts | length < 2
        fail_msg: >-
          {{ standing.outdated_hosts | join(' and ') }} were restored from snapshots, so it is not clear who has the
          newest data. Nothing was changed. See "Several hosts from snapshots" in docs/sick-hosts.md.
      any_errors_fatal: true

    - name: Leave out a host in quarantine
      lvs.ha_web.assert:
        that: not standing.cause or not watched
        fail_msg: >-
          {{ inventory_hostname }} is in quarantine: {{ standing.cause }}. Nothing was changed here. Run site when
          ha-web status shows it back.

    - name: Leave out a host from a snapshot that this run would not bring up to date
      lvs.ha_web.assert:
        that: not restored or (watched and updates_all | default(false))
        fail_msg: >-
          {{ inventory_hostname }} was restored from a snapshot. Nothing was changed here. Run site without tags, with
          the host in its groups and ha_web_quarantine on.

    - name: Queue a host from a snapshot for its update
      ansible.builtin.group_by:
        key: ha_web_restored
      changed_when: false
      when: restored
