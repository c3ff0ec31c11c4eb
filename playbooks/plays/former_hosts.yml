# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Find the present and former hosts of optional tiers and roles
  hosts: "{{ groups | lvs.ha_web.cluster_groups(retired=true) }}"
  gather_facts: false
  tags: [always]
  vars:
    own: "{{ ha_web_topology.nodes[inventory_hostname] | default({'tiers': [], 'roles': []}) }}"
    optional: [database, arbitrator, replicated_storage, acme, scheduler, backup, overlay, floating_address, quarantine,
               mail, releases]
    former: "{{ ha_web_traces.stdout_lines | select('in', optional) | reject('in', own.tiers + own.roles)
      | map('regex_replace', '^', 'former_') }}"
    present: "{{ own.roles | select('in', ['scheduler', 'backup', 'overlay', 'floating_address', 'quarantine',
      'mail', 'releases']) | map('regex_replace', '^', 'with_') }}"
    has_routers: "{{ 'routers' in ha_web_traces.stdout_lines or ha_web_topology.virtual_routers
      | selectattr('own_hosts') | selectattr('members', 'contains', inventory_hostname) | length > 0 }}"
  tasks:
    # Later plays leave out what is neither declared nor found here.
    - name: Look for files of optional tiers and roles
      lvs.ha_web.sh:
        cmd: |
          has() { name=$1; shift; for path; do test ! -e $path || { echo $name; break; }; done; }
          records=/var/lib/ha-web/found
          has deployed /var/lib/ha-web
          has database /etc/ha-web-database
          has database_client /etc/sysctl.d/60-ha-web-database.conf
          has arbitrator /etc/ha-web-garbd
          has replicated_storage /etc/ha-web-glusterfs
          has acme /etc/ha-web-acme
          has scheduler /etc/ha-web-scheduler
          has backup /etc/ha-web-backup
          has overlay $records/overlay
          has floating_address $records/floating_address
          has quarantine $records/quarantine
          has mail $records/mail
          has releases $records/releases
          has routers /var/lib/ha-web/vrrp
          has applications /srv/applications
          has firewall /etc/ha-web-firewall.nft /etc/systemd/system/ha-web-firewall.service \
            /etc/systemd/system/nftables.service.d/ha-web.conf
          has nfs $records/nfs /etc/systemd/system/ha-web-storage.service
          has exporter $records/exporter /etc/systemd/system/prometheus-node-exporter.service.d/ha-web.conf
          has monitor $records/monitor /etc/ha-web-monitor
          test -e $records/quarantine && systemctl --quiet is-active ha-web-quarantine \
            && python3 -m json.tool /etc/ha-web/quarantine.json >/dev/null && echo restartable_quarantine
          apache=/etc/apache2/apache2.conf
          ! grep -qs /srv/applications/ $apache || grep -q HA_WEB_TOP_GUARDS $apache || echo ignores_htaccess
      register: ha_web_traces

    - name: Say what Apache will close
      ansible.builtin.include_role:
        name: lvs.ha_web.apache
        tasks_from: closing
        apply: {tags: [apache]}
      vars:
        # Nothing is installed here.
        packages_installed: {}
      when: "'ignores_htaccess' in ha_web_traces.stdout_lines and inventory_hostname in ha_web_topology.groups.web"

    - name: Group the hosts that have an optional role, or leave one
      ansible.builtin.group_by:
        key: ha_web_{{ item }}
      loop: "{{ former + present + (['router_hosts'] if has_routers else []) }}"
      changed_when: false
