# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The templates of the roles apache and php, against files that the daemons themselves have read.

tests/integration/test_application.py runs an application on those files. After a change of a template write them again
and look at the difference: HA_WEB_WRITE_EXAMPLES=1 pytest tests/unit/roles/test_application_conf.py
"""

from __future__ import annotations

import os
from pathlib import Path

import pytest
from unit.support.application_conf import apache, php_fpm, php_settings

FILES = Path(__file__).resolve().parents[2] / "integration/application"
SITE = {
    "name": "site",
    "document_root": "/srv/application/current/public",
    "allow_override": "All",
    "access": [{"path": "/internal"}],
    "aliases": {"/media": "/srv/application/shared/media", "/tool": "/srv/application/tool"},
}
LISTED = {
    "name": "listed",
    "port": 8081,
    "document_root": "/srv/application/listed",
    "options": ["+Indexes"],
    "allow_override": "All",
    "php_pool": False,
}
OWN = {"name": "own", "port": 8082, "document_root": "/srv/application/own", "php_pool": "own"}
OF_OWN = {"name": "own", "max_children": 1, "php_admin_value": {"opcache.restrict_api": ""}}
# What people write, for php_settings and a pool's php_value; tests/integration/test_application.py has what PHP reads.
SETTINGS = {
    "memory_limit": "77M",
    "error_reporting": "E_ALL & ~(E_NOTICE | E_DEPRECATED)",
    "auto_prepend_file": "none",
    "html_errors": "Off",
    "log_errors": "yes",
    "display_errors": False,
    "max_input_vars": 2000,
    "arg_separator.output": '"&amp;"',
    "user_agent": "a=b; (c) !d $e 'f' \"g\" \\ 100 %",
    "default_charset": "UTF-8",
}
RENDERED = {
    "apache2.conf": lambda: apache(virtual_hosts=[SITE, LISTED, OWN], shares=["/srv/application/shared"]),
    "php-fpm.conf": lambda: php_fpm(pools=[{"name": "www", "max_children": 2}, {**OF_OWN, "php_value": SETTINGS}]),
    "settings.ini": lambda: php_settings({**SETTINGS, "opcache.restrict_api": "/nowhere"}),
}


@pytest.mark.parametrize("name", RENDERED)
def test_file(name: str) -> None:
    rendered, file = RENDERED[name](), FILES / name
    if "HA_WEB_WRITE_EXAMPLES" in os.environ:
        file.parent.mkdir(exist_ok=True)
        file.write_text(rendered)
    assert rendered == file.read_text()
