#!/usr/bin/python
# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Fails where a virtual service has no server."""

from __future__ import annotations

DOCUMENTATION = r"""
module: serving
short_description: Check that each virtual service has a real server, or answers clients
version_added: 0.4.0
author:
  - The lvs.ha_web authors (@lvs)
description:
  - On directors, it waits until each virtual service has a real server with a weight above 0 in the IPVS table. If one
    has none, it repeats keepalived's health checks and fails with their results.
  - A service that has only its sorry server counts as down.
  - On a host that is neither director nor real server, it can test the services as a client.
options:
  as_client:
    description:
      - Send each TCP service the request of its health check, at its VIP. This does not work on a director or real
        server, where the VIP is a local address.
    type: bool
    default: false
  timeout:
    description: Seconds to wait for all services to have a server.
    type: float
    default: 30
seealso:
  - module: lvs.ha_web.ipvs_info
extends_documentation_fragment:
  - lvs.ha_web.read_only
  - lvs.ha_web.virtual_services
"""

EXAMPLES = r"""
- name: Check that all virtual services have a server
  lvs.ha_web.serving:
    virtual_services: "{{ ha_web_topology.virtual_services }}"
"""

RETURN = r"""
unserved:
  description: What is wrong with each service that is not served.
  returned: failure
  type: list
  elements: str
  sample: ["web (192.0.2.100:80): web1 at /health of port 80: answers with the status 503"]
"""

import time
from collections.abc import Collection, Iterator, Mapping
from typing import Any

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.lvs.ha_web.plugins.module_utils._ipvs.kernel import Kernel, KernelError
from ansible_collections.lvs.ha_web.plugins.module_utils._ipvs.model import Table
from ansible_collections.lvs.ha_web.plugins.module_utils._managed_services import is_on
from ansible_collections.lvs.ha_web.plugins.module_utils._serving import client_error, is_served, server_errors

POLL = 0.2  # seconds between looks at the kernel

Services = Collection[Mapping[str, Any]]


def read(kernel: Kernel, services: Services) -> Table:
    """Return the kernel's table of these services."""
    return kernel.table(lambda key: any(is_on(one, key) for one in services))


def without_servers(services: Services, timeout: float) -> Iterator[str]:
    """Wait until all services have servers; yield those that have none, and why."""
    end = time.monotonic() + timeout
    with Kernel() as kernel:
        while time.monotonic() < end and not all(is_served(read(kernel, services), one) for one in services):
            time.sleep(POLL)
        table = read(kernel, services)
    for one in services:
        if not is_served(table, one):
            yield f"{_name(one)} has no server: {', '.join(server_errors(table, one))}"


def without_answer(services: Services) -> Iterator[str]:
    """Ask all services, and yield those that do not answer."""
    for one in services:
        words = client_error(one)
        if words:
            yield f"{_name(one)} does not answer clients: {words}"


def _name(service: Mapping[str, Any]) -> str:
    return f"{service['name']} ({service['address']}:{service['port']})" if service["address"] else str(service["name"])


def main() -> None:
    """Run the module."""
    module = AnsibleModule(
        {
            "virtual_services": {"type": "list", "elements": "dict", "required": True},
            "as_client": {"type": "bool", "default": False},
            "timeout": {"type": "float", "default": 30.0},
        },
        supports_check_mode=True,
    )
    wanted = module.params
    services = wanted["virtual_services"]
    try:
        wrong = list(without_answer(services) if wanted["as_client"] else without_servers(services, wanted["timeout"]))
    except KernelError as error:
        module.fail_json(msg=str(error))
    if wrong:
        module.fail_json(msg="\n".join(wrong), unserved=wrong)
    module.exit_json()


if __name__ == "__main__":
    main()
