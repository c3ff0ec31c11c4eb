# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: The example application
  ansible.builtin.import_playbook: ../shared/prepare.yml

- name: Something to download slowly
  hosts: web
  gather_facts: false
  tasks:
    # As tests/lab/measure/clients.py expects it.
    - name: Put a large file there
      ansible.builtin.shell:
        cmd: seq 150000 > /var/www/html/download.txt
        creates: /var/www/html/download.txt

- name: The cluster as an earlier release deploys it
  hosts: localhost
  connection: local
  gather_facts: false
  strategy: ansible.builtin.linear
  vars:
    project: "{{ lookup('ansible.builtin.env', 'MOLECULE_PROJECT_DIRECTORY') }}"
    scenario: "{{ lookup('ansible.builtin.env', 'MOLECULE_SCENARIO_DIRECTORY') }}"
    previous: "{{ project }}/build/previous"
    collection: "{{ previous }}/ansible_collections/lvs/ha_web"
    promised: "{{ lookup('ansible.builtin.env', 'HA_WEB_SOAK') | ternary('0.3.0', '0.4.0') }}"
    release: "{{ project }}/tests/releases/lvs-ha_web-{{ promised }}.tar.gz"
    bin: "{{ ansible_playbook_python | dirname }}"
  tasks:
    - name: Install it
      ansible.builtin.command:
        argv:
          [
            "{{ bin }}/ansible-galaxy", collection, install, --offline, --no-deps, --force,
            --collections-path, "{{ previous }}", "{{ release }}",
          ]
      changed_when: true

    - name: Deploy it
      ansible.builtin.command:
        # -vv says which file each task comes from.
        argv: ["{{ bin }}/ansible-playbook", -vv, --inventory, "{{ scenario }}/inventory", lvs.ha_web.site]
      environment:
        ANSIBLE_COLLECTIONS_PATH: "{{ previous }}"
        ANSIBLE_ROLES_PATH: "{{ collection }}/roles"
        ANSIBLE_NOCOLOR: "1"
      changed_when: true
      register: deployed

    - name: See that it was that release
      ansible.builtin.assert:
        that:
          - version == promised
          - sources | length > 50
          - sources | reject('match', collection ~ '/') | length == 0
        success_msg: "{{ version }} has deployed the cluster, by {{ sources | length }} tasks; {{ current }} follows"
      vars:
        manifest: "{{ lookup('ansible.builtin.file', collection ~ '/MANIFEST.json') | from_json }}"
        version: "{{ manifest.collection_info.version }}"
        current: "{{ (lookup('ansible.builtin.file', project ~ '/galaxy.yml') | from_yaml).version }}"
        sources: "{{ deployed.stdout | regex_findall('(?m)^task path: (.*)$') | unique }}"
