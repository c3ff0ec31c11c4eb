# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
argument_specs:
  main:
    short_description: eAccelerator on PHP 5, or OPcache and APCu in its place on newer PHP
    version_added: 0.2.0
    description:
      - Caches what PHP compiles, and keeps keys of applications in memory, as eAccelerator did.
      - eAccelerator itself ends with PHP 5. On PHP 7 and 8 OPcache and APCu replace it, set up by its directives.
    options:
      eaccelerator_provider:
        description:
          - The cache to use. V(native) is eAccelerator itself, built from O(eaccelerator_native); V(compat) is
            OPcache and APCu.
          - V(auto) is the first on PHP 5.1 to 5.3 and the second on PHP 7.4 and newer.
        type: str
        choices: [auto, native, compat]
        default: auto
      eaccelerator_settings:
        description:
          - eAccelerator's directives, without C(eaccelerator.) before their names. Each is translated, or refused with
            its reason; the role's README has the table.
        type: dict
        default: {}
      eaccelerator_control_users:
        description: Users of the control page, a mapping of names to passwords. The page exists if
          C(ha_web_eaccelerator_port) is set.
        type: dict
        default: {}
      eaccelerator_control_secret:
        description: Secret that signs requests between web servers, 16 characters or more, the same on all.
        type: str
        default: ""
      eaccelerator_control_pool:
        description: The PHP-FPM pool that reports and clears the cache. By default the first that may read the status
          scripts.
        type: str
        default: ""
      eaccelerator_native:
        description: What eAccelerator is built from, and for which PHP, a mapping. The role's README shows its keys.
        type: dict
        default: {}
  uninstall:
    short_description: Uninstall the opcode cache
    version_added: 0.3.0
    description:
      - Removes the API, the control page, the settings, builds and cached files.
    options: {}
