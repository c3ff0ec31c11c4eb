#!/usr/bin/python
# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A host's NFS exports and mounts."""

from __future__ import annotations

DOCUMENTATION = r"""
module: nfs_info
short_description: Read a host's NFS exports, mount units and supported file systems
version_added: 0.4.0
author:
  - The lvs.ha_web authors (@lvs)
description:
  - The role C(nfs) calls it before any change. It accesses no share, so an unreachable server does not block it.
options:
  exports_file:
    description: The role's own exports file.
    type: path
    required: true
  mark:
    description: The comment line that marks the role's mount units.
    type: str
    required: true
  file_systems:
    description: The file systems to look for in the kernel.
    type: list
    elements: str
    default: [nfsd, nfs4]
extends_documentation_fragment:
  - lvs.ha_web.read_only
  - lvs.ha_web.platform.linux
"""

EXAMPLES = r"""
- name: Read the host's NFS exports and mounts
  lvs.ha_web.nfs_info:
    exports_file: /etc/exports.d/ha-web.exports
    mark: "# A share of the web cluster."
  register: nfs
"""

RETURN = r"""
kernel:
  description: Which of O(file_systems) the kernel has, or can load.
  returned: success
  type: list
  elements: str
version3:
  description: Whether the host mounts anything with NFSv3, now or at boot.
  returned: success
  type: bool
exports:
  description: Whether O(exports_file) exists.
  returned: success
  type: bool
clients:
  description: The client addresses in O(exports_file).
  returned: success
  type: list
  elements: str
exported:
  description: Its exports whose folders exist, each with C(name), C(root), C(path), and its lines as C(text).
  returned: success
  type: list
  elements: dict
foreign:
  description: The lines of all other exports files.
  returned: success
  type: list
  elements: str
sources:
  description: The sources of RV(units).
  returned: success
  type: list
  elements: str
units:
  description: The mount units that contain O(mark).
  returned: success
  type: list
  elements: str
"""

import re
from pathlib import Path
from typing import Any

from ansible.module_utils.basic import AnsibleModule

# File systems whose modules have other names.
_MODULES = {"nfs4": "nfsv4", "nfs": "nfsv3", "glusterfs": "fuse"}


def _text(*files: Path) -> str:
    return "\n".join(file.read_text(encoding="utf-8", errors="replace") for file in files if file.is_file())


def read(root: Path, own: Path, mark: str) -> dict[str, Any]:
    """Return what the files below ``root`` say."""
    others = [file for file in (root / "etc/exports", *sorted(root.glob("etc/exports.d/*.exports"))) if file != own]
    mounts = _text(root / "proc/mounts", root / "etc/fstab")
    units = [file for file in sorted(root.glob("etc/systemd/system/*.mount")) if mark in _text(file).splitlines()]
    exported = re.findall(r"(?m)^(# (\S+), (\S*)(/\S+)\n\4 .*(?:\n .*)*)", _text(own))
    return {
        "version3": bool(re.search(r"(?m)^[^#\n]+\snfs\s+(\S*,)?(nfs)?vers=3", mounts)),
        "exports": own.exists(),
        "clients": list(dict.fromkeys(re.findall(r"(?m)^ *([0-9a-f.:]+)\(", _text(own)))),
        "exported": [
            {"name": name, "root": above, "path": path, "text": text}
            for text, name, above, path in exported
            if Path(f"{root}/{above}{path}").is_dir()
        ],
        "foreign": re.findall(r"(?m)^\s*([^#\s].*)", _text(*others)),
        "units": [file.name for file in units],
        "sources": re.findall(r"(?m)^What=(.*)", _text(*units)),
    }


def main() -> None:
    """Run the module."""
    module = AnsibleModule(
        {
            "exports_file": {"type": "path", "required": True},
            "mark": {"type": "str", "required": True},
            "file_systems": {"type": "list", "elements": "str", "default": ["nfsd", "nfs4"]},
        },
        supports_check_mode=True,
    )
    loaded, modprobe = _text(Path("/proc/filesystems")).split(), module.get_bin_path("modprobe")
    kernel = [
        system
        for system in module.params["file_systems"]
        for name in [_MODULES.get(system, system)]
        if system in loaded
        or name in loaded
        or (modprobe and module.run_command([modprobe, "--dry-run", name])[0] == 0)
    ]
    found = read(Path("/"), Path(module.params["exports_file"]), module.params["mark"])
    module.exit_json(changed=False, kernel=kernel, **found)


if __name__ == "__main__":
    main()
