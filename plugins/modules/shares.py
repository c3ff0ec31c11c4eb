#!/usr/bin/python
# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Test-mounts shares before they are used, and moves their files."""

from __future__ import annotations

DOCUMENTATION = r"""
module: shares
short_description: Test-mount shares, and copy the files of those that move
version_added: 0.4.0
author:
  - The lvs.ha_web authors (@lvs)
description:
  - Internal to the role C(nfs); it may change in any release.
  - A share moves when its mount unit names another source than is declared. Nothing is removed from the old one.
options:
  mounts:
    description: The shares, as the role's configuration lists them.
    type: list
    elements: dict
    required: true
  secrets:
    description: Keys, by the names of shares.
    type: dict
    default: {}
  state:
    description: The step to take. A move takes the first five, in this order.
    type: str
    default: tried
    choices:
      tried: Test-mounts shares that move, and external ones that are new or changed. Changes nothing.
      copied: Copies the files while they are in use. On one host.
      sealed: Makes the old shares read-only, and waits for writers to finish. On all hosts.
      complete: Copies what has changed since. On one host.
      switched: Replaces the read-only shares with what their units now specify. On all hosts.
      abandoned: Ends an unfinished copy on shares that go into use as they are.
  timeout:
    description: Seconds to wait for writers.
    type: int
    default: 30
attributes:
  check_mode:
    description: Tests shares, by their port alone if their client is not installed. Copies nothing.
    support: full
  diff_mode:
    description: Shows no differences.
    support: none
extends_documentation_fragment:
  - lvs.ha_web.platform.linux
"""

EXAMPLES = r"""
- name: Check that the shares can be mounted
  lvs.ha_web.shares:
    mounts: "{{ __nfs_client.mounts }}"
"""

RETURN = r"""
moving:
  description: The names of the shares that move. After O(state=copied), those whose files are being copied.
  returned: success
  type: list
  elements: str
following:
  description: The units of replicated shares of which only a host has changed. Their clients follow that by themselves.
  returned: success
  type: list
  elements: str
  version_added: 0.5.0
"""

import time
from contextlib import ExitStack, suppress
from pathlib import Path

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.lvs.ha_web.plugins.module_utils._command import run
from ansible_collections.lvs.ha_web.plugins.module_utils._shares import mirror, mounts
from ansible_collections.lvs.ha_web.plugins.module_utils._shares.mounts import Mount, ShareError

# After a copy that took longer, another catches up before writers are stopped.
_LONG_S = 10


def _secret(module: AnsibleModule, mount: Mount) -> str:
    return str(module.params["secrets"][mount["name"]]).strip() if mount["key_file"] else ""


def _warn_of_caches(module: AnsibleModule, mount: Mount, folder: str) -> None:
    if mount["external"] and (commands := mounts.cache_remedies(run, mount, folder)):
        module.warn(
            f'share "{mount["name"]}": its volume caches what other hosts change, so what is written under a lock gets '
            f"lost, such as PHP's sessions. Run on one of its servers: {'; '.join(commands)}"
        )


def _try(module: AnsibleModule, mount: Mount) -> bool:
    before, secret, key = mounts.deployed(mount), _secret(module, mount), Path(mount["key_file"])
    moves = bool(before) and not mounts.is_same_share(before["source"], mount)
    same_key = not secret or (key.exists() and key.read_text(encoding="utf-8").strip() == secret)
    new = moves or before.get("options") != mount["options"] or not same_key
    # In check mode a storage host has not been told of the share.
    if new if mount["external"] else moves and not module.check_mode:
        mounts.reach(mount)
        if mounts.has_client(mount):
            with mounts.aside(run, mount, secret) as folder:
                _warn_of_caches(module, mount, folder)
    else:
        _warn_of_caches(module, mount, mount["path"])
    return moves and "ro" not in mount["options"]


def _open(module: AnsibleModule, stack: ExitStack, mount: Mount, secret: str = "") -> mirror.Folder:
    return stack.enter_context(mirror.top(stack.enter_context(mounts.aside(run, mount, secret))))


def _copy(module: AnsibleModule, stack: ExitStack, mount: Mount) -> bool:
    new = _open(module, stack, mount, _secret(module, mount))
    try:
        old = _open(module, stack, mounts.deployed(mount))
    except ShareError as error:
        there = new.entries()
        if mirror.MARK in there or (not there and (mount.get("replicated") or mounts.is_mounted(mount["path"]))):
            raise ShareError(f"the old {error} Or continue without its files: -e nfs_copy=false.") from error
        module.warn(f"No files were copied to {mount['source']}, as the old {error}")
        return False
    source = mounts.deployed(mount)["source"]
    if not mirror.begin(old, new, source):
        module.warn(f"No files were copied to {mount['source']}: it already has files with all the same names.")
        return False
    began = time.monotonic()
    mirror.mirror(old, new, source, last=False)
    if time.monotonic() - began > _LONG_S:
        mirror.mirror(old, new, source, last=False)
    return True


def _complete(module: AnsibleModule, stack: ExitStack, mount: Mount) -> mirror.Folder:
    new, before = _open(module, stack, mount, _secret(module, mount)), mounts.deployed(mount)
    mirror.mirror(_open(module, stack, before), new, before["source"], last=True)
    return new


def _abandon(module: AnsibleModule, stack: ExitStack, mount: Mount) -> None:
    # The share goes into use even if it cannot be written. A mark that stays still protects what it does not list.
    with suppress(ShareError, OSError):
        mirror.finish(_open(module, stack, mount, _secret(module, mount)))


def main() -> None:
    """Run the module."""
    module = AnsibleModule(
        {
            "mounts": {"type": "list", "elements": "dict", "required": True},
            "secrets": {"type": "dict", "default": {}, "no_log": True},
            "state": {
                "type": "str",
                "default": "tried",
                "choices": ["tried", "copied", "sealed", "complete", "switched", "abandoned"],
            },
            "timeout": {"type": "int", "default": 30},
        },
        supports_check_mode=True,
    )
    state, shares = module.params["state"], module.params["mounts"]
    moving, complete, errors = [], [], []
    following = [mount["unit"] for mount in shares if mounts.only_a_host_differs(mount)]
    with ExitStack() as stack:
        for mount in shares if state == "tried" or not module.check_mode else ():
            try:
                if state == "sealed":
                    mounts.seal(run, mount)
                    mounts.wait_for_writers(mount["path"], module.params["timeout"])
                elif state == "switched":
                    mounts.switch(run, mount)
                elif state == "abandoned":
                    _abandon(module, stack, mount)
                elif state == "complete":
                    complete.append(_complete(module, stack, mount))
                elif _try(module, mount) if state == "tried" else _copy(module, stack, mount):
                    moving.append(mount["name"])
            except (ShareError, OSError) as error:
                errors.append(f'share "{mount["name"]}": {error}')
        # All or none: after a failure all stay in use where they are.
        for new in () if errors else complete:
            mirror.finish(new)
    if errors:
        module.fail_json(msg=" ".join([*errors, "The mounts are unchanged."]))
    module.exit_json(changed=state != "tried", moving=moving, following=following)


if __name__ == "__main__":
    main()
