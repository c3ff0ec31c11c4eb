# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The first section of docs/applications.md as it stands there; then a shop beside that WordPress."""

from __future__ import annotations

import json
import re
import shutil
import subprocess
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor

import pytest
import yaml
from lab import playbook
from lab.measure.load import Load
from lab.measure.monitor import OPERATOR, causes, codes, of
from lab.on_call import SHARED, SHOP, Desk
from lab.report import wait_for
from lab.settings import BUILD, REPO
from lab.tools import applications

FOLDER = BUILD / "applications"
NET = "10.89.14."
PAGE = (REPO / "docs/applications.md").read_text().replace("192.0.2.", NET)
INVENTORY, FIRST, LATER = re.findall(r"```\w+\n(.*?)```", PAGE, re.DOTALL)[:3]
# What the lab adds: nodes are containers, on one processor.
LAB = {
    "ansible_connection": "docker",
    "ansible_python_interpreter": "/usr/bin/python3",
    "lab_name": "ha-web-blog",
    "lab_subnet": f"{NET}0/24",
    "lab_image": "stack",
    "lab_volumes": ["/srv/ha-web/exports"],
    "mariadb_settings": {"innodb_buffer_pool_size": "64M"},
    "packages_cache_valid_time": 31536000,
    "ha_web_advert_interval": 1,
    "ha_web_reload_in_turn": False,
    "ha_web_virtual_services": [{"name": "web", "check": {"type": "http", "path": "/health", "timeout": 5}}],
    "monitor_users": [{"name": OPERATOR[0], "password": OPERATOR[1], "role": "operator"}],
}
SECRET = "what nobody shall see"
ONLY_SHOP = "--extra-vars=application=shop"
# Its version by each way in which scripts find files; on request only after the switch.
INDEX = """<?php
session_start();
isset($_GET['slow']) && touch('../var/begun');
while (isset($_GET['slow']) && basename(readlink('/srv/applications/shop/current')) == basename(dirname(__DIR__))) {
    usleep(200000);
}
foreach ([__DIR__, '.', $_SERVER['DOCUMENT_ROOT']] as $folder) include "$folder/version.php";
echo ' ', $_SESSION['count'] = ($_SESSION['count'] ?? 0) + 1, $_SERVER['PATH_INFO'] ?? '';
"""
# What OPcache has given up stays in its list, without a time.
CACHED = "<?php foreach (opcache_get_status()['scripts'] as $path => $one) echo $one['timestamp'] ? $path : '';"


@pytest.fixture(scope="module")
def desk() -> Iterator[Desk]:
    shutil.rmtree(FOLDER, ignore_errors=True)
    (FOLDER / "inventory/group_vars").mkdir(parents=True)
    (FOLDER / "inventory/hosts.yml").write_text(INVENTORY)
    addresses = re.findall(r"(\w+): {ansible_host: ([\d.]+)}", INVENTORY)
    hosts = {name: {"ansible_host": f"ha-web-blog-{name}", "ha_web_address": address} for name, address in addresses}
    more = {"all": {"hosts": hosts, "vars": LAB}}
    (FOLDER / "inventory/lab.json").write_text(json.dumps(more))
    made = Desk(FOLDER)
    for one in (SHARED / "destroy.yml", SHARED / "create.yml"):
        playbook.output(made.cluster.engine, made.inventory, one)
    yield made
    playbook.output(made.cluster.engine, made.inventory, SHARED / "destroy.yml")


def typed(desk: Desk, command: str, **settings: str) -> None:
    known = {**playbook.environment(desk.cluster.engine), **settings}
    done = subprocess.run(["sh", "-ec", command], cwd=FOLDER, env=known, capture_output=True, text=True, check=False)
    assert not done.returncode, done.stdout[-4000:] + done.stderr


def ask(desk: Desk, node: str, path: str = "/", options: str = "") -> str:
    url = f"http://{desk.cluster.address(node)}{path}"
    command = ["sh", "-c", f"curl --silent --max-time 90 --header 'Host: {SHOP}' {options} '{url}'; echo"]
    return "".join(desk.cluster.stream("db1", command)).strip()


