# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
# Reports of failed deliveries, which have no sender, are nobody's loss.
- name: Send queued mail, and count what is left
  lvs.ha_web.sh:
    cmd: |
      test -e {{ __mail_record }} && test -x /usr/sbin/postqueue || exit 0
      left() { postqueue -j | grep --count --invert-match '"sender": "MAILER-DAEMON"'; }
      if {{ 'false' if ansible_check_mode else 'postqueue -f' }}; then
        for _ in $(seq 15); do test "$(left)" != 0 || break; sleep 1; done
      fi
      left || true
  register: __mail_left
