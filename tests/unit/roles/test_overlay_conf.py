# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Overlay and handover, against the files that tests/integration/test_overlay.py sends traffic through.

After a change write them again: HA_WEB_WRITE_EXAMPLES=1 pytest tests/unit/roles/test_overlay_conf.py
"""

import os
from pathlib import Path

import pytest
from ansible.parsing.dataloader import DataLoader
from ansible.template import Templar, trust_as_template
from ansible_collections.lvs.ha_web.plugins.plugin_utils._overlay.role import configure
from ansible_collections.lvs.ha_web.plugins.plugin_utils._role import ROLES, role_file
from ansible_collections.lvs.ha_web.plugins.plugin_utils._topology.build import build
from unit.plugins.plugin_utils.test_overlay_role import BARE
from unit.support.role_variables import role
from unit.support.topology_inventories import FLOATING, RENTED, rented

FILES = Path(__file__).resolve().parents[2] / "integration/overlay"


@pytest.mark.parametrize("host", ["host1", "host2"])
@pytest.mark.parametrize("name", ["overlay.conf", "overlay.nft", "handover.conf", "handover.nft"])
def test_example(host, name):
    state = {**BARE, "key": "", "peers": {}, "default_source": RENTED[host], "settings": {"mtu": "1326"}}
    variables = {
        "inventory_hostname": host,
        "ha_web_topology": build(rented(ha_web_floating_address=FLOATING)).as_dict(),
        "hostvars": {host: {"__overlay_state": state}},
        "overlay_connection_rate": 100,
    }
    variables["__overlay_config"] = configure(role("overlay", **variables), [host])
    variables |= {**role_file("handover", "vars/main"), "handover_enabled": True, "ansible_managed": "Ansible managed"}
    template = (ROLES / name.partition(".")[0] / f"templates/{name}.j2").read_text()
    rendered, file = Templar(DataLoader(), variables).template(trust_as_template(template)), FILES / host / name
    if "HA_WEB_WRITE_EXAMPLES" in os.environ:
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(rendered)
    assert rendered == file.read_text()
