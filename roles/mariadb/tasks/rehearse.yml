# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Read the state of all members
  ansible.builtin.import_tasks: inspect.yml

- name: Rehearse the loss of the writer
  any_errors_fatal: true
  vars:
    writer: "{{ __mariadb_plan.writer }}"
    prober: "{{ __mariadb_hosts | reject('eq', writer) | first }}"
    # The suspect timeout, the members' agreement, and a client's next packet.
    limit_s: "{{ mariadb_suspect_timeout | float + 2 }}"
    down_s: "{{ limit_s | int + 5 }}"
    faults:
      mariadb: pkill -KILL --exact mariadbd
      # The host itself ends it, however the run does.
      network: >-
        nft 'add table inet ha_web_rehearsal; add chain inet ha_web_rehearsal input
        { type filter hook input priority -500; }; add chain inet ha_web_rehearsal output
        { type filter hook output priority -500; }; add rule inet ha_web_rehearsal input iif != lo drop;
        add rule inet ha_web_rehearsal output oif != lo drop';
        sleep {{ down_s }}; nft delete table inet ha_web_rehearsal
    seen: "{{ hostvars[prober]['__mariadb_probed'].stdout | from_json }}"
  block:
    - name: Check that the rehearsal is possible and safe
      lvs.ha_web.assert:
        that: not error
        fail_msg: "Nothing was broken. {{ error }}"
      vars:
        error: "{{ 'The database has one member: no other could take over.' if mariadb_members | length < 2
          else 'All members must serve, and be in this run.' if not writer or __mariadb_hosts | length
          < mariadb_members | length or __mariadb_state.votes < __mariadb_config.voters | length
          else 'It would break ' ~ writer ~ ', and writes would wait for up to ' ~ limit_s ~ ' s.
          If you mean it, add -e rehearse_confirm=true.' if not (__mariadb_confirmed or ansible_check_mode) else '' }}"

    - name: End a run in check mode
      ansible.builtin.meta: end_host
      when: ansible_check_mode

    # At a time on its own clock, so that the probe runs by then.
    - name: Break the writer in ten seconds
      ansible.builtin.command:
        argv: [systemd-run, --collect, --unit=ha-web-rehearsal-database, sh, -c,
               "sleep 10; {{ faults[__mariadb_kill] }}"]
      changed_when: true
      when: inventory_hostname == writer

    - name: Write rows through the VIP meanwhile
      ansible.builtin.command:
        argv: [runuser, --user=mysql, --, /usr/local/bin/ha-web, database-probe,
               "{{ __mariadb_paths.member }}", "{{ 15 + down_s | int }}"]
      changed_when: true
      register: __mariadb_probed
      when: inventory_hostname == prober

    - name: Wait until the former writer is back
      ansible.builtin.include_tasks: wait.yml
      when: inventory_hostname == writer

    - name: Check what the probe has seen
      ansible.builtin.assert:
        that: seen.lost == 0 and seen.gap_s <= limit_s and seen.writers | length == 2
        success_msg: &report >-
          Writes waited for {{ seen.gap_s }} s, and the limit is {{ limit_s }} s. {{ seen.rows }} rows were
          acknowledged, of which {{ seen.lost }} were lost; {{ seen.failed }} failed.
          Writers: {{ seen.writers | join(', then ') }}.
        fail_msg: *report
      when: inventory_hostname == prober
