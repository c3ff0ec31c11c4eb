# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
DOCUMENTATION:
  name: php_settings
  short_description: Format settings for php.ini
  version_added: 0.4.0
  author: The lvs.ha_web authors (@lvs)
  description: Quotes all values but those that PHP should evaluate, such as C(E_ALL & ~E_DEPRECATED) and V(Off).
  options:
    _input: {description: Settings by their names., type: dict, required: true}

EXAMPLES: |
  result: "{{ {'sendmail_path': 'msmtp -t'} | lvs.ha_web.php_settings }}"

RETURN:
  _value:
    description: The text of each value by the name of its setting.
    type: dict
