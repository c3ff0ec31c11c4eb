# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# What all scenarios share. Each has an inventory/ of its own: images, networks, addresses, the cluster's variables.
---
# It would install this collection over the link in .collections.
prerun: false

ansible:
  cfg:
    defaults:
      inject_facts_as_vars: false
      callback_plugins: ${MOLECULE_PROJECT_DIRECTORY}/tests/lab/callback
      callback_result_format: yaml
      interpreter_python: auto_silent
      nocows: true
  env:
    # A plain clone is importable as lvs.ha_web through this folder.
    ANSIBLE_COLLECTIONS_PATH: ${MOLECULE_PROJECT_DIRECTORY}/.collections
    # The lab, for faults and tests.
    PYTHONPATH: ${MOLECULE_PROJECT_DIRECTORY}/tests
    ANSIBLE_ROLES_PATH: ${MOLECULE_PROJECT_DIRECTORY}/roles
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_SCENARIO_DIRECTORY}/inventory
  playbooks:
    create: ../shared/create.yml
    prepare: ../shared/prepare.yml
    converge: ../shared/converge.yml
    side_effect: ../shared/side_effect.yml
    destroy: ../shared/destroy.yml

dependency:
  name: galaxy
  enabled: false

verifier:
  name: testinfra
  options:
    # Each test module names its hosts.
    ansible-inventory: ${MOLECULE_SCENARIO_DIRECTORY}/inventory

scenario:
  create_sequence: [create, prepare]
  converge_sequence: [create, prepare, converge]
  test_sequence:
    - destroy
    - create
    - prepare
    - check
    - converge
    - idempotence
    - verify
    - side_effect
    - verify
    - destroy
