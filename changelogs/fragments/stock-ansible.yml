# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
---
minor_changes:
  - >-
    site - needs far fewer calls of SSH. A role's files travel together, short queries start no Python, and a node is
    not asked about a tier that it never had.
  - site - a host that does not answer is tried once, and a refusal is printed once.
  - >-
    packages role - hosts outside the Debian family are refused before anything is changed. Ubuntu and other
    derivatives get a warning that they are untried.
  - >-
    php role - without ``php_version`` it keeps the version that is installed, if there is only one. After an upgrade of
    Debian, remove the old PHP-FPM or set ``php_version``.
  - >-
    roles - when a role refuses its input, ``ansible_failed_result.msg`` only points to the error above. A ``rescue``
    finds the text in ``ansible_failed_result.invocation.reason``.
bugfixes:
  - nginx, php, monitor and exporter roles - they go by the versions of the host's packages, not by its release number.
