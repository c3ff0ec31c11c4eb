# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""No visitor installs an application."""

from __future__ import annotations

from typing import Any

import pytest
from ansible_collections.lvs.ha_web.plugins.module_utils._application import visit
from ansible_collections.lvs.ha_web.plugins.plugin_utils._application import declaration, derived
from ansible_collections.lvs.ha_web.plugins.plugin_utils._fields import Problems

ADMINISTRATOR = {"administrator": {"name": "ed", "password": "a long password", "email": "ed@example.org"}}
INSTALLERS = {
    "wordpress": "/wp-admin/install.php",
    "wordpress-multisite": "/wp-admin/install.php",
    "bedrock": "/wp/wp-admin/install.php",
    "drupal": "/core/install.php",
    "mediawiki": "/mw-config",
    "dokuwiki": "/install.php",
}


def private(kind: str, **keys: Any) -> list[str]:
    [one] = declaration.read(Problems(), [{"name": "news", "source": "site", "kind": kind, **keys}])
    return derived.private(one)


@pytest.mark.parametrize("keys", [{}, ADMINISTRATOR])
@pytest.mark.parametrize(("kind", "installer"), INSTALLERS.items())
def test_installer_is_closed_unless_it_is_published_by_name(kind: str, installer: str, keys: dict[str, Any]) -> None:
    assert installer in private(kind, **keys)
    assert installer in private(kind, published=["/", "/wp-admin", "/core"], **keys)
    assert installer not in private(kind, published=[installer], **keys)


@pytest.mark.parametrize(("installs", "level"), [(True, "error"), (False, "warning")])
def test_run_goes_on_while_a_site_waits_for_its_import(
    installs: bool, level: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    installer = INSTALLERS["wordpress"]
    monkeypatch.setattr(visit, "_follow", lambda *_asked: (installer, 403))
    site = visit.Visit("news", "http://news.test", "", 80, False, ["/"], [], installer, installs=installs)
    assert visit.look(site, "/")[0] == level
