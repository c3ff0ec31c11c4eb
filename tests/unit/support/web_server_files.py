# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# ruff: noqa: E402
"""From variables of an inventory to what the roles apache, php and nginx make of them, by the roles' own variables.

As a program it reads the variables as JSON, and prints the files. Ansible's loader of collections needs a process of
its own.
"""

from __future__ import annotations

import json
import sys
from pathlib import Path
from typing import Any

from ansible.plugins.loader import init_plugin_loader

REPO = Path(__file__).resolve().parents[3]
init_plugin_loader([str(REPO / ".collections")])

from ansible.parsing.dataloader import DataLoader
from ansible.template import Templar, trust_as_template


def _templar(role: str, variables: dict[str, Any]) -> Templar:
    defaults, own = (
        DataLoader().load_from_file(str(REPO / f"roles/{role}/{name}/main.yml"), trusted_as_template=True)
        for name in ("defaults", "vars")
    )
    return Templar(DataLoader(), {**defaults, **variables, **own, "ansible_managed": "Ansible managed"})


def files(variables: dict[str, Any]) -> dict[str, str]:
    # The container of the integration tests has accounts only for the users that an example names.
    applications = [{"user": False, **one} for one in variables.get("ha_web_applications", ())]
    variables = {**variables, **({"ha_web_applications": applications} if applications else {})}
    variables = {**variables, "inventory_hostname": "web1", "hostvars": {"web1": variables}, "nginx_served_by": False}
    apache, nginx = _templar("apache", variables), _templar("nginx", variables)
    lookup = "lookup('lvs.ha_web.role', 'nginx', http2_by_listen=true, apache_has_tls=true, apache_has_queue=true)"
    made = nginx.evaluate_expression(trust_as_template(lookup))
    if made["errors"]:
        return {"errors": made["errors"]}
    templates = {name: (REPO / f"roles/apache/templates/{name}.j2") for name in ("apache2.conf", "search.json")}
    php = _templar("php", {**variables, "php_version": "8.2", "ha_web_topology": {}})
    return {
        **{
            name: php.template(trust_as_template((REPO / f"roles/php/templates/{name}.j2").read_text()))
            for name in ("php-fpm.conf", "settings.ini")
        },
        "programs.json": json.dumps({name: made[name] for name in ("queue", "cache_lock")}, indent=2) + "\n",
        "nginx.conf": "\n".join(made["lines"]) + "\n",
        **{
            name: apache.template(trust_as_template(file.read_text()), escape_backslashes=False)
            for name, file in templates.items()
        },
    }


if __name__ == "__main__":
    json.dump([files(one) for one in json.load(sys.stdin)], sys.stdout)
