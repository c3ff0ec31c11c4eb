# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# What it does and takes: docs/playbooks.md.
---
- name: Check the arguments
  ansible.builtin.import_playbook: plays/arguments.yml
  vars: {__playbook: audit}

- name: Validate the topology
  ansible.builtin.import_playbook: plays/topology.yml
  tags: [always]

- name: Audit all nodes
  hosts: "{{ groups | lvs.ha_web.cluster_groups }}"
  gather_facts: false
  # The others are audited all the same.
  ignore_unreachable: true
  # Modules are unpacked in memory, so a full disk does not stop them.
  environment: {TMPDIR: /dev/shm}
  vars:
    audit_node: "{{ ha_web_topology.nodes[inventory_hostname] | default({'roles': [], 'exports': []}) }}"
    audit_roles: {}
    __node_in_cluster: true
    __audit_postponed: true
    # Nothing is installed, so nothing need be known of packages.
    packages_installed: {}
  tasks:
    - name: Gather facts
      ansible.builtin.setup:
        gather_subset: ["!all", "!min", distribution, network, platform]
      register: audit_facts
      failed_when: false

    - name: Skip unreachable hosts
      ansible.builtin.meta: end_host
      when: audit_facts.ansible_facts is not defined

    - name: Load the monitor's secret
      ansible.builtin.include_role:
        name: lvs.ha_web.monitor
        tasks_from: credentials
      when: ha_web_topology.monitor.enabled

    - name: Audit each role
      ansible.builtin.include_tasks: tasks/audit_role.yml
      loop: "{{ audit_node.roles and audit_node.roles + ['node'] }}"
      loop_control:
        loop_var: audit_role

    # It reads the other roles' results. Ansible merges the loops of all hosts, so the last item need not run last.
    - name: Audit the role packages
      ansible.builtin.include_tasks: tasks/audit_role.yml
      vars:
        audit_role: packages

    # A failure becomes a finding in the next task.
    - name: Compare the steps of all roles with the host
      lvs.ha_web.audit_steps:
        roles: "{{ audit_roles }}"
      register: audit_compared
      failed_when: false
      no_log: true

    - name: Record the differences
      ansible.builtin.set_fact:
        audit_roles: "{{ audit_compared.roles | default({}) }}"
        audit_broken: "{{ audit_broken | default({}) | combine({} if 'roles' in audit_compared else unanswered) }}"
      vars:
        unanswered: "{{ dict(audit_roles | product([audit_compared.msg | default('the host did not answer')])) }}"
      no_log: true

    - name: Listen for VRRP adverts
      lvs.ha_web.vrrp_info:
        interface: "{{ item }}"
        seconds: "{{ [1.0, 3.5 * (ha_web_topology.virtual_routers | map(attribute='advert_int_s') | max)] | max }}"
      loop: "{{ audit_roles.keepalived.interfaces | default([]) }}"
      register: audit_heard
      failed_when: false

    - name: Read the IPVS table
      lvs.ha_web.ipvs_info:
        statistics: false
      register: audit_table
      failed_when: false
      when: "'ipvsadm' in audit_node.roles"

    - name: Read files, units, addresses and certificates
      lvs.ha_web.audit_info: "{{ audit_roles | default({}) | lvs.ha_web.audit_questions }}"
      register: audit_read
      failed_when: false
      # Secrets may stand in the files.
      no_log: true

- name: Report the findings
  # Not localhost, which a limit would leave out.
  hosts: all
  gather_facts: false
  tasks:
    - name: Compare the nodes with the inventory
      ansible.builtin.set_fact:
        audit_result: "{{ hostvars | lvs.ha_web.audit_findings(audited, ha_web_topology.groups,
          lookup('lvs.ha_web.argument', 'audit_certificate_days'),
          lookup('lvs.ha_web.argument', 'audit_clock_offset')) }}"
      vars:
        nodes: "{{ groups | lvs.ha_web.cluster_groups | map('extract', groups) | flatten | unique }}"
        audited: "{{ nodes | select('in', ansible_play_hosts_all) }}"
      run_once: true

    # First: a full disk keeps nobody from reading it.
    - name: Show the report
      ansible.builtin.debug:
        msg: "{{ audit_result | lvs.ha_web.audit_report | lvs.ha_web.readable }}"
      run_once: true

    - name: Write the report as JSON
      ansible.builtin.copy:
        content: "{{ audit_result | to_nice_json }}\n"
        dest: "{{ audit_json | lvs.ha_web.controller_path }}"
        mode: "0644"
      delegate_to: localhost
      become: false
      run_once: true
      changed_when: false
      check_mode: false
      when: audit_json is defined

    # Only where the monitor runs: its service creates the directory.
    - name: Publish the report to the monitor
      ansible.builtin.copy:
        content: "{{ audit_result | to_nice_json }}\n"
        dest: /var/lib/ha-web-monitor/audit.json
        owner: root
        group: ha-web-monitor
        mode: "0640"
      ignore_unreachable: true
      # The report has been shown: neither a full disk nor an unreachable host fails the audit here.
      ignore_errors: true  # noqa: ignore-errors
      changed_when: false
      when:
        - (audit_read.units | default({}))['ha-web-monitor'].ActiveState | default('') == 'active'
        - inventory_hostname in ha_web_topology.monitor.hosts and lookup('lvs.ha_web.argument', 'audit_publish')

    - name: Fail if there are findings
      lvs.ha_web.fail:
        msg: "{{ number }} finding{{ (number == '1') | ternary('', 's') }}"
      vars:
        number: "{{ audit_result.findings | length | string }}"
      run_once: true
      when: audit_result.findings | length > 0