def commit(version: str) -> None:
    (FOLDER / "shop/public/version.php").write_text(f"<?php echo {version};")
    script = "git init -qb main; git add -A; git -c user.name=a -c user.email=a@example.test commit -qm a"
    subprocess.run(["sh", "-ec", script], cwd=FOLDER / "shop", check=True)


@pytest.mark.step
def test_wordpress_from_nothing(desk: Desk) -> None:
    cluster, url = desk.cluster, f"http://{NET}100"

    def version() -> str:
        return str(re.findall(r'content="WordPress ([\d.]+)', cluster.run("db1", f"curl --silent {url}/hello/"))[0])

    shutil.copy(applications.archive("wordpress", "bookworm"), FOLDER / "wordpress.tar.gz")
    desk.run("site", "--check", "--tags=application", "-e", json.dumps({"ha_web_applications": [blog()]}))
    typed(desk, FIRST)
    for act in (["post", "Hello"], ["upload", "a.pdf", "1"]):
        cluster.python("db1", REPO / "molecule/web/files/editor.py", url, "from your vault", *act)
    old = version()
    shutil.copy(applications.archive("wordpress", "trixie"), FOLDER / "wordpress.tar.gz")
    forth, back = LATER.splitlines()
    # Also without Mitogen.
    typed(desk, forth, ANSIBLE_STRATEGY="linear")
    assert version() != old
    typed(desk, back)
    assert version() == old


def blog() -> dict[str, object]:
    """As on the page, for playbooks that run in another folder."""
    (declared,) = yaml.safe_load(INVENTORY)["all"]["vars"]["ha_web_applications"]
    return {**declared, "source": str(FOLDER / declared["source"])}


@pytest.mark.step
def test_a_second_one_from_git_with_sessions(desk: Desk) -> None:
    (FOLDER / "shop/public/up").mkdir(parents=True)
    for name, text in {"index.php": INDEX, "cached.php": CACHED, "up/a.txt": "first", "up/a.php": "<?php"}.items():
        (FOLDER / "shop/public" / name).write_text(text)
    commit("1")
    shop = {
        **{"name": "shop", "source": f"file://{FOLDER}/shop", "server_names": SHOP, "public": "public"},
        **{"shared": "public/up", "local": "var", "files": {".env": SECRET}, "user": False},
        "once": "php public/version.php >>public/up/log; while test -e var/wait; do touch var/waits; sleep 1; done",
    }
    pools = [{"name": name, "php_admin_value": {"opcache.restrict_api": ""}} for name in ("www", "shop")]
    hosts = [{"name": "shop", "php_pool": "shop"}]
    declared = {"ha_web_applications": [blog(), shop], "php_pools": pools, "apache_virtual_hosts": hosts}
    (desk.inventory / "group_vars/all.json").write_text(json.dumps(declared))
    assert SECRET not in desk.run(
        "site", "--diff", "-vvv", "--tags=nfs,php,apache,nginx,eaccelerator,application,monitor"
    )
    jar = "--cookie /tmp/jar --cookie-jar /tmp/jar"
    assert [ask(desk, node, "/index.php/a", jar) for node in desk.cluster.web] == ["111 1/a", "111 2/a"]
    assert ask(desk, "web2", "/up/a.txt") == "first"
    assert "403" in ask(desk, "web2", "/up/a.php")
    assert not re.search("changed=[1-9]", desk.run("site", "--tags=application"))


@pytest.mark.step
def test_no_page_is_of_two_releases(desk: Desk) -> None:
    commit("2 +")
    assert "On web1: it answers / with status 500" in desk.refused("deploy", ONLY_SHOP)
    commit("2")
    assert "-> shop-" in desk.run("deploy", ONLY_SHOP, "--check")
    with ThreadPoolExecutor() as pool:
        slow = pool.submit(ask, desk, "web2", "/?slow")
        wait_for("the request", lambda: desk.cluster.run("web2", "ls /srv/applications/shop/local/var"), 30)
        desk.run("deploy", ONLY_SHOP, "--forks=1")
        assert slow.result() == "111 1"
    assert [ask(desk, node) for node in desk.cluster.web] == ["222 1"] * 2
    assert ask(desk, "web2", "/up/log") == "12"
    assert len(set(re.findall(r"releases/(shop-\w+)", ask(desk, "web1", "/cached.php")))) == 1


