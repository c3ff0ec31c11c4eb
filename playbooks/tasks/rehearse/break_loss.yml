# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
# The host ends the loss by itself, whatever becomes of the controller.
- name: Drop packets from the other hosts, for down_s seconds
  ansible.builtin.shell:
    cmd: |
      set -e
      cd {{ __rehearse_folder }}
      cat >loss.nft <<END
      table ip ha_web_rehearsal {
        chain loss {
          type filter hook prerouting priority -500
          ip saddr { {{ peers | join(', ') }} } numgen random mod 100 < {{ __rehearse_plan.loss_percent }} drop
        }
      }
      END
      nft --check --file loss.nft
      cat >restore <<END
      nft delete table ip ha_web_rehearsal 2>/dev/null
      test -e $PWD/up || date +%s.%N >$PWD/up
      END
      systemd-run --quiet --collect --unit=ha-web-rehearsal-down --working-directory="$PWD" \
        --property="ExecStopPost=/bin/sh $PWD/restore" \
        sh -c 'date +%s.%N >down; nft --file loss.nft; sleep {{ __rehearse_plan.down_s }}'
  vars:
    peers: "{{ ha_web_topology.quarantine | dict2items | rejectattr('key', 'eq', __rehearse_plan.node)
      | map(attribute='value') }}"
  delegate_to: "{{ __rehearse_plan.node }}"
  changed_when: true

- name: Wait until the host is in quarantine
  lvs.ha_web.sh:
    cmd: timeout 20 sh -c 'until grep --quiet "its link" /run/ha-web-quarantine/standing.json; do sleep 0.5; done'
  delegate_to: "{{ __rehearse_plan.node }}"
  register: __rehearse_quarantined
  # The next task fails, and says why.
  failed_when: false

- name: Check that the host was taken out
  lvs.ha_web.assert:
    that: __rehearse_quarantined.rc | default(1) == 0
    fail_msg: "{{ __rehearse_plan.node }} has not been put into quarantine. See ha-web status."
