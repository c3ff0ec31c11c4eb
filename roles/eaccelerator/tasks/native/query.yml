# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
# Over FastCGI: on the command line eAccelerator has no shared memory, but still reports itself as loaded.
- name: Test eAccelerator in PHP-FPM
  lvs.ha_web.opcache_info:
    socket: "{{ eaccelerator_native.socket }}"
    script: "{{ __eaccelerator_probe }}"
    query: mark={{ __eaccelerator_build.mark }}
  register: __eaccelerator_proof
  retries: 5
  delay: 1
  # The caller reports the fault.
  ignore_errors: true
