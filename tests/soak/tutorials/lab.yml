# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# All that the lab adds to the inventory of the page, beside its CA.
---
mariadb_settings: {innodb_buffer_pool_size: 128M, innodb_log_file_size: 8M}
mariadb_galera_options: {gcache.size: 16M}
# All nodes share one processor, on which restic and apt must move no VIP and eject nobody.
mariadb_suspect_timeout: 15
ha_web_advert_interval: 2
ha_web_virtual_services:
  - {name: web, ports: [80, 443], check: {interval: 3, timeout: 10}}
# While restic starts on all three, sudo can take longer to ask than Ansible's 10 seconds.
ansible_ssh_timeout: 60
