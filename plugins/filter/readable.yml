# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
DOCUMENTATION:
  name: readable
  short_description: Format text so that Ansible prints it line by line
  version_added: 0.4.0
  author: The lvs.ha_web authors (@lvs)
  description:
    - Ansible prints results as JSON by default, where a text of several lines becomes one long line. This filter
      returns a list of the lines then, and the text itself where results are printed as YAML.
    - It is for M(ansible.builtin.debug). Ansible shows the message of a failure line by line in either format.
  options:
    _input:
      description: The text.
      type: str
      required: true
EXAMPLES: |
  - name: Show a report
    ansible.builtin.debug:
      msg: "{{ report | lvs.ha_web.readable }}"
RETURN:
  _value:
    description: The text, or its lines. A single line with an apostrophe gets a line break, or YAML would quote it.
    type: raw
