# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Audit the role {{ audit_role }}
  block:
    - name: Run the audit of {{ audit_role }}
      ansible.builtin.include_role:
        name: lvs.ha_web.{{ audit_role }}
        tasks_from: audit

    - name: Record the result of {{ audit_role }}
      ansible.builtin.set_fact:
        audit_roles: "{{ audit_roles | default({})
          | combine({audit_role: lookup('ansible.builtin.vars', '__' ~ audit_role ~ '_audit').said}) }}"
      # Secrets may stand in what it would write.
      no_log: true
  rescue:
    - name: Record the error of {{ audit_role }}
      ansible.builtin.set_fact:
        audit_broken: "{{ audit_broken | default({})
          | combine({audit_role: reason}) }}"
      vars:
        reason: "{{ ansible_failed_result.invocation.reason | default(ansible_failed_result.msg) | default('failed') }}"
