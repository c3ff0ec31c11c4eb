# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Hosts that are renamed, replaced or brought back from a backup, and a new controller. Visitors notice nothing."""

from __future__ import annotations

import re
from pathlib import Path

from ansible.parsing.vault import VaultLib, VaultSecret
from lab import playbook
from lab.measure.monitor import OPERATOR, Monitor
from lab.on_call import SHARED, Desk
from lab.report import wait_for

# Three files of /etc are Docker's.
BACK_UP = "tar -C / -cf /backup.tar --exclude=etc/hosts --exclude=etc/hostname --exclude=etc/resolv.conf"
CHANGED = re.compile(r"changed=[1-9]")


def test_hosts_are_replaced_by_new_machines(desk: Desk) -> None:
    """The master and a web server, under their names and addresses, while another web server is drained."""
    cluster = desk.cluster
    desk.run("drain", "-e", "node=web2")
    desk.turn_off("web3", "lvs1")
    for node in "web3", "lvs1":
        cluster.engine.client().containers.get(cluster.container_name(node)).remove()
    for step in "create", "prepare":
        playbook.output(cluster.engine, desk.inventory, SHARED / f"{step}.yml", "--limit=web3,lvs1")
    with desk.visitors() as load:
        desk.run("site")
        wait_for("the new master", lambda: cluster.the_holder() == "lvs1", 60)
        load.wait_for_answer_of("web3", 0, 60)
        assert desk.weights("web2") == {0}
        assert "web2" not in {one.server for one in load.samples()}
        desk.run("audit")
        # For that both directors have one secret, and know each other's certificates.
        assert desk.monitor.act("restore", "web2").status == 200
        cluster.wait_until_healthy()


def test_hosts_come_back_from_a_backup(desk: Desk) -> None:
    """Since it was made, nginx was changed and a server was drained: the one that comes back."""
    cluster, nodes = desk.cluster, ("lvs2", "web3")
    for node in nodes:
        cluster.run(node, f"{BACK_UP} etc usr/local usr/lib/ha-web var/lib/ha-web var/www")
    size = desk.change()
    desk.run("site", "--tags=nginx")
    desk.run("drain", "-e", "node=web3")
    with desk.visitors():
        for node in nodes:
            cluster.run(node, "tar -C / -xf /backup.tar")
            cluster.shut_down(node)
            cluster.power_on(node)
        wait_for("both to be back", lambda: desk.weights("web3") == {0, 1}, 180)
        assert desk.changed(size) == ["web1", "web2"]
        desk.monitor_says("lvs2", "differed")
        found = desk.findings("--limit=directors,web3")
        assert "drained on lvs1, not drained on lvs2" in found
        assert "web3 /etc/nginx/nginx.conf: " in found
        desk.run("site")
        desk.run("restore", "-e", "node=web3")
        assert desk.changed(size) == cluster.web
        desk.run("audit", "--limit=directors,web3")


def test_controller_is_lost(desk: Desk, tmp_path: Path) -> None:
    """The new one has the repository, with a vault in it. The vault's password and the shop's key were not there."""
    new = desk.copy(tmp_path, ANSIBLE_HOME=str(tmp_path / "home"))
    vault, key, password = new.inventory / "group_vars/all/secrets.yml", tmp_path / "shop.key", tmp_path / "password"
    secrets = vault.read_text()
    password.write_text("of the vault")
    vault.write_bytes(VaultLib().encrypt(secrets, VaultSecret(password.read_bytes())))
    key.unlink()
    opened = f"--vault-password-file={password}"

    def stops(words: str, *arguments: str) -> None:
        said = new.refused("site", *arguments)
        assert words in said
        assert not CHANGED.search(said)

    with desk.visitors():
        stops("no vault secrets found")
        stops("shop.key cannot be read", opened)
        key.write_text(desk.cluster.run("web1", "sed -n '/BEGIN.*KEY/,/END.*KEY/p' /etc/nginx/tls/shop-*.pem"))
        assert not CHANGED.search(new.run("site", opened))

        # Nobody knows the vault's password.
        vault.unlink()
        stops("'lab_operator_password' is undefined")
        for tool in "drain", "restore":
            new.run(tool, "-e", "node=web1")
        vault.write_text(secrets.replace("only looks at it", "has a new password"))
        new.run("site", "--tags=monitor", "--limit=directors")
        assert Monitor(desk.cluster, ("victor", "has a new password")).state()["role"] == "viewer"
        assert Monitor(desk.cluster, OPERATOR).state()["role"] == "operator"


def test_hosts_are_renamed(desk: Desk, tmp_path: Path) -> None:
    """The master, the storage, a web server that serves and one that is drained."""
    desk.run("drain", "-e", "node=web2")
    new = desk.copy(tmp_path)
    for name in "lvs1", "store1", "web1", "web2":
        new.edit_hosts(f" {name}:", f" new-{name}:")
    with desk.visitors() as load:
        assert "Run site.yml first" in new.refused("restore", "-e", "node=new-web2")
        new.run("site")
        assert desk.weights("web2") == {0}
        assert not [one for one in load.samples() if one.server.endswith("web2")]
        new.run("restore", "-e", "node=new-web2")
        new.run("audit")
        new.monitor.wait_until("that all is well", lambda state: not state["findings"], 90)
    assert {one["name"] for one in new.monitor.state()["web"]} == {"new-web1", "new-web2", "web3"}
    left = "find /var/lib/ha-web/track /etc/ha-web-monitor -name 'web[12]' -o -name 'lvs1*'"
    assert not desk.cluster.run("lvs2", left)
