# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
__backup_steps:
  # All that reading the repository needs.
  install:
    - apt: {name: "{{ __backup_config.packages }}"}
    - group: {name: ha-web-backup}
    - user: {name: ha-web-backup, group: ha-web-backup}
    - file: {path: "{{ __backup_settings | dirname }}", state: directory, mode: "0700"}
    - file: {path: "{{ __backup_state }}", state: directory, group: ha-web-backup, mode: "0710"}
  run:
    - file: {path: "{{ __backup_command }}", src: /usr/local/bin/ha-web, state: link, force: true}
    - copy: {content: "{{ __backup_site }}", dest: "{{ __backup_state }}/site"}
    - copy: {content: "", dest: "{{ __backup_state }}/original"}
    # A copy keeps no key to the original's backups.
    - template: {src: settings.json.j2, dest: "{{ __backup_settings }}", mode: "0600"}
      secret: true
      present: &backs_up "{{ not __backup_seen['copy'] }}"
    - template: {src: "{item}.j2", dest: "/etc/systemd/system/{item}"}
      each: [ha-web-backup-refresh.service, ha-web-backup-refresh.timer]
      restarts: ha-web-backup-refresh.timer
      present: *backs_up
    - systemd_service: {name: ha-web-backup-refresh.timer, state: started, enabled: true}
      present: *backs_up
    - file: {path: "{item}/ha_web_backup.prom", state: absent}
      each: [/var/lib/prometheus/node-exporter, /var/lib/ha-web/metrics]
      when: "{{ __backup_seen['copy'] }}"
# Never the repository.
__backup_role:
  name: backup
  owns:
    - "{{ __backup_settings | dirname }}"
    - "{{ __backup_state }}"
    - /var/lib/prometheus/node-exporter/ha_web_backup.prom

__backup_config: "{{ lookup('lvs.ha_web.role', 'backup') }}"
__backup_settings: /etc/ha-web-backup/settings.json
__backup_state: /var/lib/ha-web-backup
__backup_command: /usr/local/sbin/ha-web-backup

# The cluster's web servers that are still in this run, and the one that acts for all.
__backup_hosts: "{{ ha_web_topology.groups.web | select('in', ansible_play_hosts) }}"
__backup_leads: "{{ inventory_hostname == __backup_hosts | first }}"
__backup_leader: "{{ hostvars[__backup_hosts | first] }}"
__backup_answers: "{{ __backup_hosts | map('extract', hostvars, '__backup_seen') | select('defined')
  + __backup_leader['__backup_others'].results | default([]) }}"
__backup_known: "{{ lookup('lvs.ha_web.role', 'backup', answers=__backup_answers) }}"

__backup_keep_outside: |-
  KEEP OUTSIDE THE CLUSTER, or nothing can be restored: the inventory, its vault and the vault's password.
  Above all these of ha_web_backup: {{ (['repository'] + __backup_config.secrets) | join(', ') }}.

# Of a restore.
__backup_request:
  database: "{{ restore_database | default('') | string }}"
  folder: "{{ restore_folder | default('') | string }}"
  backup: "{{ restore_from | default('') | string }}"
  into: "{{ restore_into | default('') | string }}"
  said: "{{ lookup('lvs.ha_web.argument', 'restore_as') | default('', true) }}"
  overwrite: "{{ restore_overwrite | default(false) | bool }}"
__backup_page: "{{ lookup('ansible.builtin.template', role_path ~ '/../../playbooks/templates/maintenance.html.j2',
  template_vars={'message': 'This site is being restored. Please try again later.'}) }}"
__backup_applications: "{{ lookup('lvs.ha_web.role', 'application').chosen | from_json }}"
# Those that visitors must not see meanwhile.
__backup_paused: "{{ __backup_applications | dict2items
  | selectattr('key', 'in', __backup_plan.releases | list + __backup_applications.values()
  | selectattr('database', 'in', __backup_plan.databases | map(attribute='target')) | map(attribute='name'))
  | items2dict | to_json }}"
__backup_pauses: "{{ restore_folder is not defined }}"
