# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The settings of PHP's command line: those of the site, for tasks, workers and the commands of releases."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any

from .pools import ini

DATABASE_TIMEOUT = "mysqlnd.net_read_timeout"
# What limits, confines or wraps a request would end a migration, or hide what a command prints.
_OF_REQUESTS = re.compile(
    r"memory_limit|max_execution_time|max_input_time|disable_(functions|classes)|open_basedir|allow_url_fopen"
    r"|auto_(ap|pre)pend_file|display_(startup_)?errors|(html|log)_errors|error_log|implicit_flush|output_\w+"
    r"|register_argc_argv|variables_order|sys_temp_dir|(zend_)?extension|zlib\..*|opcache\..*|session\..*|apc\.enabled"
)
_DIRECTIVE = re.compile(r"php_(?:admin_)?(?:value|flag)\[(.+)\]")
# One statement of a migration or a report may take longer than any page.
_LEAST_TIMEOUT_S = 3600


def settings(of_fpm: Any, declared: Any, own: Any) -> dict[str, Any]:
    """``declared`` is php_settings, which ``of_fpm`` includes; ``own`` is php_cli_settings."""
    if not all(isinstance(one, dict) for one in (of_fpm, declared, own)):
        return {}
    shared = {name: value for name, value in of_fpm.items() if not _OF_REQUESTS.fullmatch(name)}
    if DATABASE_TIMEOUT in shared.keys() - declared.keys():
        shared[DATABASE_TIMEOUT] = max(shared[DATABASE_TIMEOUT], _LEAST_TIMEOUT_S)
    return {"apc.enable_cli": True, **shared, **own}


def of_pool(pool: Mapping[str, Any]) -> dict[str, str]:
    """Return those that a pool adds for its applications, as php.ini has them. What is wrong is told elsewhere."""
    values, fixed, further = (
        one if isinstance(one := pool.get(key), dict) else {} for key in ("php_value", "php_admin_value", "settings")
    )
    found = {name: ini(value) for name, value in (values | fixed).items()}
    for directive, value in further.items():
        if named := _DIRECTIVE.fullmatch(directive):
            found[named[1]] = ini(value) if isinstance(value, bool) else str(value)
    return {name: value for name, value in found.items() if not _OF_REQUESTS.fullmatch(name)}
