#!/usr/bin/python
# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Builds eAccelerator from its source."""

from __future__ import annotations

DOCUMENTATION = r"""
module: eaccelerator_build
short_description: Build eAccelerator for a PHP 5 on the host
version_added: 0.4.0
author:
  - The lvs.ha_web authors (@lvs)
description:
  - Builds the module, unless one that loads is there for this archive, this PHP and these flags. PHP is not touched;
    the role P(lvs.ha_web.eaccelerator#role) configures it with what this returns.
  - Before it writes anything, it refuses a wrong archive, and a PHP with another opcode cache. It warns of directives
    and flags that this version of eAccelerator lacks.
requirements:
  - autoconf, gcc and make
options:
  archive:
    description: The source as a tar file, a URL or an absolute path on the controller. Needed only for a build.
    type: str
    required: true
  sha256:
    description: The checksum of the archive.
    type: str
    required: true
  php_config:
    description: The C(php-config) of the PHP, with C(phpize) beside it.
    type: path
    required: true
  ini:
    description: The file that will load the module. It identifies the PHP, if a host has several.
    type: path
    required: true
  dest:
    description: The directory for all builds.
    type: path
    required: true
  flags:
    description: More arguments for C(./configure).
    type: list
    elements: str
    default: []
  autoconf:
    description: What follows C(autoconf) and C(autoheader) in the names of these commands, such as V(2.69).
    type: str
    default: ""
  settings:
    description: The directives to run with, without C(eaccelerator.) before their names.
    type: dict
    default: {}
  any_version:
    description: Also accept a version of eAccelerator that is not known to work on this PHP.
    type: bool
    default: false
  content:
    description: Internal. The action plugin passes an archive from the controller here, in Base64.
    type: str
attributes:
  action:
    description: Reads the archive on the controller.
    support: full
  check_mode:
    description: Checks everything, and builds nothing.
    support: full
  diff_mode:
    description: Shows no difference.
    support: none
extends_documentation_fragment:
  - lvs.ha_web.platform.linux
"""

EXAMPLES = r"""
- name: Build eAccelerator
  lvs.ha_web.eaccelerator_build:
    archive: https://files.example.org/eaccelerator-0.9.6.1.tar.bz2
    sha256: "{{ checksum_of_the_archive }}"
    php_config: /opt/php53/bin/php-config
    ini: /opt/php53/etc/conf.d/eaccelerator.ini
    dest: /var/lib/ha-web/eaccelerator
    autoconf: "2.69"
"""

RETURN = r"""
built: {description: False where check mode has left the build to do., returned: success, type: bool}
version: {description: The version of eAccelerator., returned: success, type: str}
php: {description: The version of PHP., returned: success, type: str}
module: {description: The path of the module., returned: success, type: str}
loads: {description: The setting by which this PHP loads it., returned: success, type: str}
settings: {description: The directives to write., returned: success, type: dict}
mark: {description: A digest of the build and its directives., returned: success, type: str}
cache: {description: The private directory to create for this build's cache., returned: success, type: str}
claim: {description: The file to create so that the build stays for this PHP., returned: success, type: str}
proved: {description: Where to keep a copy of O(ini) that works., returned: success, type: str}
can_undo: {description: Whether there is such a copy., returned: success, type: bool}
first: {description: True for just one of the host's PHPs., returned: success, type: bool}
unused: {description: The paths to remove once this build works., returned: success, type: list, elements: str}
"""

import base64
import shutil
from collections.abc import Callable, Mapping
from http.client import HTTPException
from pathlib import Path
from typing import Any

from ansible.module_utils.basic import AnsibleModule
from ansible.module_utils.urls import open_url
from ansible_collections.lvs.ha_web.plugins.module_utils._atomic_write import flush, make_folder
from ansible_collections.lvs.ha_web.plugins.module_utils._eaccelerator_build import places, source
from ansible_collections.lvs.ha_web.plugins.module_utils._eaccelerator_build.php import Php
from ansible_collections.lvs.ha_web.plugins.module_utils._problems import report


def _content(given: Mapping[str, Any]) -> bytes:
    archive = given["archive"]
    remedy = "Correct eaccelerator_native.archive: a path on the controller, or a URL that the node reaches."
    if given["content"] is not None:
        return base64.b64decode(given["content"])
    if not archive.startswith(("http://", "https://")):
        raise source.RefusedError(f"There is no {archive}. {remedy}")
    try:
        return bytes(open_url(archive, decompress=False).read())
    except (OSError, HTTPException, ValueError) as error:
        raise source.RefusedError(f"There is no {archive}: {error}. {remedy}") from error


def _provide(given: Mapping[str, Any], check: bool, warn: Callable[[str], None]) -> dict[str, Any]:
    php, ini = Php(Path(given["php_config"])), Path(given["ini"])
    if not ini.parent.is_dir():
        raise source.RefusedError(f"There is no {ini.parent}. Set eaccelerator_native.ini to a file that PHP reads.")
    php.refuse_other_caches(ini)
    key = places.key(given["sha256"], php.version, php.extensions, given["flags"])
    paths = places.Places(Path(given["dest"]), key, given["ini"], given["settings"])
    built = php.load(paths.module)[0] if paths.module.exists() else ""
    archive = None if built else source.Source(given["archive"], _content(given), given["sha256"])
    version = archive.version if archive else built
    problems = [] if given["any_version"] else source.unfit(version, php.version)
    if problems:
        raise source.RefusedError(report(problems, "the settings of eAccelerator", "nothing was changed"))
    for problem in source.lacking(version, [*given["settings"], *given["flags"]]):
        warn(f"{problem.item}: {problem.message} {problem.remedy}")
    if archive and not check:
        shutil.rmtree(paths.work, ignore_errors=True)
        archive.unpack(paths.work)
        made = php.build(paths.work, given["flags"], given["autoconf"])
        made.chmod(0o644)
        make_folder(str(paths.module.parent))
        # Last and at once: a build that is interrupted starts over.
        flush(str(made))
        made.replace(paths.module)
        shutil.rmtree(paths.work)
    return {
        "changed": not built,
        "built": bool(built) or not check,
        "version": version,
        "php": php.version,
        "loads": php.loads,
        "settings": paths.settings(version),
        "mark": paths.mark(),
        "can_undo": paths.proved.exists(),
        "first": paths.first(),
        "unused": paths.unused(),
        **{name: str(getattr(paths, name)) for name in ("module", "cache", "claim", "proved")},
    }


def main() -> None:
    module = AnsibleModule(
        {
            **{name: {"type": "str", "required": True} for name in ("archive", "sha256")},
            **{name: {"type": "path", "required": True} for name in ("php_config", "ini", "dest")},
            "flags": {"type": "list", "elements": "str", "default": []},
            "autoconf": {"type": "str", "default": ""},
            "settings": {"type": "dict", "default": {}},
            "any_version": {"type": "bool", "default": False},
            # No secret, but too long for a log.
            "content": {"type": "str", "no_log": True},
        },
        supports_check_mode=True,
    )
    try:
        module.exit_json(**_provide(module.params, module.check_mode, module.warn))
    except (source.RefusedError, OSError) as error:
        module.fail_json(msg=str(error))


if __name__ == "__main__":
    main()
