# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""International names, wherever one is typed."""

from __future__ import annotations

from unicodedata import normalize

import pytest
from ansible_collections.lvs.ha_web.plugins.plugin_utils._host_names import in_ascii
from ansible_collections.lvs.ha_web.plugins.plugin_utils._topology.build import build
from unit.support.nginx_conf import render
from unit.support.topology_inventories import report_of, short

TYPED, BOOKS = "bücher.example.org", "xn--bcher-kva.example.org"


@pytest.mark.parametrize(
    ("typed", "expected"),
    [
        *((one, BOOKS) for one in (TYPED, "BÜCHER.example.org", normalize("NFD", TYPED), "bücher\u3002example.org")),
        ("straße.de", "xn--strae-oqa.de"),
        ("*.пример.рф", "*.xn--e1afmkfd.xn--p1ai"),
        ("भारत", "xn--h2brj9c"),
        (f"https://{TYPED}:8443/bücher?ä", f"https://{BOOKS}:8443/bücher?ä"),
        (f"jörg@{TYPED}", f"jörg@{BOOKS}"),
        *((one, one) for one in ("/bücher", "~^bücher", "a\u200bb.org", BOOKS, None, 7)),
    ],
)
def test_conversion(typed, expected):
    assert in_ascii(typed) == expected


def test_application_and_health_check():
    shop = {"name": "shop", "source": "/shop", "server_names": TYPED}
    other = {"name": "other", "source": "/other", "url": f"https://www.{TYPED}/"}
    services = [{"name": "web", "virtual_host": TYPED}]
    topology = build(short(ha_web_applications=[shop, other], ha_web_virtual_services=services))
    assert [one.url for one in topology.applications.values()] == [f"http://{BOOKS}", f"https://www.{BOOKS}"]
    assert topology.virtual_services[0].virtual_host == BOOKS
    twice = [shop, {**other, "server_names": [BOOKS]}]
    assert f"has the server name {BOOKS}" in report_of(short(ha_web_applications=twice))


def test_nginx_gets_none_but_ascii():
    routes = [{"host": f"old.{TYPED}", "redirect": f"https://{TYPED}$request_uri"}]
    text = render(sites=[{"name": "shop", "server_names": [TYPED, f"*.{TYPED}"], "routes": routes}])
    assert f"server_name {BOOKS} *.{BOOKS};" in text
    assert f"https://{BOOKS}$request_uri" in text
    assert text.isascii()
