# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: The example application
  ansible.builtin.import_playbook: ../shared/prepare.yml

- name: Something to check, beside the web servers
  hosts: web
  gather_facts: false
  tasks:
    - name: Put a page there that counts what it is sent
      ansible.builtin.copy:
        src: upload.php
        dest: /var/www/html/upload.php
        mode: "0644"

    - name: Put the peers of health checks there
      ansible.builtin.copy:
        src: peer.py
        dest: /usr/local/lib/peer.py
        mode: "0644"

    - name: Make a certificate
      ansible.builtin.shell:
        cmd: >-
          openssl req -x509 -newkey rsa:2048 -nodes -days 30 -subj /CN=peer
          -keyout /etc/ssl/peer.pem -out /etc/ssl/peer.crt && cat /etc/ssl/peer.crt >> /etc/ssl/peer.pem
        creates: /etc/ssl/peer.crt

    - name: Write their unit
      ansible.builtin.copy:
        content: |
          [Service]
          ExecStart=/usr/bin/python3 /usr/local/lib/peer.py %i
          [Install]
          WantedBy=multi-user.target
        dest: /etc/systemd/system/peer@.service
        mode: "0644"

    # The same daemon that the directors run, as a BFD speaker and nothing else.
    - name: Write the other end of the BFD sessions
      ansible.builtin.copy:
        content: |
          {% for director in groups['directors'] %}
          bfd_instance {{ director }} {
              neighbor_ip {{ hostvars[director].ha_web_address }}
              source_ip {{ ha_web_address }}
              min_rx 1000
              min_tx 1000
              multiplier 3
          }
          {% endfor %}
        dest: /etc/bfd-peer.conf
        mode: "0644"

    - name: Write the unit of the BFD speaker
      ansible.builtin.copy:
        content: |
          [Service]
          ExecStart=/usr/sbin/keepalived --dont-fork --log-console --use-file=/etc/bfd-peer.conf \
            --pid=/run/bfd-peer.pid --bfd_pid=/run/bfd-peer-child.pid
          [Install]
          WantedBy=multi-user.target
        dest: /etc/systemd/system/bfd-peer.service
        mode: "0644"

    - name: Start them, now and at every boot
      ansible.builtin.systemd_service:
        name: "{{ item }}"
        state: started
        enabled: true
        daemon_reload: true
      loop: [peer@udp, peer@tcp, peer@smtp, peer@dns, peer@https, bfd-peer]

- name: What the site decides on its directors
  hosts: directors
  gather_facts: false
  tasks:
    - name: Write the script that MISC_CHECK runs
      ansible.builtin.copy:
        content: |
          #!/bin/sh
          # Exit code 0: as it was. 1: failed. 2 to 255: weight 0 to 253.
          exit "$(cat "/etc/weight-of-$1")"
        dest: /usr/local/bin/weight-of
        mode: "0755"

    - name: Give the server a weight
      ansible.builtin.copy:
        content: "3\n"
        dest: /etc/weight-of-web1
        mode: "0644"

    # Any rule that marks would do; this one needs no netfilter.
    - name: Write the unit that marks packets
      ansible.builtin.copy:
        content: |
          [Unit]
          After=network.target
          [Service]
          Type=oneshot
          RemainAfterExit=yes
          ExecStart=/sbin/tc qdisc replace dev eth1 clsact
          ExecStart=/sbin/tc filter replace dev eth1 ingress protocol ip prio 1 handle 1 \
              flower dst_ip 10.91.16.103 action skbedit mark 1
          [Install]
          WantedBy=multi-user.target
        dest: /etc/systemd/system/marks.service
        mode: "0644"

    - name: Start it, now and at every boot
      ansible.builtin.systemd_service:
        name: marks
        state: started
        enabled: true
        daemon_reload: true

- name: Many clients
  hosts: outside
  gather_facts: false
  tasks:
    - name: Give the client many addresses, and something to send
      ansible.builtin.shell:
        cmd: |
          for number in $(seq 200 229); do
            ip address replace 10.91.16.$number/24 dev eth0
            ip address replace fd00:91:16::$number/64 dev eth0 nodad
          done
          head --bytes=5000000 /dev/urandom > /tmp/upload
      changed_when: true
