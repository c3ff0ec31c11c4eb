# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: What the controller has
  hosts: localhost
  connection: local
  gather_facts: false
  strategy: ansible.builtin.linear
  tasks:
    - name: Make certificates, by an authority of the lab's own
      ansible.builtin.import_tasks: tasks/certificates.yml

    - name: Pack the applications
      ansible.builtin.command:
        argv: ["{{ ansible_playbook_python }}", -m, lab.tools.applications]
      changed_when: true

- name: The example application
  hosts: web:spare
  gather_facts: false
  tasks:
    - name: Put it on the web servers
      ansible.builtin.copy:
        src: "{{ item.src }}"
        dest: "{{ item.dest }}"
        mode: preserve
      loop:
        - {src: files/app/, dest: /var/www/html/}
        - {src: files/api/, dest: /var/www/api/}
        - {src: ../../tests/php/adapter.php, dest: /var/www/html/adapter.php}

    - name: Put a file there that tells the servers apart
      ansible.builtin.copy:
        content: "a file of {{ inventory_hostname }}\n"
        dest: /var/www/html/static.txt
        mode: "0644"

- name: A client that knows its name
  hosts: outside
  gather_facts: false
  tasks:
    - name: Tell it
      ansible.builtin.lineinfile:
        path: /etc/hosts
        line: "{{ ha_web_vip }} blog.example.test"
        # Docker mounts the file.
        unsafe_writes: true

- name: A store of sessions
  hosts: storage
  gather_facts: false
  tasks:
    - name: Run one
      ansible.builtin.import_tasks: tasks/sessions.yml
