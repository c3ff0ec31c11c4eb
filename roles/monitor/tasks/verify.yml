# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
# The request is unsigned: the service's own refusal shows that nginx and the service both work.
- name: Check that the monitor answers
  ansible.builtin.uri:
    url: "https://{{ (':' in __monitor_address) | ternary('[' ~ __monitor_address ~ ']', __monitor_address)
      }}:{{ __monitor_port }}/agent/events"
    validate_certs: false
    status_code: [400, 401, 403]
    return_content: true
  register: __monitor_answer
  failed_when: __monitor_answer.status not in [400, 401, 403] or 'error' not in __monitor_answer.content
  until: __monitor_answer is not failed
  retries: 15
  delay: 1
  when: not ansible_check_mode