@pytest.mark.parametrize(("dying", "words"), [("web1", "no server was switched"), ("web2", "NOT DONE: web2.")])
@pytest.mark.step
def test_server_dies_during_the_command(desk: Desk, dying: str, words: str) -> None:
    """web1 runs it. web2 cannot catch up by itself, as after an upgrade that it has missed."""
    cluster, var = desk.cluster, "/srv/applications/shop/local/var"
    cluster.run("web2", "systemctl disable --now ha-web-releases")
    cluster.run("web1", "rm -f /var/lib/ha-web-releases/peers.json; systemctl restart ha-web-releases")
    commit(f"3 /* {dying} */")
    cluster.run("web1", f"rm -f {var}/waits; touch {var}/wait")
    with ThreadPoolExecutor() as pool:
        run = pool.submit(desk.refused, "deploy", ONLY_SHOP, "--extra-vars=return_timeout=5")
        wait_for("the command", lambda: "waits" in cluster.run("web1", f"ls {var}"), 120)
        held = pool.submit(ask, desk, "web2" if dying == "web1" else "web1")
        cluster.kill(dying)
        if dying == "web2":
            cluster.run("web1", f"rm {var}/wait")
        said = run.result()
    cluster.power_on(dying)
    wait_for(f"{dying} with the old release", lambda: ask(desk, dying) == "222 1", 180)
    assert words in said
    assert held.result() == ("222 1" if dying == "web1" else "333 1")


@pytest.mark.step
def test_monitor_and_audit_know_who_has_missed_a_release(desk: Desk) -> None:
    def releases(number: int) -> None:
        desk.monitor.wait_until(
            f"{number} releases",
            lambda state: len({one["release"] for node in state["web"] for one in node["releases"]}) == number,
            90,
        )

    wait_for("web2 without weight", lambda: desk.weights("web2") == {0}, 60)
    releases(3)
    found = desk.findings("--limit=web2")
    assert "web2 application shop: has the release shop-" in found
    assert "restrict_api" not in found and "holds it" not in found
    desk.run("site", "--tags=application", "--limit=web2,directors")
    assert (ask(desk, "web2"), desk.weights("web2")) == ("333 1", {1})
    releases(2)
    desk.run("audit", "--limit=web")


@pytest.mark.parametrize(("version", "strategy", "drained"), [("4", "linear", False), ("5", "lab", True)])
@pytest.mark.step
def test_server_that_returns_gets_the_release(desk: Desk, version: str, strategy: str, drained: bool) -> None:
    cluster, var = desk.cluster, "/srv/applications/shop/local/var"
    if drained:
        desk.run("drain", "--extra-vars=node=web2")
    commit(version)
    cluster.run("web1", f"rm -f {var}/waits; touch {var}/wait")
    with ThreadPoolExecutor() as pool:
        run = pool.submit(Desk(FOLDER, ANSIBLE_STRATEGY=strategy).run, "deploy", ONLY_SHOP)
        wait_for("the command", lambda: "waits" in cluster.run("web1", f"ls {var}"), 120)
        cluster.kill("web2")
        cluster.run("web1", f"rm {var}/wait")
        wait_for("the switch", lambda: ask(desk, "web1") == f"{version * 3} 1", 120)
        cluster.power_on("web2")
        assert "NOT DONE" not in run.result()
    assert ask(desk, "web2") == f"{version * 3} 1"
    wait_for("its weight", lambda: desk.weights("web2") == {0 if drained else 1}, 30)


def shop_with(desk: Desk, **keys: object) -> str:
    """Return the argument that changes keys of the shop for one run."""
    first, shop = json.loads((desk.inventory / "group_vars/all.json").read_text())["ha_web_applications"]
    return f"--extra-vars={json.dumps({'ha_web_applications': [first, shop | keys]})}"


def refused_without_a_change(desk: Desk, *arguments: str) -> str:
    said = desk.refused("site", *arguments)
    assert not re.search("changed=[1-9]", said), said
    return said


