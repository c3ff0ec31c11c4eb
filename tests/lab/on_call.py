# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""For the soaks about a cluster in which something is wrong: the desk of who is on call, and visitors."""

from __future__ import annotations

import json
import re
import shutil
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import datetime, timedelta, timezone
from pathlib import Path
from typing import Any

import pytest
from cryptography import x509
from cryptography.hazmat.primitives import hashes
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.hazmat.primitives.serialization import Encoding, NoEncryption, PrivateFormat

from . import playbook
from .bench.site import anew
from .cluster import Cluster
from .measure.load import Load
from .measure.monitor import OPERATOR, Monitor
from .settings import BUILD, REPO

SHOP = "shop.example.test"
SHARED = REPO / "molecule/shared"
FOLDER = BUILD / "on_call"


def certificate(days: int) -> tuple[str, str]:
    """Return a certificate of the shop that ends in so many days, or has ended, and its key."""
    key = ec.generate_private_key(ec.SECP256R1())
    name = x509.Name.from_rfc4514_string(f"CN={SHOP}")
    end = datetime.now(timezone.utc) + timedelta(days)
    made = (
        x509.CertificateBuilder(name, name, key.public_key(), x509.random_serial_number())
        .not_valid_before(end - timedelta(90))
        .not_valid_after(end)
        .add_extension(x509.SubjectAlternativeName([x509.DNSName(SHOP)]), critical=False)
        .sign(key, hashes.SHA256())
    )
    private = key.private_bytes(Encoding.PEM, PrivateFormat.PKCS8, NoEncryption())
    return made.public_bytes(Encoding.PEM).decode(), private.decode()


class Desk:
    """A controller: a folder with the inventory and the shop's certificate. What playbooks say comes in one line.

    Args:
        settings: further ones of Ansible's environment.
    """

    def __init__(self, folder: Path, **settings: str) -> None:
        self.folder = folder
        self.inventory = folder / "inventory"
        self.cluster = Cluster(self.inventory)
        self.monitor = Monitor(self.cluster, OPERATOR)
        self._settings = settings

    def copy(self, folder: Path, **settings: str) -> Desk:
        """Return another controller with the same files."""
        shutil.copytree(self.folder, folder, dirs_exist_ok=True)
        return Desk(folder, **settings)

    def run(self, name: str, *arguments: str) -> str:
        """Run a playbook of the collection, which must end well."""
        said = playbook.output(self.cluster.engine, self.inventory, f"lvs.ha_web.{name}", *arguments, **self._settings)
        return " ".join(said.split())

    def refused(self, name: str, *arguments: str) -> str:
        """Run one that must fail, and in words."""
        said = playbook.refused(self.cluster.engine, self.inventory, f"lvs.ha_web.{name}", *arguments, **self._settings)
        assert "Traceback" not in said, said
        return " ".join(said.split())

    def findings(self, *arguments: str) -> str:
        """Run an audit that must find something; return the findings, one in a line."""
        file = self.folder / "audit.json"
        file.unlink(missing_ok=True)
        said = self.refused("audit", "-e", f"audit_json={file}", *arguments)
        assert file.exists(), said
        found = json.loads(file.read_text())["findings"]
        return "\n".join("{node} {subject}: {words}. {remedy}".format(**one) for one in found)

    def monitor_says(self, node: str, words: str) -> None:
        """Wait until the monitor has a finding about a node in these words."""

        def says(state: dict[str, Any]) -> bool:
            return any(node in one["nodes"] and words in one["text"] for one in state["findings"])

        self.monitor.wait_until(f"{words!r} of {node}", says, 90)

    def edit_hosts(self, old: str, new: str) -> None:
        """Replace words in the list of hosts."""
        hosts = self.inventory / "hosts.yml"
        hosts.write_text(hosts.read_text().replace(old, new))

    def certify(self, days: int) -> tuple[str, str]:
        """Give the shop a new certificate, here; return it and its key."""
        pair = certificate(days)
        for name, text in zip(("shop.crt", "shop.key"), pair):
            (self.folder / name).write_text(text)
        return pair

    def change(self) -> int:
        """Declare something new for all web servers: they take larger requests than ever. Return the size."""
        file = self.inventory / "group_vars/web.json"
        size = (int(json.loads(file.read_text())["nginx_client_max_body_size"]) if file.exists() else 10**8) + 1
        file.write_text(json.dumps({"nginx_client_max_body_size": str(size)}))
        return size

    def changed(self, size: int) -> list[str]:
        """Return the web servers whose running nginx has that change."""
        ask = f"curl --silent --max-time 20 --header 'Content-Length: {size}' --write-out '%{{http_code}}'"
        return [
            node
            for node in filter(self.cluster.is_up, self.cluster.web)
            if self.cluster.run(node, f"{ask} http://{self.cluster.address(node)}/static.txt").endswith("200")
        ]

    def weights(self, server: str) -> set[int]:
        """Return the weights that a server has in the kernels of the directors that run."""
        running = filter(self.cluster.is_up, self.cluster.directors)
        tables = "".join(self.cluster.run(node, "ipvsadm --save --numeric") for node in running)
        return set(map(int, re.findall(rf"-r {self.cluster.address(server)}:.* -w (\d+)", tables)))

    def turn_off(self, *nodes: str) -> None:
        """Cut the power of nodes, and wait until the others have taken over."""
        for node in nodes:
            self.cluster.kill(node)
        with Load(self.cluster, rate=10) as load:
            load.wait_until_quiet(3)

    @contextmanager
    def visitors(self, outage_s: float = 0) -> Iterator[Load]:
        """Have the site asked for a page of PHP meanwhile: no more requests fail than are sent in ``outage_s``."""
        rate = 10
        with Load(self.cluster, rate=rate, timeout=10, longest=1800) as load:
            yield load
            load.wait_for_requests(3 * rate)
        failed = [one for one in load.samples() if one.failed]
        print(f"visitors: {len(load.samples())} requests, {len(failed)} failed")
        assert len(failed) <= outage_s * rate, failed[:10]


def deploy() -> Desk:
    """Make the cluster anew."""
    shutil.rmtree(FOLDER, ignore_errors=True)
    shutil.copytree(REPO / "molecule/default/inventory", FOLDER / "inventory")
    shutil.copy(REPO / "tests/soak/on_call/on_call.yml", FOLDER / "inventory/group_vars/all")
    made = Desk(FOLDER)
    made.certify(60)
    anew(made.cluster, print)
    made.run("site")
    return made


@pytest.fixture(scope="session")
def deployed() -> Iterator[Desk]:
    """One cluster for all tests of a run."""
    made = deploy()
    yield made
    playbook.output(made.cluster.engine, made.inventory, SHARED / "destroy.yml")


@pytest.fixture
def desk(deployed: Desk) -> Iterator[Desk]:
    """The desk, with a cluster that is well before the test and after it."""
    deployed.cluster.wait_until_healthy(180)
    yield deployed
    deployed.cluster.mend()
    # Drains and standbys of a test that has failed.
    for node in deployed.cluster.directors:
        deployed.cluster.run(node, "echo 0 | tee $(find /var/lib/ha-web/track -type f)")
    deployed.cluster.wait_until_healthy(180)
