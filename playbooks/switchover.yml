# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# What it does and takes: docs/playbooks.md.
---
- name: Check the arguments
  ansible.builtin.import_playbook: plays/arguments.yml
  vars: {__playbook: switchover}

- name: Validate the topology
  ansible.builtin.import_playbook: plays/topology.yml
  tags: [always]
  vars:
    works_on: "{{ groups['directors'] }}"

- name: Plan the switchover
  hosts: directors
  # Modules are unpacked in memory, so a full disk does not stop them.
  environment: &in_memory {TMPDIR: /dev/shm}
  gather_facts: true
  # By address the role finds the interface to hear adverts at.
  gather_subset: ["!all", "!min", network]
  ignore_unreachable: true
  tasks:
    - name: Find the holders of VIPs
      ansible.builtin.import_tasks: tasks/vips_held.yml

    - name: Read the standby state
      ansible.builtin.command:
        argv: [cat, "{{ ha_web_topology.standby_file }}"]
      register: switchover_standby
      changed_when: false
      check_mode: false
      failed_when: false

    - name: Check which director is to release its VIPs
      lvs.ha_web.assert:
        that: wrong | length == 0
        fail_msg: "{{ wrong }}"
      run_once: true
      vars: &plan
        back_wanted: "{{ lookup('lvs.ha_web.argument', 'back') }}"
        known: "{{ ha_web_topology.groups.directors | map('extract', hostvars) }}"
        holders: "{{ known | selectattr('ha_web_vips_held', 'defined') | selectattr('ha_web_vips_held')
          | map(attribute='inventory_hostname') }}"
        resting: "{{ known | selectattr('switchover_standby.stdout', 'defined')
          | selectattr('switchover_standby.stdout', 'eq', '1') | map(attribute='inventory_hostname') }}"
        named: "{{ lookup('lvs.ha_web.argument', 'director') or '' }}"
        wrong: "{{ named ~ ' is not a director. Directors are: ' ~ ha_web_topology.groups.directors | join(', ') ~ '.'
          if named and named not in ha_web_topology.groups.directors
          else '' if back_wanted
          else 'No director that can be reached holds a VIP: there is nothing to move.' if not holders
          else named ~ ' holds no VIP: there is nothing to move. Holding some: ' ~ holders | join(', ') ~ '.'
          if named and named not in holders
          else holders | join(', ') ~ ' hold VIPs. Say whose shall move: -e director=' ~ holders | first ~ '.'
          if not named and holders | length > 1 else '' }}"

    - name: Choose the directors that enter or leave standby
      ansible.builtin.set_fact:
        switchover_gives: "{{ givers }}"
        switchover_rests: "{{ resting if back_wanted else [] }}"
      vars:
        <<: *plan
        first: "{{ (ha_web_topology.directors | sort(attribute='priority') | last).name }}"
        # Without preemption no director stays on standby, so moving back is another switchover.
        givers: "{{ ([named] if named else holders) if not back_wanted
          else holders if not resting and holders != [first] else [] }}"

- name: Move the VIPs
  hosts: directors
  environment: *in_memory
  gather_facts: false
  any_errors_fatal: true
  vars:
    measured: "{{ ha_web_topology.virtual_services | selectattr('address') | selectattr('check.type', 'eq', 'http') }}"
    ha_web_probe_host: "{{ (measured and switchover_gives + switchover_rests and not ansible_check_mode)
      | ternary(ha_web_topology.groups.outside | first | default(''), '') }}"
    ha_web_probe_address: "{{ ha_web_topology.overlay.entrances | first | default(measured[0].address) }}"
    ha_web_probe_port: "{{ measured[0].port }}"
    ha_web_probe_path: "{{ measured[0].check.path }}"
    ha_web_probe_name: "{{ measured[0].check.virtual_host }}"
  tasks:
    - name: Start the probe
      ansible.builtin.include_tasks: tasks/probe_start.yml

    - name: Move the VIPs
      block:
        - name: Put the director on standby
          ansible.builtin.include_role:
            name: lvs.ha_web.keepalived
            tasks_from: standby
          vars:
            keepalived_standby: true
          when: inventory_hostname in switchover_gives

        - name: End the director's standby
          ansible.builtin.include_role:
            name: lvs.ha_web.keepalived
            tasks_from: standby
          vars:
            keepalived_standby: false
          when: inventory_hostname in switchover_rests

        - name: Let the probe run for two more seconds
          ansible.builtin.shell:
            cmd: |
              lines() { wc --lines < {{ ha_web_probe.samples }}; }
              wanted=$(($(lines) + 200))
              for _ in $(seq 300); do test "$(lines)" -lt $wanted || exit 0; sleep 0.1; done
          changed_when: false
          delegate_to: "{{ ha_web_probe.host | default(inventory_hostname) }}"
          run_once: true
          when: ha_web_probe is defined
      always:
        - name: Stop the probe
          ansible.builtin.include_tasks: tasks/probe_stop.yml

- name: Show the result
  hosts: directors
  environment: *in_memory
  gather_facts: false
  ignore_unreachable: true
  tasks:
    - name: Find the holders of VIPs
      ansible.builtin.import_tasks: tasks/vips_held.yml

    - name: Show the result
      ansible.builtin.debug:
        msg: "{{ report | lvs.ha_web.readable }}"
      vars:
        report: |
          {% for host in ha_web_topology.groups.directors %}
          {% set reached = hostvars[host].ha_web_addresses_now.stdout is defined %}
          {{ host }}   {{ (hostvars[host].ha_web_vips_held if reached else ['unknown: not reachable']) | join(' ')
            or ('on standby' if host in switchover_gives else 'backup') }}
          {% endfor %}
          {{ 'nothing was measured: there is no host in the group outside' if not seen
            else seen.requests ~ ' requests from outside, failed ' ~ seen.failed ~ ', outage ' ~ seen.outage_s ~ ' s' }}
          {% if ha_web_probe_expired %}
          the probe ended before the run did: requests may have failed unseen
          {% endif %}
        seen: "{{ ha_web_probe_samples | lvs.ha_web.probe_reading(0.8) if ha_web_probe_samples else {} }}"
      run_once: true
