# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""tls: acme, from the inventory to ports, nginx's servers, and what the web servers are told."""

from __future__ import annotations

import json
import re
from typing import Any

import pytest
from ansible_collections.lvs.ha_web.plugins.filter.deprecated import nginx_errors
from ansible_collections.lvs.ha_web.plugins.plugin_utils._acme import configure, doubts, new_keys
from ansible_collections.lvs.ha_web.plugins.plugin_utils._nginx import role as nginx
from ansible_collections.lvs.ha_web.plugins.plugin_utils._topology.build import build
from unit.support.nginx_conf import render
from unit.support.role_variables import role
from unit.support.topology_inventories import WEB, report_of, short

WWW, WILD = "www.example.org", "*.example.org"
DIRECTORY = "https://ca.invalid/dir"
APPLICATION = {"name": "shop", "source": "/shop", "server_names": [WWW], "tls": "acme"}
KEYS = new_keys(DIRECTORY, 1)


def site(*names: str, **keys: Any) -> dict[str, Any]:
    return {"name": "shop", "server_names": list(names or [WWW]), "tls": "acme", **keys}


def configured(stored: Any = None, **variables: Any) -> dict[str, Any]:
    usual = {"nginx_sites": [site()], "acme_agree_terms": True, "acme_directory": DIRECTORY}
    return configure(role("acme", **{**usual, **variables}), stored)


@pytest.mark.parametrize(
    "variables",
    [
        {"nginx_sites": [site()]},
        {"nginx_sites": [site(tls=" ACME")]},
        {"nginx_sites": [site(tls={"acme": "yes", "hsts": True})]},
        {"ha_web_applications": [APPLICATION]},
        {"ha_web_applications": [APPLICATION], "nginx_sites": [{"name": "shop", "tls": {"hsts": True}}]},
    ],
)
def test_port_check_firewall_and_role_follow(variables: dict[str, Any]) -> None:
    topology = build(short(**variables))
    assert [(one.port, one.check.type) for one in topology.virtual_services] == [(80, "http"), (443, "https")]
    [opening] = [one for one in topology.nodes["web1"].openings if one.purpose == "certificate"]
    assert (opening.ports, opening.sources) == (["443"], [WEB["web2"]])
    assert [name for name, node in topology.nodes.items() if "acme" in node.roles] == list(WEB)
    assert all(one.url == f"https://{WWW}" for one in topology.applications.values())
    told = json.loads(configured(**{"nginx_sites": [], **variables}, ha_web_topology=topology.as_dict())["text"])
    assert told["certificates"] == [{"name": WWW, "port": 443, "challenge": "http-01"}]
    assert told["servers"] == list(WEB.values())


def test_cluster_without_it_has_nothing_of_it() -> None:
    assert "acme" not in build(short()).nodes["web1"].roles
    assert configure(role("acme", acme_challenge="of another role")) == {"errors": ""}
    assert "$acme" not in render(sites=[{"name": "default"}])


def test_servers_reach_each_other_beside_a_vip_of_another_family() -> None:
    topology = build(short(nginx_sites=[site()])).as_dict()
    listeners = [{"family": "ipv6", "port": port} for port in (80, 443)]
    variables = {"nginx_sites": [site()], "nginx_listeners": listeners, "nginx_apache_connections": 0}
    text = "\n".join(nginx.configure(role("nginx", ha_web_topology=topology, **variables))["lines"])
    assert re.findall(r"listen (\S*(?:80|443)) ", text) == ["[::]:80", "443", "[::]:443"]


def test_each_name_has_a_server_with_its_certificate_and_the_answer_for_the_ca() -> None:
    text = render(sites=[site(WWW, WILD, routes=[{"path": "/a", "return": 204}])])
    assert re.findall(r"server_name (.*);", text) == [WWW, WILD]
    assert re.findall(r"ssl_certificate .*/(.*);", text) == [f"{WWW}.pem", "_.example.org.pem"]
    assert text.count("default_server") == 2
    assert text.count("map $uri $site_0_route_0 ") == 1
    assert len(re.findall(r"\$acme_thumbprint.*\n *if \(\$acme_redirect\) { return 301 https://\$host\$", text)) == 2


@pytest.mark.parametrize("keys", [{"redirect": "https://example.com"}, {"raw": ["ssl_verify_client on;"]}])
def test_redirects_that_do_not_wait_for_the_certificate(keys: dict[str, Any]) -> None:
    text = render(sites=[site(**keys)])
    assert "if ($acme_redirect)" not in text
    assert text.index("$acme_thumbprint") < text.index("return 301")


@pytest.mark.parametrize(
    ("declared", "words"),
    [
        (site(server_names=[]), "tls: acme without server_names"),
        *(
            (site(name), "ACME gives no certificate for")
            for name in ("localhost", "192.0.2.1", "www.*", "~^a", "a_b.org")
        ),
        (site(f"{'a' * 64}.org"), "ACME gives no certificate for"),
        (site(tls="letsencrypt"), "Write tls: acme"),
        (site(tls=True), "Write tls: acme"),
        (site(tls={"acme": True, "ocsp_stapling": True}), "ocsp_stapling does not go with acme"),
        (site(tls={"acme": True, "certificate": "/a.pem"}), "certificate does not go with acme"),
    ],
)
def test_sites_that_are_refused(declared: dict[str, Any], words: str) -> None:
    errors = nginx_errors({"sites": [declared]})
    assert words in errors
    assert "1 error" in errors


