# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""apache2.conf, php-fpm.conf and PHP's settings as the templates of their roles make them."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import yaml
from ansible.plugins.filter.core import FilterModule as Core
from ansible.plugins.test.core import TestModule
from ansible_collections.lvs.ha_web.plugins.filter.deprecated import apache_configuration, apache_errors
from ansible_collections.lvs.ha_web.plugins.plugin_utils._php.role import php_errors, php_pools
from ansible_collections.lvs.ha_web.plugins.plugin_utils._php.role import php_settings as as_in_php_ini
from jinja2 import Environment, FileSystemLoader, StrictUndefined

ROLES = Path(__file__).resolve().parents[3] / "roles"


def _render(role: str, template: str, **variables: Any) -> str:
    loader = FileSystemLoader(ROLES / role / "templates")
    # As Ansible sets it; a name that is not known must not render as nothing.
    environment = Environment(loader=loader, trim_blocks=True, undefined=StrictUndefined)
    environment.filters.update(Core().filters())
    environment.filters["lvs.ha_web.php_settings"] = as_in_php_ini
    environment.tests.update(TestModule().tests())
    return environment.get_template(template).render(ansible_managed="Ansible managed", **variables)


def _yaml(role: str, file: str) -> dict[str, Any]:
    found: dict[str, Any] = yaml.safe_load((ROLES / role / file).read_text())
    return found


def apache(**values: Any) -> str:
    """Return apache2.conf; ``values`` are the role's variables without their prefix."""
    defaults = {name.removeprefix("apache_"): value for name, value in _yaml("apache", "defaults/main.yml").items()}
    wishes = {**defaults, "document_root": "/var/www/html", **values}
    assert not apache_errors(wishes)
    return _render(
        "apache",
        "apache2.conf.j2",
        __apache_config=apache_configuration(wishes),
        __apache_modules=_yaml("apache", "vars/main.yml")["__apache_modules"],
        __apache_access_directives=_yaml("apache", "vars/main.yml")["__apache_access_directives"],
        __apache_health_path="/health",
        __apache_trusted=["127.0.0.1", "::1"],
        apache_modules=wishes["modules"],
        apache_status_port=wishes["status_port"],
    )


def php_fpm(**values: Any) -> str:
    """Return php-fpm.conf; ``values`` are the role's variables without their prefix."""
    wishes = {"sessions": {"store": "files"}, "settings": {}, "extensions": [], **values}
    assert not php_errors(wishes)
    return _render(
        "php",
        "php-fpm.conf.j2",
        __php_service_name="php-fpm",
        __php_web_user="www-data",
        __php_config={"pools": php_pools(wishes)},
    )


def php_settings(settings: dict[str, Any]) -> str:
    """Return the file beside php.ini, without those of the role's settings that depend on the pools."""
    assert not php_errors({"pools": [{"name": "www"}], "sessions": {}, "extensions": [], "settings": settings})
    own = _yaml("php", "vars/main.yml")["__php_settings"]
    own = {name: value for name, value in own.items() if "{{" not in str(value)}
    return _render("php", "settings.ini.j2", __php_settings=own, __php_config={"settings": settings, "releases": {}})
