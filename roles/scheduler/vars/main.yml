# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
__scheduler_steps:
  - apt: {name: "{{ ['python3', 'tzdata'] + ['python3-pymysql'] * (__scheduler_has_database | int) }}"}
  - file: {path: "{{ __scheduler_settings | dirname }}", state: directory, mode: "0700"}
  - template:
      src: settings.json.j2
      dest: "{{ __scheduler_settings }}"
      mode: "0600"
      validate: /usr/local/bin/ha-web check-tasks %s
    diff: false
    restarts: ha-web-scheduler
  # Tasks and workers go on through a restart of the scheduler.
  - template: {src: "{item}.j2", dest: "/etc/systemd/system/{item}"}
    each: [ha-web-task@.service, ha-web-worker@.service, ha-web-scheduler.service]
    restarts: ha-web-scheduler
  - systemd_service: {name: ha-web-scheduler, state: started, enabled: true}
    program: /usr/local/bin/ha-web
  - template: {src: ha-web-purge.service.j2, dest: /etc/systemd/system/ha-web-purge.service}
    present: "{{ __scheduler_purges }}"
    restarts: ha-web-purge
  - systemd_service: {name: ha-web-purge, state: started, enabled: true}
    present: "{{ __scheduler_purges }}"
__scheduler_role:
  name: scheduler
  owns:
    - "{{ __scheduler_settings | dirname }}"
    - /var/lib/ha-web-scheduler
    - /run/ha-web-scheduler

__scheduler_has_database: "{{ ha_web_topology.database.members | length > 0 }}"
__scheduler_purges: "{{ lookup('lvs.ha_web.role', 'scheduler').purged is truthy }}"
__scheduler_settings: /etc/ha-web-scheduler/settings.json
