# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# What the run knew of the host may no longer hold.
---
# Among them is the path of Python.
- name: Forget the host's facts
  ansible.builtin.meta: clear_facts

- name: Connect anew
  ansible.builtin.meta: reset_connection

- name: Gather facts
  ansible.builtin.setup:
    gather_subset: ["!all", "!min", distribution, network, platform]

- name: List the installed packages
  ansible.builtin.include_role:
    name: lvs.ha_web.packages
    tasks_from: install

- name: Renew the claim on the cluster
  ansible.builtin.import_tasks: renew_claim.yml
