# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
DOCUMENTATION:
  name: php_pools
  short_description: Compute the pools of PHP-FPM (deprecated)
  version_added: 0.2.0
  author: The lvs.ha_web authors (@lvs)
  description: Fills in defaults and session settings. Invalid values are left out.
  options:
    _input: {description: C(pools) and C(sessions) as for the role C(php)., type: dict, required: true}

EXAMPLES: |
  result: "{{ {'pools': [{'name': 'www'}], 'sessions': {'store': 'files'}} | lvs.ha_web.php_pools }}"

RETURN:
  _value:
    description: For each pool C(name), C(user), C(group), C(uid), C(gid), C(socket), C(max_children), C(session_path),
      C(session_minutes), C(include) and C(directives), a mapping of those of C(php-fpm.conf).
    type: list
    elements: dict