def test_application_takes_no_other_tls() -> None:
    assert "go into its entry of nginx_sites" in report_of(
        short(ha_web_applications=[{**APPLICATION, "tls": {"a": 1}}])
    )


@pytest.mark.parametrize(
    ("variables", "words"),
    [
        ({"acme_agree_terms": "no"}, f"Read the terms that {DIRECTORY} links to"),
        ({"acme_directory": "http://ca.invalid/dir"}, "is not a URL with https"),
        ({"acme_email": "mailto:ops@example.org"}, "is not a mail address"),
        ({"acme_interval": 700}, "no step of the clock"),
        ({"acme_challenge": "tls-alpn-01"}, "Use one of: http, dns"),
        ({"acme_challenge": "DNS-01"}, f"validates {WWW} by DNS"),
        ({"nginx_sites": [site(WWW, WILD)]}, f"validates {WILD} by DNS"),
        ({"nginx_sites": [site(ports=[])]}, "has no port without TLS"),
        ({"acme_dns_hook": "curl -u SECRET"}, "neither a script nor an absolute path"),
        ({"acme_dns_hook": "#!/bin/sh\r\nSECRET"}, "line ends of Windows"),
        ({"acme_environment": {"A=SECRET": None}}, "not a mapping of names to strings"),
        ({"acme_external_account": {"key_id": "1", "key": "SECRET!"}}, "key in base64"),
    ],
)
def test_settings_that_are_refused(variables: dict[str, Any], words: str) -> None:
    errors = configured(**variables)["errors"]
    assert words in errors
    assert "1 error" in errors
    assert "SECRET" not in errors


@pytest.mark.parametrize(("interval", "pattern"), [(20, r"\*:\*:\d+/20 UTC"), (900, r"\*:\d+/15:\d+ UTC")])
def test_timer_fires_when_a_turn_begins(interval: int, pattern: str) -> None:
    result = configured(acme_interval=interval)
    assert re.fullmatch(pattern, result["calendar"])
    parts = [int(one) for one in re.findall(r"(?<!/)\b\d+", result["calendar"])]
    assert sum(part * 60**place for place, part in enumerate(parts[::-1])) == json.loads(result["text"])["offset"]


def doubted(**variables: Any) -> str:
    variables = {"nginx_sites": [site()], **variables}
    topology = build(short(**variables)).as_dict()
    return " ".join(one.message for one in doubts(role("acme", ha_web_topology=topology, **variables)))


@pytest.mark.parametrize("name", ["blog.local", "A.LAN", "a.home.arpa", "*.b.internal", "shop.test", "a.localhost"])
def test_public_ca_certifies_no_private_name(name: str) -> None:
    sites = [site(WWW, "local.example.org", name)]
    assert doubted(nginx_sites=sites).endswith(f"only names of the public DNS, not {name.lower()}.")
    assert doubted(nginx_sites=sites, acme_directory="https://acme.zerossl.com/v2/DV90")
    assert not doubted(nginx_sites=sites, acme_directory=DIRECTORY)


@pytest.mark.parametrize(
    ("variables", "reached"),
    [
        ({}, True),
        ({"ha_web_vip": "192.0.2.100:8000"}, False),
        ({"ha_web_virtual_services": [{"name": "web", "ports": [8000, 443]}]}, False),
        ({"ha_web_virtual_services": [{"name": "web", "ports": [8000, 443]}], "acme_challenge": "dns"}, True),
        (
            {"ha_web_virtual_services": [{"name": "web", "ports": [80, 81, 443]}], "nginx_sites": [site(ports=[81])]},
            False,
        ),
    ],
)
def test_ca_asks_at_port_80(variables: dict[str, Any], reached: bool) -> None:
    assert ("port 80" not in doubted(**variables)) is reached


def answer(keys: Any = "", **certificates: str) -> dict[str, Any]:
    return {"item": "web1", "key_file": keys and json.dumps(keys), "certificates": certificates}


def test_newest_whole_keys_win_and_all_certificates_are_offered() -> None:
    newer = {**KEYS, "created": KEYS["created"] + 1}
    stored = [answer(), {**answer(), "key_file": "{"}, answer(newer), answer(KEYS, **{f"{WWW}.pem": "chain"})]
    result = configured([*stored, {"item": "web9", "unreachable": True}])
    assert json.loads(result["text"]) == newer
    assert result["certificates"] == {WWW: ["chain"]}


@pytest.mark.parametrize("change", [{"acme_directory": "https://other.invalid/dir"}, {"acme_key_generation": 2}])
def test_another_ca_or_generation_gets_new_keys(change: dict[str, Any]) -> None:
    keys = json.loads(configured([answer(KEYS)], **change)["text"])
    assert keys["account"] != KEYS["account"]
    assert keys["server"] != KEYS["server"]


def test_no_keys_are_created_while_most_servers_are_out_of_reach() -> None:
    silent = [{"item": name, "unreachable": True} for name in ("web2", "web3")]
    assert "may have the keys" in configured([answer(), *silent])["errors"]
    assert not configured([answer(), silent[0]])["errors"]
    assert not configured([answer(KEYS), *silent])["errors"]
