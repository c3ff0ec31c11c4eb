# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Check the distribution
  ansible.builtin.import_tasks: check_distribution.yml

# The directory tells the age of the lists: the files keep the times of the archive. Exit 3: missing or old.
- name: List installed packages and check the age of the apt cache
  lvs.ha_web.sh:
    cmd: |
      dpkg-query --show --showformat='${db:Status-Abbrev}${Package}\n' || exit
      systemd-detect-virt --quiet --container ||
        dpkg-query --show --showformat='${db:Status-Abbrev}${Provides}\n' | grep -q '^.i .*time-daemon' ||
        echo 'no time service'
      test "$(readlink /etc/systemd/system/logrotate.timer)" = /dev/null || echo 'logrotate is not masked'
      cd /var/lib/apt/lists && set -- *_Packages* && test -e "$1" &&
        test "$(find . -maxdepth 0 -newermt '-{{ packages_cache_valid_time }} seconds')" || exit 3
  register: __packages_query
  failed_when: __packages_query.rc | default(1) not in [0, 3]

# Also in check mode, which could not say anything about a bare node otherwise.
- name: Update the apt cache
  ansible.builtin.apt:
    update_cache: true
  check_mode: false
  changed_when: false
  when: __packages_query.rc == 3

# By name: each item of a list of hundreds would be a template to Ansible, wherever a role looks into it.
- name: Set the fact packages_installed
  ansible.builtin.set_fact:
    packages_installed: "{{ dict(__packages_query.stdout | regex_findall('(?m)^.i (.+)$') | product([true])) }}"
    __packages_lack_time_service: "{{ 'no time service' in __packages_query.stdout_lines }}"
    __packages_may_rotate: "{{ 'logrotate is not masked' in __packages_query.stdout_lines }}"
