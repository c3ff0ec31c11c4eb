# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
# By what was seen there, as meanwhile it may have gone back.
- name: Wait for the VIP on the next director
  ansible.builtin.command:
    argv: [timeout, "20", sh, -c, "{{ wait }}"]
  vars:
    came: grep --invert-match Deleted {{ __rehearse_folder }}/watch
    wait: until {{ came }} | grep --quiet --fixed-strings ' {{ __rehearse_plan.address }}/'; do sleep 0.2; done
  delegate_to: "{{ __rehearse_plan.heir }}"
  register: __rehearse_taken
  changed_when: false
  failed_when: false

- name: Check that the next director took the VIP over
  lvs.ha_web.assert:
    that: __rehearse_taken.rc == 0
    fail_msg: "{{ __rehearse_plan.heir }} has not taken {{ __rehearse_plan.address }} over."
