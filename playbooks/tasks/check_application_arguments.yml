# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# Refuses unknown applications, and the first of the playbook's own rules that is broken.
---
- name: Compare the arguments with the applications
  lvs.ha_web.fail:
    msg: "{{ refusals[0].words }} Nothing was changed."
  run_once: true
  when: refusals | length > 0
  vars:
    refusals: "{{ (common + rules) | selectattr('broken') }}"
    common:
      - broken: "{{ not __known }}"
        words: No application is declared. Write one in ha_web_applications, and run lvs.ha_web.site.
      - broken: "{{ not __chosen or __chosen is not subset(__known) }}"
        words: "There is no application '{{ __chosen | difference(__known) | join(', ') }}'.
          Use: {{ __known | join(', ') }}."
