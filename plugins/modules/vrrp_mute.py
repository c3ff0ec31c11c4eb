#!/usr/bin/python
# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Keeps virtual routers with hosts of their own from having two masters while their settings change."""

from __future__ import annotations

DOCUMENTATION = r"""
module: vrrp_mute
short_description: Mute the backups of virtual routers whose VRRP settings change
version_added: 0.5.0
author:
  - The lvs.ha_web authors (@lvs)
description:
  - Internal to the role P(lvs.ha_web.keepalived#role), for virtual routers with hosts of their own.
  - A muted router is in the state FAULT, by a file that keepalived tracks. So it stays muted after a reboot.
options:
  routers:
    description: The host's routers, as the role describes them.
    type: list
    elements: dict
    required: true
  state:
    description:
      - V(query) changes nothing.
      - V(released) mutes the routers that the host leaves, and waits until their VIPs are gone.
      - V(muted) mutes those of O(changing), except on the host that stays their master.
      - V(applied) unmutes all, and records their settings.
    type: str
    choices: [query, released, muted, applied]
    default: query
  changing:
    description: RV(changing) of all hosts.
    type: list
    elements: str
    default: []
  holds:
    description: RV(holds) by host.
    type: dict
    default: {}
  host:
    description: This host's name in the inventory.
    type: str
attributes:
  check_mode:
    description: Says what would change.
    support: full
  diff_mode:
    description: Shows nothing.
    support: none
"""

EXAMPLES = r"""
- name: Find the virtual routers that change
  lvs.ha_web.vrrp_mute:
    routers: "{{ __keepalived_self.own_routers }}"
"""

RETURN = r"""
changing:
  description: The routers that are new here, are gone, are muted, or differ from the record.
  returned: success
  type: list
hosts:
  description: Their present and former hosts.
  returned: success
  type: list
holds:
  description: The routers of which this host has a VIP.
  returned: success
  type: list
keeps:
  description: With V(muted), the changing routers whose master this host stays.
  returned: success
  type: list
"""

import json
import shutil
import time
from collections.abc import Callable, Mapping
from pathlib import Path
from typing import Any

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.lvs.ha_web.plugins.module_utils._atomic_write import replace_anyway
from ansible_collections.lvs.ha_web.plugins.module_utils._command import output_of
from ansible_collections.lvs.ha_web.plugins.module_utils._track_paths import MUTE_FOLDER, mute_file

RECORD = f"{MUTE_FOLDER}/applied.json"
_RECORDED = ("settings", "hosts", "vips")
_RELEASE_S = 5.0
# A backup takes over within one advert interval of the master's last advert; slower routers just move again.
_TAKEOVER_S = 1.0


class Host:
    """``addresses`` returns those on its interfaces. The record has no settings for a router while it changes."""

    def __init__(self, wanted: Mapping[str, Any], addresses: Callable[[], set[str]], check_mode: bool) -> None:
        self._wanted, self._addresses, self._check_mode = wanted, addresses, check_mode
        self._routers = {one["name"]: one for one in wanted["routers"]}
        self._record: dict[str, Any] = json.loads(_read(RECORD) or "{}")
        self._result: dict[str, Any] = {"changed": False, "keeps": []}

    def run(self) -> dict[str, Any]:
        if self._wanted["state"] != "query":
            {"released": self._release, "muted": self._mute, "applied": self._apply}[self._wanted["state"]]()
        changing = [name for name in {**self._routers, **self._record} if self._changes(name)]
        held = self._addresses()
        return {
            **self._result,
            "changing": changing,
            "hosts": sorted({host for name in changing for host in self._all(name, "hosts")}),
            "holds": [
                name for name, one in self._routers.items() if held & {*self._all(name, "vips"), *one["group_vips"]}
            ],
        }

    def _changes(self, name: str) -> bool:
        if name not in self._routers or name not in self._record:
            return True
        return (
            self._routers[name]["settings"] != self._record[name]["settings"] or _read(mute_file(name)).strip() != "0"
        )

    def _all(self, name: str, key: str) -> list[str]:
        """Both the declared and the recorded ones."""
        return sorted({one for known in (self._routers, self._record) for one in known.get(name, {}).get(key, ())})

    def _release(self) -> None:
        """The master of a router that is renamed keeps its VIPs until it is reloaded."""
        held = self._addresses()
        staying = {vip for router in self._routers.values() for vip in router["vips"]}
        leaving: set[str] = set()
        for name in self._record.keys() - self._routers.keys():
            vips = held.intersection(self._record[name]["vips"])
            if not vips & staying:
                self._write(mute_file(name), "1\n")
                leaving |= vips
        if not leaving or self._check_mode:
            return
        deadline = time.monotonic() + _RELEASE_S
        while still := leaving & self._addresses():
            if time.monotonic() > deadline:
                raise TimeoutError(
                    f"keepalived has not released {', '.join(sorted(still))}. If it does not run, remove the address"
                    " with ip address delete, and run again."
                )
            time.sleep(0.1)
        time.sleep(_TAKEOVER_S)

    def _mute(self) -> None:
        changing = [name for name in self._routers if name in self._wanted["changing"]]
        # First, so that a run that is cut short is continued.
        for name in changing:
            self._record[name] = {"settings": "", "hosts": self._all(name, "hosts"), "vips": self._all(name, "vips")}
        self._write(RECORD, json.dumps(self._record, sort_keys=True))
        for name in changing:
            hosts = self._routers[name]["hosts"]
            master = next((host for host in hosts if name in self._wanted["holds"].get(host, ())), hosts[0])
            keeps = master == self._wanted["host"]
            self._write(mute_file(name), "0\n" if keeps else "1\n")
            self._result["keeps"] += [name] if keeps else []

    def _apply(self) -> None:
        gone = self._record.keys() - self._routers.keys()
        self._record = {name: {key: one[key] for key in _RECORDED} for name, one in self._routers.items()}
        for name in self._routers:
            self._write(mute_file(name), "0\n")
        if self._routers:
            self._write(RECORD, json.dumps(self._record, sort_keys=True))
        self._result["changed"] |= bool(gone)
        if self._check_mode:
            return
        for name in gone:
            Path(mute_file(name)).unlink(missing_ok=True)
        if not self._routers and Path(MUTE_FOLDER).exists():
            shutil.rmtree(MUTE_FOLDER)

    def _write(self, path: str, text: str) -> None:
        if _read(path) == text:
            return
        self._result["changed"] = True
        if not self._check_mode:
            Path(MUTE_FOLDER).parent.mkdir(0o755, exist_ok=True)
            # The record holds a hash of the password.
            Path(MUTE_FOLDER).mkdir(0o700, exist_ok=True)
            replace_anyway(path, text)


def _read(path: str) -> str:
    return Path(path).read_text("utf-8") if Path(path).exists() else ""


def main() -> None:
    """Run the module."""
    module = AnsibleModule(
        {
            "routers": {"type": "list", "elements": "dict", "required": True},
            "state": {"type": "str", "choices": ["query", "released", "muted", "applied"], "default": "query"},
            "changing": {"type": "list", "elements": "str", "default": []},
            "holds": {"type": "dict", "default": {}},
            "host": {"type": "str"},
        },
        supports_check_mode=True,
    )

    def addresses() -> set[str]:
        lines = output_of(module.get_bin_path("ip", True), "-oneline", "address")
        return {words[3].partition("/")[0] for words in map(str.split, lines.splitlines()) if words[1] != "lo"}

    try:
        module.exit_json(**Host(module.params, addresses, module.check_mode).run())
    except OSError as error:
        module.fail_json(msg=str(error))


if __name__ == "__main__":
    main()