@pytest.mark.step
def test_guard_closes_and_one_written_by_hand_is_told(desk: Desk) -> None:
    desk.run("restore", "--extra-vars=node=web2")
    (FOLDER / "shop/public/private").mkdir()
    for name, text in {".htaccess": "RedirectMatch 403 key\n", "key.txt": "open", "list.txt": "open"}.items():
        (FOLDER / "shop/public/private" / name).write_text(text)
    commit("6")
    said = desk.run("deploy", ONLY_SHOP)
    assert "403 Forbidden" in ask(desk, "web2", "/private/key.txt")
    assert "/private" not in said
    # A release with this rule would be refused.
    desk.cluster.run(
        "web2", "echo 'RewriteRule ^private/l+ist - [F]' >>/srv/applications/shop/current/public/.htaccess"
    )
    desk.cluster.run("web2", "systemctl is-active ha-web-htaccess.timer && systemctl start ha-web-htaccess")
    desk.monitor.wait_until("the open folder", lambda state: "htaccess_ignored" in codes(state), 120)


def test_file_made_by_hand_is_not_overwritten(desk: Desk) -> None:
    desk.cluster.run("web2", "echo theirs >/srv/applications/shop/current/.env.local")
    said = refused_without_a_change(desk, shop_with(desk, files={".env.local": "ours"}))
    assert "on web2, .env.local is newly declared" in said


def test_pool_with_sessions_gets_no_other_user(desk: Desk) -> None:
    pools = [{"name": "www"}, {"name": "shop", "user": "shop", "uid": 2001, "gid": 2001}]
    said = refused_without_a_change(desk, f"--extra-vars={json.dumps({'php_pools': pools})}")
    assert "sessions/shop belong to the pool's former user" in said


def test_local_folder_becomes_shared_with_its_files_and_local_without(desk: Desk) -> None:
    cluster, var = desk.cluster, "/srv/applications/shop/current/var"
    shared = shop_with(desk, shared=["public/up", "var"], local=[])
    for node in cluster.web:
        cluster.run(node, f"runuser -u www-data -- touch {var}/of-{node}")
    assert "application_copy=true" in refused_without_a_change(desk, shared)
    assert re.search(r"\[WARNING\]: [^\[]*/private", desk.run("site", shared, "--extra-vars=application_copy=true"))
    cluster.run("web1", f"runuser -u www-data -- touch {var}/of-both")
    assert {"of-web1", "of-web2", "of-both"} <= set(cluster.run("web2", f"runuser -u www-data -- ls {var}/").split())
    desk.run("site", "--extra-vars=application_copy=false")
    assert [name for name in cluster.run("web2", f"ls {var}/").split() if name.startswith("of-")] == ["of-web2"]
    assert "of-both" in cluster.run("store1", "ls /srv/ha-web/exports/shop-var")


def test_monitor_knows_of_cached_and_stale_pages_and_maintenance(desk: Desk) -> None:
    def shows(what: str, state: str, figure: str) -> None:
        def holds(seen: dict) -> bool:
            row = of(seen["sites"], "blog")
            return row["state"] == state and bool(row[figure]) and row["failed"] == 0

        desk.monitor.wait_until(what, holds, 120)

    file = desk.inventory / "group_vars/all.json"
    declared = json.loads(file.read_text())
    declared["ha_web_applications"][0]["cache"] = "5s"
    file.write_text(json.dumps(declared))
    desk.run("site", "--tags=nginx,application")
    with Load(desk.cluster, "/hello/", rate=2, longest=600):
        desk.monitor.wait_until(
            "hits on both servers", lambda seen: all(x["cached"] for x in of(seen["sites"], "blog")["servers"]), 90
        )
        desk.cluster.run("db1", "systemctl stop mariadb")
        shows("stale pages", "failing", "stale")
        cause = ("no_writer", {"pages_failing", "tasks_stalled"})
        desk.monitor.wait_until("one more cause", lambda seen: causes(seen) == [cause, ("htaccess_ignored", set())], 90)
        desk.cluster.run("db1", "systemctl start mariadb")
        shows("cached pages", "ok", "cached")
        desk.run("maintenance", "--extra-vars=application=blog state=on")
        shows("maintenance", "maintenance", "requests_per_second")
