# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Filters that earlier releases offered and no role calls. They keep working."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from ..plugin_utils._apache.role import apache_configuration, apache_errors
from ..plugin_utils._eaccelerator import eaccelerator_configuration, eaccelerator_errors
from ..plugin_utils._files_below import files_below
from ..plugin_utils._firewall import firewall_errors, firewall_ruleset
from ..plugin_utils._ipvsadm import ipvsadm_errors
from ..plugin_utils._monitor import monitor_configuration, monitor_errors
from ..plugin_utils._nginx.role import nginx_certificates, nginx_configuration, nginx_errors
from ..plugin_utils._php.role import php_errors, php_pools


class FilterModule:
    def filters(self) -> dict[str, Callable[..., Any]]:
        return {
            "apache_configuration": apache_configuration,
            "apache_errors": apache_errors,
            "eaccelerator_configuration": eaccelerator_configuration,
            "eaccelerator_errors": eaccelerator_errors,
            "files_below": files_below,
            "firewall_errors": firewall_errors,
            "firewall_ruleset": firewall_ruleset,
            "ipvsadm_errors": ipvsadm_errors,
            "monitor_configuration": monitor_configuration,
            "monitor_errors": monitor_errors,
            "nginx_certificates": nginx_certificates,
            "nginx_configuration": nginx_configuration,
            "nginx_errors": nginx_errors,
            "php_errors": php_errors,
            "php_pools": php_pools,
        }
