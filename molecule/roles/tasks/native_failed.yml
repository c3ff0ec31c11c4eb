# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# The role must fail and say lab_says. lab_wrong: what differs from lab_native.
---
- name: Have the role fail
  block:
    - name: Run the role
      ansible.builtin.include_role:
        name: lvs.ha_web.eaccelerator
      vars:
        eaccelerator_native: "{{ lab_native | combine(lab_wrong | default({})) }}"

    - name: Remember that it did not
      ansible.builtin.set_fact:
        lab_failed: false
  rescue:
    - name: Read what it said
      ansible.builtin.assert:
        that: lab_words is search(lab_says)
        fail_msg: "{{ lab_words }}"
      vars:
        lab_words: "{{ ansible_failed_result.invocation.reason | default(ansible_failed_result.msg) }}"

    - name: Remember that it did
      ansible.builtin.set_fact:
        lab_failed: true

- name: Look that it failed
  ansible.builtin.assert:
    that: lab_failed
