# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Choose the moment of the switch
  lvs.ha_web.sh:
    cmd: date --date="5 seconds" +%s
  register: __php_moment
  when: inventory_hostname == ansible_play_hosts[0]

- name: Switch sessions to the database
  ansible.builtin.command:
    argv: [touch, "--date=@{{ hostvars[ansible_play_hosts[0]]['__php_moment'].stdout }}", "{{ __php_switch }}"]
  changed_when: true

# The handler takes over any file that it finds, but other servers do not find these.
- name: Copy the sessions of the local disk into the database
  ansible.builtin.command:
    argv:
      - setpriv
      - --reuid={{ item.user }}
      - --regid={{ item.group }}
      - --clear-groups
      - "{{ __php_command }}"
      - -r
      - require "DatabaseSessions.php";
        (new HaWeb\DatabaseSessions(json_decode(fgets(STDIN), true)))->takeOver($argv[1]);
      - "{{ item.former_files }}"
    chdir: "{{ __php_config.session_folder }}"
    stdin: "{{ item | to_json }}"
  loop: "{{ __php_config.session_scripts if __php_config.folders == 'files' else [] }}"
  changed_when: true
  no_log: true
