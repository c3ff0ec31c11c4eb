# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Debian's pebble as a CA in the client node, with a DNS server in which every name leads to the VIP."""

from __future__ import annotations

import json
import shlex
from collections.abc import Iterable, Iterator
from contextlib import contextmanager

from .cluster import Cluster
from .report import wait_for

_FOLDER = "/root/pebble"
# Those of all CAs that have been started, for visitors.
ROOTS = f"{_FOLDER}/roots.pem"
_DNS_CONTROL = 8055


class Authority:
    """A running CA. ``variables`` are those of an inventory that uses it.

    Args:
        number: from 0 to 9; each has its own ports and root.
        seconds: the lifetime of its certificates.
        external_account: key_id and key, if it is to require them.
    """

    def __init__(
        self, cluster: Cluster, number: int, seconds: int, external_account: dict[str, str] | None = None
    ) -> None:
        self._cluster, self._unit, self._port = cluster, f"pebble{number}", 14000 + number
        route = self._run(f"ip -o route get {cluster.entrance}").split()
        self._address = route[route.index("src") + 1]
        self.variables = {
            "acme_agree_terms": True,
            "acme_directory": f"https://{self._address}:{self._port}/dir",
            "acme_external_account": external_account or {},
        }
        self.dns_control = f"http://{self._address}:{_DNS_CONTROL}"
        settings = {
            "listenAddress": f":{self._port}",
            "managementListenAddress": f"127.0.0.1:{self._port + 1000}",
            "certificate": f"{_FOLDER}/https.pem",
            "privateKey": f"{_FOLDER}/https.key",
            "httpPort": 80,
            "certificateValidityPeriod": seconds,
            "externalAccountBindingRequired": bool(external_account),
            "externalAccountMACKeys": {external_account["key_id"]: external_account["key"]} if external_account else {},
        }
        # By default it refuses nonces at random, and three in a row cost an order.
        self._run(f"""set -e
            mkdir --parents {_FOLDER} && cd {_FOLDER}
            test -e https.pem || openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -noenc \\
                -subj /CN=pebble -addext subjectAltName=IP:{self._address} -keyout https.key -out https.pem
            systemctl is-active --quiet pebble-dns || systemd-run --unit=pebble-dns pebble-challtestsrv \\
                -defaultIPv4 {cluster.entrance} -defaultIPv6 '' -http01 '' -https01 '' -tlsalpn01 ''
            echo {shlex.quote(json.dumps({"pebble": settings}))} >{self._unit}.json
            systemctl stop {self._unit} || true
            systemd-run --unit={self._unit} --property=StandardOutput=truncate:{_FOLDER}/{self._unit}.log \\
                --setenv=PEBBLE_VA_NOSLEEP=1 --setenv=PEBBLE_AUTHZREUSE=0 --setenv=PEBBLE_WFE_NONCEREJECT=0 \\
                pebble -config {_FOLDER}/{self._unit}.json -dnsserver 127.0.0.1:8053""")
        fetch = f"curl --silent --insecure --fail https://127.0.0.1:{self._port + 1000}/roots/0 | tee --append {ROOTS}"
        wait_for("the CA's root", lambda: self._run(fetch), 120)

    def _run(self, script: str) -> str:
        return self._cluster.run(self._cluster.client, script)

    def introduce(self, nodes: Iterable[str]) -> None:
        """Let nodes trust the HTTPS of the directories, also bare ones that get ca-certificates later."""
        certificate = self._run(f"cat {_FOLDER}/https.pem")
        folders = "/etc/ssl/certs /usr/local/share/ca-certificates"
        files = "/etc/ssl/certs/ca-certificates.crt /usr/local/share/ca-certificates/lab.crt"
        for node in nodes:
            self._cluster.run(node, f"mkdir --parents {folders} && echo '{certificate}' | tee --append {files}")

    def orders(self) -> int:
        """Return how many its log has, failed ones too."""
        return self._run(f"cat {_FOLDER}/{self._unit}.log").count("Added order")

    def point(self, name: str, address: str) -> None:
        """Let a name lead to an address instead of the VIP; without one, to the VIP again."""
        verb, body = "add-a" if address else "clear-a", json.dumps({"host": name, "addresses": [address]})
        self._run(f"curl --silent --show-error --fail --data '{body}' {self.dns_control}/{verb}")

    @contextmanager
    def down(self) -> Iterator[None]:
        """Refuse connections meanwhile. If it were stopped, it would come back with another root."""
        chain = f"chain in {{ type filter hook input priority 0; tcp dport {self._port} reject with tcp reset; }}"
        self._run(f"nft 'table ip {self._unit} {{ {chain}; }}'")
        try:
            yield
        finally:
            self._run(f"nft delete table ip {self._unit}")
