# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The privileged ports on which the nodes' services listen."""

import pytest
from ansible_collections.lvs.ha_web.plugins.module_utils import _quarantine
from ansible_collections.lvs.ha_web.plugins.module_utils._application import service
from ansible_collections.lvs.ha_web.plugins.module_utils._overlay import layout

# The kernel's NFS client takes its source port from 665 to 1023; mount and statd go down to 512.
TAKEN_BY_RPC_FROM = 512


@pytest.mark.parametrize("port", [layout.HEARTBEAT_PORT, _quarantine.PORT, service.PORT])
def test_no_mount_can_take_the_port_of_a_service(port):
    assert port < TAKEN_BY_RPC_FROM
