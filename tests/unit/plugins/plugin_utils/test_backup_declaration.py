# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""ha_web_backup: what is refused, and what the web servers get."""

from __future__ import annotations

import json

import pytest
from ansible_collections.lvs.ha_web.plugins.plugin_utils._backup.role import configure, scheduled_tasks
from ansible_collections.lvs.ha_web.plugins.plugin_utils._topology.build import build
from unit.support.role_variables import role
from unit.support.topology_inventories import FLOATING, report_of, short

SECRET = "hunter2"
KEY = f"-----BEGIN OPENSSH PRIVATE KEY-----\r\n{SECRET}\r\n-----END OPENSSH PRIVATE KEY-----"
LEAST = {"repository": "s3:s3.example.org/site", "password": SECRET}
SFTP = {"repository": "sftp:vault@192.0.2.9:/srv/restic", "ssh_key": KEY}
DATABASE = {
    "hosts": {"db1": {"ansible_host": "192.0.2.41"}},
    "groups": {"database": ["db1"]},
    "ha_web_database_vip": "192.0.2.110",
    "ha_web_databases": ["shop", "crm"],
}
STORAGE = {"storage": {"store1": "192.0.2.31"}}


def on(host, declared, **cluster):
    topology = build(short(ha_web_backup=declared, **cluster)).as_dict()
    return role("backup", inventory_hostname=host, ha_web_topology=topology, ha_web_backup=declared)


def settings(changes, host="web1", **cluster):
    return json.loads(configure(on(host, LEAST | changes, **cluster))["settings"])


@pytest.mark.parametrize(
    ("changes", "words"),
    [
        ({"repository": None}, "has no repository"),
        ({"repository": None, "repo": "/mnt/x"}, "Write repository."),
        ({"repository": "backups/site"}, "Write an absolute path"),
        ({"repository": f"https://me:{SECRET}@example.org/site"}, "Put rest: or s3: before it."),
        ({"repository": "vault@192.0.2.9:/srv/restic"}, "or sftp:USER@HOST:/PATH."),
        ({**SFTP, "repository": "sftp:vault@192.0.2.9:2222:/srv"}, "or with a port"),
        ({**SFTP, "repository": f"sftp:vault:{SECRET}@192.0.2.9:/srv"}, "It takes no password."),
        ({**SFTP, "repository": "sftp:-oProxyCommand=x:/srv"}, "no address of sftp"),
        ({**SFTP, "ssh_key": None}, "has no ssh_key"),
        ({**SFTP, "ssh_key": "~/.ssh/id_ed25519"}, "ssh_key is no private key"),
        ({**SFTP, "ssh_host_key": "SHA256:abc"}, "ssh_host_key is no public key"),
        ({"ssh_key": KEY}, "is for a repository by sftp"),
        ({"password": ""}, "has no password"),
        ({"password": 123456}, "has no password, or one that is not text"),
        ({SECRET: None}, "has a key without a value"),
        ({"environment": {f"KEY={SECRET}": "x"}}, "is no usable name"),
        ({"environment": {"RESTIC_PASSWORD": SECRET}}, "use the keys repository and password"),
        ({"environment": [f"KEY={SECRET}"]}, "environment is not a mapping"),
        ({"keep": 7}, "keep 7 is not a mapping"),
        ({"keep": {"daily": 0}}, "keeps nothing"),
        ({"keep": {"dayly": 7}}, "Did you mean daily?"),
        ({"schedule": "nightly"}, 'schedule "nightly" is no schedule'),
        ({"proof_schedule": 210}, "proof_schedule 210 is not text"),
        ({"databases": ["shopp"]}, "Did you mean shop?"),
        ({"shares": "media"}, 'shares has "media", which is not declared'),
        ({"repository": "/srv/ha-web/shared/restic", "shares": ["shared"]}, "holds the repository"),
    ],
)
def test_one_error_without_a_secret(changes, words):
    said = report_of(short(ha_web_backup=LEAST | changes, **DATABASE, **STORAGE))
    assert words in said
    assert said.startswith("1 error ")
    assert SECRET not in said


def test_what_does_not_fit_the_cluster():
    assert "is not a mapping" in report_of(short(ha_web_backup=""))
    shares = [{"name": "media", "clients": ["web1"]}]
    assert "the share media is not on web2" in report_of(short(ha_web_backup=LEAST, ha_web_shares=shares, **STORAGE))
    tasks = [{"name": "backup", "command": "true", "schedule": "daily"}]
    assert "has a task of that name" in report_of(short(ha_web_backup=LEAST, ha_web_tasks=tasks))


@pytest.mark.parametrize("value", [None, False, "no"])
def test_cluster_without_backups_has_nothing_of_them(value):
    known = on("web1", value, **DATABASE)
    assert not {"backup", "scheduler"} & set(known.node["roles"])
    assert not known.topology["database"]["users"]
    assert not scheduled_tasks(known)


def test_all_is_backed_up_and_the_topology_has_no_secret():
    declared = LEAST | {"repository": f"REST:https://me:{SECRET}@example.org/site/"}
    known = on("web1", declared, **DATABASE, **STORAGE)
    assert SECRET not in json.dumps(dict(known.topology))
    made = json.loads(configure(known)["settings"])
    assert (made["shown"], made["databases"]) == ("rest:https://example.org/site/", ["shop", "crm"])
    assert (made["shares"], made["wait"]) == ({"shared": "/srv/ha-web/shared"}, None)
    assert "/srv/ha-web/shared/sessions" in made["exclude"]
    backup, proof = scheduled_tasks(known)
    assert (backup["servers"], backup["user"], backup["backs_up"]) == ("one", "root", ["/srv/ha-web/shared"])
    assert (proof["name"], proof["missed"]) == ("backup-proof", "run")


