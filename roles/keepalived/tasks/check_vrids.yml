# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
- name: Read the VRIDs and interfaces that keepalived uses
  lvs.ha_web.sh:
    cmd: |
      set -o pipefail
      systemctl status --lines=0 keepalived >/dev/null 2>&1 && test -e /etc/keepalived/keepalived.conf ||
        { rm --force {{ __keepalived_said }}; exit 0; }
      # Not of one that somebody else has set up: it would look as if the role had been here.
      if test -e /etc/systemd/system/keepalived.service.d/ha-web.conf && {{ __keepalived_has_read }}; then
        (umask 077; {{ __keepalived_says }} >{{ __keepalived_said }})
      fi
      awk '$1 == "interface" { on = $2 } $1 == "virtual_router_id" { print on, $2 }' /etc/keepalived/keepalived.conf
    executable: /bin/bash
  register: __keepalived_known

# A VRID that the host uses already cannot become a new conflict, and an overlay has no strangers.
- name: Check that new VRIDs are free
  ansible.builtin.include_tasks: listen_for_vrids.yml
  when: keepalived_listen | float > 0 and __keepalived_places.ids is not subset(__keepalived_known.stdout_lines)
    and not ha_web_topology.overlay.network
