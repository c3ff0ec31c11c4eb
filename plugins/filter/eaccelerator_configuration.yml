# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
DOCUMENTATION:
  name: eaccelerator_configuration
  short_description: Compute the opcode cache's configuration (deprecated)
  version_added: 0.2.0
  author: The lvs.ha_web authors (@lvs)
  description: Chooses the provider, and translates eAccelerator's directives for it. Invalid values are left out.
  positional: version
  options:
    _input:
      description: The variables of the role C(eaccelerator), and in C(php) those of the role C(php), without prefixes.
      type: dict
      required: true
    version: {description: The version of PHP., type: str, required: true}

EXAMPLES: |
  result: "{{ {'provider': 'auto', 'settings': {}} | lvs.ha_web.eaccelerator_configuration('5.3') }}"

RETURN:
  _value:
    description: C(provider), which is C(native) or C(compat), and C(ini), the settings of php.ini. For C(compat) also
      C(excluded), C(directives), C(prepends), C(admin_path), C(cache_dir), C(log_file), C(name_space), and the control
      pool's C(socket), C(user) and C(group).
    type: dict