def test_copy_on_other_rented_hosts_is_another_site():
    def known_as(address, floating=None):
        host = {"web1": address}
        overlay = {"ha_web_vip": None, "ha_web_overlay": True, "ha_web_floating_address": floating}
        return settings({}, directors=host, web=host, **overlay)["vip"]

    assert known_as("192.0.2.1") != known_as("192.0.2.2")
    assert known_as("192.0.2.1", FLOATING) == known_as("192.0.2.2", FLOATING) != known_as("192.0.2.2")


def test_without_a_database_all_servers_take_turns():
    assert [settings({}, host)["wait"] for host in ("web1", "web2")] == [0, 30]
    assert {one["servers"] for one in scheduled_tasks(on("web1", LEAST))} == {"all"}
    assert configure(on("web1", LEAST))["packages"] == ["python3", "restic", "ca-certificates"]


def test_share_with_the_repository_is_left_out():
    declared = LEAST | {"repository": "local:/srv/ha-web/shared//restic/"}
    assert settings(declared, **STORAGE)["shares"] == {}
    assert "is lost with it" in " ".join(on("web1", declared, **STORAGE).topology["warnings"])


@pytest.mark.parametrize(
    ("address", "server"),
    [
        ("sftp:vault@192.0.2.9:/srv/restic", ["-l", "vault", "192.0.2.9"]),
        ("ssh:restic@192.0.2.9:cluster", ["-l", "restic", "192.0.2.9"]),
        ("ssh://restic@192.0.2.9:2222/cluster", ["-l", "restic", "-p", "2222", "192.0.2.9"]),
        ("sftp:box.example.org:restic", ["box.example.org"]),
        ("sftp://u1-sub@[2001:db8::9]:23//srv/restic", ["-l", "u1-sub", "-p", "23", "2001:db8::9"]),
    ],
)
def test_sftp(address, server):
    made = settings({**SFTP, "repository": address, "ssh_host_key": "box ssh-ed25519 AAAAC3Nz+/= root@box\n"})
    assert (made["ssh_server"], made["ssh_host_key"]) == (server, "ssh-ed25519 AAAAC3Nz+/=")
    assert made["ssh_key"] == KEY.replace("\r", "") + "\n"


def test_what_servers_know_together():
    full = {"job": "backup", "at": 200, "words": "full", "remedy": ""}
    overdue = {"job": "proof", "at": 100, "words": "overdue", "remedy": ""}
    own = {"site": "", "knows_repository": False, "last": {"backup": 100, "proof": 100}, "problems": [full, overdue]}
    other = {"site": "site-1", "knows_repository": True, "last": {"backup": 300, "proof": 100}, "problems": []}
    known = role("backup", **{"__backup_seen": own})
    alone, both = (configure(known, answers=[own, one]) for one in ({"unreachable": True}, other))
    assert (alone["site"][:7], alone["knows_repository"], len(alone["problems"])) == ("site-20", False, 2)
    assert (both["site"], both["knows_repository"]) == ("site-1", True)
    assert [one["words"] for one in both["problems"]] == ["overdue"]


def refusal(declared=True, hosts=("web1", "web2", "db1"), **given):
    topology = build(short(ha_web_backup=declared and LEAST, **DATABASE)).as_dict()
    known = role("backup", ha_web_topology=topology, ansible_play_hosts_all=list(hosts), **given)
    return configure(known, of_playbook=True)["errors"]


@pytest.mark.parametrize(
    ("given", "words"),
    [
        ({"declared": False}, "ha_web_backup: is not in the inventory"),
        ({"restore_site": "yes", "prove_now": True}, "one thing at a time"),
        ({"restore_database": "shop", "restore_folder": "/srv"}, "one thing at a time"),
        ({"restore_from": "2026-05-17"}, "restore_from: is for a restore"),
        ({"restore_folder": ""}, "restore_folder: is empty"),
        ({"restore_site": True, "restore_into": "crm"}, "is for a database or a folder"),
        ({"restore_folder": "shared", "restore_into": "aside"}, "is no absolute path"),
        ({"restore_database": "old"}, 'restore_database: "old" is no declared database'),
        ({"restore_database": "shop", "restore_into": "ha_web_scheduler"}, "Declared are: shop"),
        ({"restore_database": "shop", "hosts": ["web1", "web2"]}, "--limit: leaves out db1"),
    ],
)
def test_arguments_that_are_refused(given, words):
    assert words in refusal(**given)


@pytest.mark.parametrize(
    "given",
    [
        {},
        {"backup_now": "True", "prove_now": "yes", "restore_site": "false"},
        {"restore_database": "old", "restore_into": "crm", "restore_overwrite": "true"},
        {"restore_folder": "shared", "restore_into": "/root/aside", "hosts": ["web1"]},
        {"restore_site": True, "restore_from": "2026-05-17"},
    ],
)
def test_arguments_that_are_taken(given):
    assert refusal(**given) == ""
