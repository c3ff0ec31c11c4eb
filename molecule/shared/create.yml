# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# Nodes as the inventory describes them: kind of image, network and address are host variables. A scenario of several
# networks has lab_networks, and its nodes lab_interfaces, in the order of the networks' names: the first is eth0.
---
- name: Create the networks
  hosts: localhost
  connection: local
  gather_facts: false
  strategy: ansible.builtin.linear
  vars:
    lab: "{{ hostvars[groups['all'] | first] }}"
  tasks:
    - name: Create the networks
      community.docker.docker_network:
        name: "{{ item.name }}"
        enable_ipv6: "{{ item.subnets | select('search', ':') | length > 0 }}"
        ipam_config: "{{ item.subnets | map('community.general.dict_kv', 'subnet') }}"
        driver_options:
          # The bridge's name, for captures in the engine.
          com.docker.network.bridge.name: "{{ item.name[:15] }}"
      loop: "{{ lab.lab_networks | default([{'name': lab.lab_name, 'subnets': [lab.lab_subnet]}]) }}"

- name: Create the nodes
  hosts: all
  gather_facts: false
  strategy: ansible.builtin.linear
  tasks:
    - name: Start the node
      community.docker.docker_container:
        name: "{{ ansible_host }}"
        hostname: "{{ inventory_hostname }}"
        image: ha-web-node:{{ releases[(inventory_hostname[-1] | int(1) - 1) % releases | length] }}-{{ lab_image }}
        pull: never
        # Of Docker, for each answer: a start waits while the machine is busy.
        timeout: 300
        # systemd as in a machine of its own, and IPVS of the engine's kernel.
        privileged: true
        cgroupns_mode: private
        # Until the top cgroup hands controllers down, `docker exec` joins it. That would keep systemd from all limits.
        command:
          - sh
          - -c
          - >-
            (cd /sys/fs/cgroup && mkdir init.scope && for one in $(cat cgroup.procs);
            do echo $one >init.scope/cgroup.procs; done; echo +memory +pids >cgroup.subtree_control); exec /sbin/init
        memory: "{{ lab_memory | default(omit) }}"
        tmpfs:
          - /run:exec
          - /tmp:exec
        # Docker's own file system cannot be exported by NFS: a storage node names folders that lie beside it.
        volumes: "{{ ['/lib/modules:/lib/modules:ro'] + lab_volumes | default([]) }}"
        networks: "{{ lab_interfaces | default([{'name': lab_name, 'ipv4_address': ha_web_address}]) }}"
        # No test asks WordPress' makers, whatever its inventory says. A node that exists is not made anew for that.
        etc_hosts: {api.wordpress.org: 127.0.0.1}
        comparisons: {etc_hosts: ignore, command: ignore}
        env:
          container: docker
        labels:
          ha-web-lab: "{{ lab_name }}"
      delegate_to: localhost
      vars:
        ansible_connection: local
        ansible_python_interpreter: "{{ ansible_playbook_python }}"
        # Every scenario is of both: nodes with even numbers run the second one.
        releases: "{{ lab_release | default(lookup('ansible.builtin.env', 'HA_WEB_RELEASE')) | split }}"

    - name: Wait until systemd is up
      ansible.builtin.raw: >-
        timeout 60 sh -c 'until systemctl is-system-running --wait | grep -q -E "running|degraded"; do sleep 0.2; done'
      changed_when: false

    # It comes first in the PATH, and every order begins with a call of uacme. The lab's CA runs in its client.
    - name: Refuse every CA but the lab's
      ansible.builtin.raw: >-
        printf '%s\n' '#!/bin/sh'
        'for one; do case $one in --acme-url=https://10.*.50:1400?/dir) exec /usr/bin/uacme "$@"; esac; done'
        'echo "the lab has no CA but its own"; exit 2' >/usr/local/bin/uacme && chmod 0755 /usr/local/bin/uacme
      changed_when: false

    - name: Reach Debian's archive through the engine's package cache
      ansible.builtin.raw: >-
        echo 'Acquire::http::Proxy "{{ lab_apt_proxy }}";' > /etc/apt/apt.conf.d/00lab-proxy
      when: lab_apt_proxy | length > 0
      changed_when: false
      vars:
        lab_apt_proxy: "{{ lookup('ansible.builtin.env', 'HA_WEB_APT_PROXY') }}"
