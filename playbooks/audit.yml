# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# Holds every node against what is declared, and changes nothing but its report: docs/audit.md.
#   audit_json: a path on the controller for the result as JSON
#   audit_publish: whether the page of the monitor shows the result (true)
#   audit_certificate_days: a certificate that ends sooner is a finding (14)
#   audit_clock_offset: a clock that is further from the controller's is a finding, in seconds (1)
---
- name: Check the topology before any host is touched
  ansible.builtin.import_playbook: plays/topology.yml
  tags: [always]

- name: Read every node
  hosts: "{{ groups | lvs.ha_web.cluster_groups }}"
  gather_facts: false
  # The others are audited all the same.
  ignore_unreachable: true
  # Modules unpack themselves there, also where the disk takes nothing.
  environment: {TMPDIR: /dev/shm}
  vars:
    audit_monitored: "{{ ha_web_topology.monitor.enabled }}"
    audit_serves: "{{ 'web' in group_names }}"
    audit_real: "{{ audit_serves or 'ha_web_servers' in group_names }}"
    audit_exports: "{{ ha_web_topology.nodes[inventory_hostname].exports | length > 0 }}"
    # Which roles a node has.
    audit_has:
      packages: "{{ audit_directs or audit_real or audit_exports or ha_web_firewall | default(false) | bool }}"
      firewall: true
      ipvsadm: "{{ audit_directs }}"
      handover: "{{ audit_directs }}"
      keepalived: "{{ audit_directs }}"
      nfs: "{{ audit_real or 'storage' in group_names }}"
      php: "{{ audit_serves }}"
      apache: "{{ audit_serves }}"
      nginx: "{{ audit_serves }}"
      eaccelerator: "{{ audit_serves }}"
      application: "{{ audit_serves and ha_web_applications | default([], true) | length > 0 }}"
      realserver: "{{ audit_real }}"
      exporter: "{{ audit_monitored }}"
      monitor: "{{ audit_monitored and (audit_directs or 'monitor' in group_names) }}"
    # Nothing is installed, so nothing need be known of packages.
    packages_installed: {}
    audit_directs: "{{ inventory_hostname in ha_web_topology.groups.directors }}"
  tasks:
    - name: Gather what the roles' templates need
      ansible.builtin.setup:
        gather_subset: ["!all", "!min", distribution, network, platform]
      register: audit_facts
      failed_when: false

    - name: Leave out who cannot be reached
      ansible.builtin.meta: end_host
      when: audit_facts.ansible_facts is not defined

    - name: Know the monitor's secret, which stands in files of several roles
      ansible.builtin.include_role:
        name: lvs.ha_web.monitor
        tasks_from: credentials
      when: audit_monitored

    - name: Ask each role what a node has
      ansible.builtin.include_tasks: tasks/audit_role.yml
      loop: "{{ audit_has | list }}"
      when: audit_has[audit_role]
      loop_control:
        loop_var: audit_role

    - name: Listen who speaks VRRP
      lvs.ha_web.vrrp_info:
        interface: "{{ item }}"
        seconds: "{{ [1.0, 3.5 * (ha_web_topology.virtual_routers | map(attribute='advert_int_s') | max)] | max }}"
      loop: "{{ audit_roles.keepalived.interfaces | default([]) }}"
      register: audit_heard
      failed_when: false
      when: audit_directs

    - name: Read the kernel's table
      lvs.ha_web.ipvs_info:
        statistics: false
      register: audit_table
      failed_when: false
      when: audit_directs

    - name: Read all else
      lvs.ha_web.audit_info: "{{ audit_roles | default({}) | lvs.ha_web.audit_questions }}"
      register: audit_read
      failed_when: false
      # Secrets may stand in the files.
      no_log: true

- name: What the audit found
  # Not localhost, which a limit would leave out.
  hosts: all
  gather_facts: false
  tasks:
    - name: Hold what was read against what is declared
      ansible.builtin.set_fact:
        audit_result: "{{ hostvars | lvs.ha_web.audit_findings(audited, ha_web_topology.groups,
          audit_certificate_days | default(14), audit_clock_offset | default(1)) }}"
      vars:
        nodes: "{{ groups | lvs.ha_web.cluster_groups | map('extract', groups) | flatten | unique }}"
        audited: "{{ nodes | select('in', ansible_play_hosts_all) }}"
      run_once: true

    # First: a full disk keeps nobody from reading it.
    - name: Tell it
      ansible.builtin.debug:
        msg: "{{ audit_result | lvs.ha_web.audit_report | lvs.ha_web.readable }}"
      run_once: true

    - name: Write it for machines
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

    # Where the page is at work: its service has made the directory.
    - name: Write it for the page
      ansible.builtin.copy:
        content: "{{ audit_result | to_nice_json }}\n"
        dest: /var/lib/ha-web-monitor/audit.json
        owner: root
        group: ha-web-monitor
        mode: "0640"
      delegate_to: "{{ item }}"
      loop: "{{ ha_web_topology.monitor.hosts if audit_publish | default(true) | bool else [] }}"
      run_once: true
      ignore_unreachable: true
      # Who runs the audit has read it already: neither a full disk nor a host that is off ends it.
      ignore_errors: true  # noqa: ignore-errors
      changed_when: false
      when: (hostvars[item].audit_read.units | default({}))['ha-web-monitor'].ActiveState | default('') == 'active'

    - name: Fail where anything was found
      ansible.builtin.fail:
        msg: "{{ number }} finding{{ (number == '1') | ternary('', 's') }}"
      vars:
        number: "{{ audit_result.findings | length | string }}"
      run_once: true
      when: audit_result.findings | length > 0
